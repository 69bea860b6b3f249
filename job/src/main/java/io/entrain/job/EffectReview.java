package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.parallel.Lazy;
import io.entrain.files.SafeText;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.TimeBins;
import io.entrain.recordings.CellTypes;
import io.entrain.recordings.Stimulation;
import io.entrain.request.FitSpec;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.PilotRun;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.PerturbationTrials;
import io.entrain.verdict.Reason;
import io.entrain.verdict.RecordedEffects;
import io.entrain.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the recording that a network has learned, and asks it what it determines of the effects of perturbations. */
final class EffectReview {
  private static final int MAX_NAMED = 15;

  /** So many pairs of trials show whether the network reproduces a learned stimulation. Each condition gets at least two. */
  private static final int LEARNED_PAIRS = 40;

  private final StoredNetwork stored;
  private final TestedNetwork network;
  private final Reporter reporter;
  private final List<Stimulation> stimulations;
  private final Optional<RecordingFile> recording;
  private final Lazy<Map<String, PerturbationTrials>> sessions = new Lazy<>(this::sessions);
  private final Map<List<Integer>, SpikeTrains> simulated = new HashMap<>();

  /** {@code given}: the recording, if it is not where the directory has recorded it. */
  EffectReview(StoredNetwork stored, TestedNetwork network, @Nullable RecordingFile given, Reporter reporter) {
    this.stored = stored;
    this.network = network;
    this.reporter = reporter;
    stimulations = ExperimentFiles.stimulations(stored.path());
    recording = Identifiability.learnedRecording(stored.path()) || given != null ? LearnedRecording.find(stored, given) : Optional.empty();
  }

  /** The checksum of the recording that effects are checked against; empty if there is none. */
  String recordingSha256() {
    return recording.map(RecordingFile::sha256).orElse("");
  }

  RecordedEffects judge(PerturbationResults results) {
    if (results.bins().measured() == TimeBins.Period.AFTER) {
      return new RecordedEffects(results, Map.of(), Reason.ENDS_IN_STIMULUS);
    }
    if (!Identifiability.hasLearnedRecording(stored, results.checkpointLoop())) {
      return new RecordedEffects(results, Map.of(), Reason.NO_RECORDING);
    }
    boolean isMissed = recording.isEmpty() && !stimulations.isEmpty();
    return new RecordedEffects(results, sessions.get(), isMissed ? Reason.MISSING_RECORDING : Reason.NO_TRIALS);
  }

  private Map<String, PerturbationTrials> sessions() {
    Map<String, PerturbationTrials> byName = new HashMap<>();
    recording.filter(file -> file.hasTrials() && file.session().neurons().rows() == RecordedUnits.of(stored.config()).count())
        .ifPresent(file -> {
          AttributeTable units = file.session().neurons();
          CellTypes types = CellTypes.ofStored(units, Objects.requireNonNullElse(stored.provenance().fit(), new FitSpec()).excitatory);
          for (SessionTrials session : file.trials(Objects.requireNonNullElse(stored.provenance().heldOutFold(), 0))) {
            byName.put(session.part().name(), new PerturbationTrials(session, stimulations, units, types, this::simulate));
          }
        });
    return byName;
  }

  /** Each trial of a task with a stimulation has the noise of one in its undisturbed task. */
  private SpikeTrains simulate(List<Stimulation> tasks) {
    return simulated.computeIfAbsent(tasks.stream().map(Stimulation::task).toList(), _ -> {
      List<TrialBatch.Trial> trials = new ArrayList<>();
      for (int pair = 0; pair < Math.max(LEARNED_PAIRS, 2 * tasks.size()); pair++) {
        Stimulation stimulation = tasks.get(pair % tasks.size());
        trials.add(new TrialBatch.Trial(pair, stimulation.task(), 0));
        trials.add(new TrialBatch.Trial(pair, stimulation.undisturbed(), 0));
      }
      TrialBatch batch = TrialBatch.of("learned-stimulation", false, trials);
      return SpikeTrains.of(PilotRun.simulate(network, batch, "trials with the learned stimulation", reporter), stored.config());
    });
  }

  /** Names the effects against which recorded trials speak; empty if there are none. */
  static Optional<Warning> warning(String perturbation, List<EffectVerdict> verdicts) {
    List<EffectVerdict> doubted = verdicts.stream().filter(each -> each.verdict() == Verdict.DOUBTED).toList();
    String groups = SafeText.list(doubted, MAX_NAMED, each -> SafeText.printableWords(each.group()));
    return doubted.stream().findFirst().map(
        first -> new Warning(
            Warning.Kind.DOUBTED_EFFECT,
            "Do not rely on the change of %s (%s): %s.".formatted(groups, perturbation, first.explanation())));
  }
}
