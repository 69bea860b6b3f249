package io.entrain.comparison;

import io.entrain.comparison.RescaledPsths.Score;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Probes;
import io.entrain.input.SparseRates;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PulseChanges;
import io.entrain.recordings.RecordedTrials;
import io.entrain.training.PilotRun;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.metrics.RecordedUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Simulates a network with pulses with each of its events earlier and later than usual, and gives each event its {@link ShiftScore}.
 *
 * @param sessions the recorded trials, of which those of {@code fold} are scored; 0: all
 * @param trials the number of simulated trials of each condition, for each shift
 */
public record ShiftedTrials(
    TestedNetwork network, RecordedTrials learned, List<SessionTrials> sessions, int fold, double binMs, int trials,
    ProgressListener progress) {
  private static final String STREAM = "shift";
  /** The shift is smaller if the event would come too near to the one before it, or to the end of the trial. */
  private static final double MAX_SHIFT_MS = 200;
  private static final double SHIFT_STEP_MS = 25;
  /** A response is scored until the next event, but no longer than this. */
  private static final double MAX_RESPONSE_MS = 1000;
  private static final int MIN_BINS = 3;
  /** An event after which the recorded rates have less than this fraction of their variance in the whole trial has no response to score. */
  private static final double MIN_SIGNAL = 0.1;

  /**
   * The part of the trials that follows an event.
   *
   * @param beginMs the edge of the bins that is nearest to the event, in each task
   */
  private record Response(String event, double shiftMs, double[] beginMs, double durationMs) {}

  /** Scores the events that can be shifted and whose response the network has learned. {@code tested}: trials with the usual times. */
  public List<ShiftScore> scores(SpikeTrains tested) {
    List<Response> responses = learned.events().keySet().stream().map(this::response)
        .filter(response -> response.shiftMs > 0 && response.durationMs >= MIN_BINS * binMs).toList();
    if (responses.isEmpty()) {
      return List.of();
    }
    SpikeTrains usual = ofUnits(tested);
    double minSignal = MIN_SIGNAL * psths(usual).detailedScore(sessions, fold).signal();
    List<ShiftScore> scores = new ArrayList<>();
    for (Response response : responses) {
      Score onTime = score(usual, response, 0);
      if (onTime.signal() > minSignal && onTime.value() >= Ablation.MIN_SCORE) {
        Score earlier = score(simulate(response.event, -response.shiftMs), response, -response.shiftMs);
        Score later = score(simulate(response.event, response.shiftMs), response, response.shiftMs);
        double error = StrictMath.hypot(onTime.error(), Math.max(earlier.error(), later.error()));
        scores.add(new ShiftScore(response.event, response.shiftMs, onTime.value(), earlier.value(), later.value(), error));
      }
    }
    return scores;
  }

  private Response response(String event) {
    double[] timesMs = learned.timesMs(event).orElseThrow();
    double[] beginMs = Arrays.stream(timesMs).map(timeMs -> binMs * Math.round(timeMs / binMs)).toArray();
    double sincePreviousMs = Arrays.stream(timesMs).min().orElseThrow();
    double untilNextMs = MAX_RESPONSE_MS;
    for (double[] otherMs : learned.events().values()) {
      for (int task = 0; task < timesMs.length; task++) {
        double distanceMs = Math.rint(otherMs[task] - timesMs[task]);
        sincePreviousMs = distanceMs < 0 ? Math.min(sincePreviousMs, -distanceMs) : sincePreviousMs;
        untilNextMs = distanceMs > 0 ? Math.min(untilNextMs, distanceMs) : untilNextMs;
      }
    }
    double untilEndMs = network.experiment().config().time().trainDurationMs() - Arrays.stream(beginMs).max().orElseThrow();
    double roomMs = Math.rint(Math.min(sincePreviousMs / 2, untilEndMs / 3));
    double shiftMs = Math.min(MAX_SHIFT_MS, SHIFT_STEP_MS * Math.floor(roomMs / SHIFT_STEP_MS));
    return new Response(event, shiftMs, beginMs, Math.min(untilNextMs, untilEndMs - shiftMs));
  }

  private SpikeTrains simulate(String event, double laterMs) {
    Experiment controls = network.experiment().undisturbed();
    ExperimentConfig config = controls.config();
    List<SparseRates> rates = PulseChanges.rates(controls, new InputChange.Shift(event, laterMs), learned);
    TrialBatch batch =
        TrialBatch.of(STREAM, false, trials, controls.tasks().size()).with(new TrialBatch.Setting(null, rates, Probes.SPIKES));
    return ofUnits(SpikeTrains.of(PilotRun.simulate(network, batch, "trials with shifted events", progress), config));
  }

  private SpikeTrains ofUnits(SpikeTrains simulated) {
    return simulated.ofNeurons(RecordedUnits.of(network.experiment().config()).neurons());
  }

  private Score score(SpikeTrains simulated, Response response, double laterMs) {
    double[] shiftedMs = Arrays.stream(response.beginMs).map(beginMs -> beginMs + laterMs).toArray();
    List<SessionTrials> aligned = sessions.stream()
        .map(session -> session.map(all -> all.firstTasks(shiftedMs.length).inFold(fold).window(response.beginMs, response.durationMs)))
        .toList();
    return psths(simulated.window(shiftedMs, response.durationMs)).detailedScore(aligned, fold);
  }

  /** The neurons keep their own mean rates. */
  private RescaledPsths psths(SpikeTrains simulated) {
    return new RescaledPsths(simulated, RescaledPsths.ratesPerMs(simulated), binMs);
  }
}
