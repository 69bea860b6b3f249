package io.entrain.fit.coupling;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.FoldRule;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Silence;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A continuous session of Poisson units, each of which responds to every event with its own latency. Windows last 0.6 s. */
final class SimulatedSession {
  private static final int UNITS = 16;
  private static final int STEP_MS = 2;
  private static final int RESPONSE_MS = 240;
  private static final double TAU_MS = 20;

  /** The least interval between two events and the range of the intervals, ms. */
  enum Spacing {
    APART(700, 0), SLIGHT_OVERLAP(450, 300), REGULAR_OVERLAP(160, 0), IRREGULAR_OVERLAP(60, 300);

    private final int leastMs;
    private final int rangeMs;

    Spacing(int leastMs, int rangeMs) {
      this.leastMs = leastMs;
      this.rangeMs = rangeMs;
    }
  }

  enum Folds {
    INTERLEAVED(FoldRule.DEFAULT), CONTIGUOUS(new FoldRule(5, true, null)), COLUMN(new FoldRule(1, false, "block"));

    private final FoldRule rule;

    Folds(FoldRule rule) {
      this.rule = rule;
    }
  }

  /** How the logarithms of the rates change during the session. */
  enum Drift {
    NONE, LINEAR, STEP, SHARED_WALK, SEPARATE_WALKS, WALKS_OF_RESPONSES,

    /** Responses begin four times as strong as otherwise, and have nearly vanished at the end. */
    FADING_RESPONSES
  }

  private final SplittableRandom random;
  private final int trials;
  private final int[] eventsMs;
  private final Drift drift;
  /** The part of the spikes of each unit of the first half that causes a spike in one of the second half. */
  private double coupling;
  private IntPredicate coupledTrials = _ -> true;

  SimulatedSession(int seed, int trials, Spacing spacing, Drift drift) {
    this.trials = trials;
    eventsMs = new int[trials];
    this.drift = drift;
    random = new SplittableRandom(seed);
    Arrays.setAll(eventsMs, trial -> trial == 0 ? 1000 : eventsMs[trial - 1] + spacing.leastMs + random.nextInt(spacing.rangeMs + 1));
  }

  /** {@code chosen}: the trials in which the couplings act. */
  SimulatedSession coupled(double strength, IntPredicate chosen) {
    coupling = strength;
    coupledTrials = chosen;
    return this;
  }

  /** Converts the session into a file, and reads its trials again. */
  SpikeTrains convert(Folds folds, Path file) {
    double[][] spikesS = simulate();
    int[] offsets = new int[UNITS + 1];
    Arrays.setAll(offsets, unit -> unit == 0 ? 0 : offsets[unit - 1] + spikesS[unit - 1].length);
    AttributeTable table = AttributeTable.ofRows(trials).with(Trials.START, Vectors.of(trials, trial -> eventsMs[trial] / 1000.0))
        .with("side", Vectors.of(trials, _ -> random.nextInt(2))).with("block", Vectors.of(trials, trial -> trial / 15 % 5));
    SpikeRecording recording = new SpikeRecording(
        AttributeTable.ofRows(UNITS).with("id", Vectors.of(UNITS, unit -> unit)), new Trials(table),
        Arrays.stream(spikesS).flatMapToDouble(Arrays::stream).toArray(), offsets);
    ConversionSettings settings = new ConversionSettings(
        Trials.START, Optional.of(new Window(-0.2, 0.4)), 0.02, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of("side"),
        folds.rule, List.of(), Silence.KEEP);
    new RecordingSource(Path.of("session"), "test", recording, List.of(), List.of()).convert("test", settings, ProgressListener.NONE)
        .result().write(file);
    return new RecordingFile(file).trials(0).getFirst().read();
  }

  private double[][] simulate() {
    int steps = (eventsMs[trials - 1] + 1000) / STEP_MS;
    double[][] responsesHz = responsesHz(steps);
    double[][] gains = gains();
    List<DoubleStream.Builder> spikes = Stream.generate(DoubleStream::builder).limit(UNITS).toList();
    double[] traces = new double[UNITS];
    double decay = Math.exp(-STEP_MS / TAU_MS);
    for (int step = 0, trial = 0; step < steps; step++) {
      trial += trial + 1 < trials && step * STEP_MS >= eventsMs[trial + 1] - 200 ? 1 : 0;
      for (int unit = UNITS - 1; unit >= 0; unit--) {
        double gain = gains[unit][trial];
        double rateHz =
            12 * (drift == Drift.WALKS_OF_RESPONSES || drift == Drift.FADING_RESPONSES ? 1 : gain) + gain * responsesHz[unit][step];
        double input = unit >= UNITS / 2 && coupledTrials.test(trial) ? coupling * traces[unit - UNITS / 2] : 0;
        boolean fires = random.nextDouble() < rateHz * STEP_MS / 1000 + input;
        traces[unit] = decay * traces[unit] + (fires ? 1 - decay : 0);
        if (fires) {
          spikes.get(unit).add((step + 0.5) * STEP_MS / 1000);
        }
      }
    }
    return spikes.stream().map(own -> own.build().toArray()).toArray(double[][]::new);
  }

  private double[][] responsesHz(int steps) {
    double[][] responses = new double[UNITS][steps];
    for (double[] own : responses) {
      double latencyMs = random.nextDouble(50, 180);
      double peakHz = random.nextDouble(60);
      double[] shape = Vectors.of(RESPONSE_MS / STEP_MS, i -> peakHz * Math.exp(-0.5 * Math.pow((i * STEP_MS - latencyMs) / 20, 2)));
      for (int eventMs : eventsMs) {
        for (int i = 0; i < shape.length; i++) {
          own[eventMs / STEP_MS + i] += shape[i];
        }
      }
    }
    return responses;
  }

  /** {@code [unit][trial]}. */
  private double[][] gains() {
    double[] shared = walk();
    return IntStream.range(0, UNITS).mapToObj(_ -> {
      double loading = random.nextDouble(-1, 2);
      double[] own = walk();
      return Vectors.of(trials, trial -> Math.exp(switch (drift) {
        case NONE -> 0;
        case LINEAR -> loading * ((double) trial / trials - 0.5);
        case STEP -> loading * (trial < trials / 9 ? -0.5 : 0.2);
        case SHARED_WALK -> loading * shared[trial];
        case SEPARATE_WALKS -> own[trial];
        case WALKS_OF_RESPONSES -> 1.5 * own[trial];
        case FADING_RESPONSES -> Math.log(4.2 - 4.0 * trial / trials);
      }));
    }).toArray(double[][]::new);
  }

  /** An Ornstein-Uhlenbeck process with a standard deviation of 0.5, which lasts 20 trials. */
  private double[] walk() {
    double kept = Math.exp(-1.0 / 20);
    double[] walk = new double[trials];
    Arrays.setAll(walk, i -> 0.5 * random.nextGaussian() * (i == 0 ? 1 : Math.sqrt(1 - kept * kept)) + (i == 0 ? 0 : kept * walk[i - 1]));
    return walk;
  }
}
