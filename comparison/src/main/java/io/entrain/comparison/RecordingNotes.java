package io.entrain.comparison;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.JsonFields;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.Trials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Says why a network will hardly learn a recording, before anybody trains one. */
public final class RecordingNotes {
  /** Width of the bins in which responses are compared, ms; the default of {@code entrain compare}. */
  private static final double BIN_MS = 50;

  /** Share of signal in the variance of the mean responses below which a network mostly learns noise. */
  private static final double LEAST_SIGNAL = 1.0 / 3;

  /** Length of a trial above which training takes very long, s. */
  private static final double LONG_S = 60;

  /** How many times longer than the window half of the trials must be, so that this is worth a note. */
  private static final double MUCH_LONGER = 1.2;

  private RecordingNotes() {}

  /**
   * Returns notes for the user, one line each; usually none.
   *
   * @param file the file to which {@code converted} was written
   * @param whyNoCouplings returns a clause if a fit could not estimate couplings from such trials
   */
  public static List<String> of(ConvertedRecording converted, Path file, Function<SpikeTrains, Optional<String>> whyNoCouplings) {
    List<String> notes = new ArrayList<>();
    Session session = ConvertedRecording.session(file).orElseThrow();
    if (converted.activity().isPresent() && converted.signals().isEmpty()) { // with signals, a fit learns single trials
      List<SessionTrials> sessions = SessionTrials.of(file, session);
      whyNoCouplings.apply(sessions.getFirst().read())
          .ifPresent(reason -> notes.add("a network can learn mean responses of this recording, but not predict perturbations: " + reason));
      double signal = VarianceShare.explainable(sessions, BIN_MS).value();
      if (signal < LEAST_SIGNAL && !differInMeanRate(converted, sessions.size(), signal)) {
        notes.add(
            String.format(
                Locale.ROOT,
                "only %.0f %% of the variance of the mean responses is signal, the rest is noise; use more trials for each condition,"
                    + " such as"
                    + " fewer conditions in --by, or only units that fire more, such as --keep-units \"rate > 1\"",
                100 * Math.max(0, signal)));
      }
    }
    if (converted.neurons().rows() < 2) {
      notes.add("there is a single neuron, and a network needs at least two");
    }
    if (converted.trials().rows() == converted.rates().size()) {
      notes.add(
          "no condition has more than one trial, so a network also learns noise, and cannot be tested on trials that it has not seen");
    }
    double seconds = converted.timing().lengthS();
    if (seconds > LONG_S) {
      notes.add(
          String.format(
              Locale.ROOT, "a trial lasts %.0f s, and each loop of a training simulates all of it; --window, such as 0s:10s, takes a part",
              seconds));
    }
    cut(converted, session.settings(file)).ifPresent(notes::add);
    if (converted.trials().columns().size() > 1 && TrialEvents.of(file, session).isEmpty()) {
      notes.add(
          "no event of the trials lies in the window, so nothing but its beginning can tell a network the time; choose another --window");
    }
    return notes;
  }

  /** Whether the differences between the mean rates of the tasks raise the share of signal enough. The noise is taken as Poisson noise. */
  private static boolean differInMeanRate(ConvertedRecording converted, int sessions, double signal) {
    int neurons = converted.neurons().rows();
    int tasks = converted.rates().size();
    int[] trials = converted.trialsOfTask();
    double[][] meanHz = new double[neurons][tasks];
    double noise = 0;
    for (int task = 0; task < tasks; task++) {
      double seconds = BIN_MS / 1000 * trials[task] / sessions;
      float[] table = converted.rates().get(task);
      for (int i = 0; i < table.length; i++) {
        double share = (double) table[i] * neurons / table.length;
        meanHz[i % neurons][task] += share;
        noise += share / seconds;
      }
    }
    double between =
        Arrays.stream(meanHz).mapToDouble(own -> Vectors.dot(own, own) - StrictMath.pow(Arrays.stream(own).sum(), 2) / tasks).sum();
    return 1 - noise / (noise / (1 - signal) + between) >= LEAST_SIGNAL;
  }

  /** Says so if the window ends with the shortest trial, and the others go on for much longer. */
  private static Optional<String> cut(ConvertedRecording converted, JsonFields settings) {
    AttributeTable trials = converted.trials();
    if (!settings.has("window") || !settings.text("window").equals(RecordingSource.SHORTEST_TRIAL) || !trials.has(Trials.STOP)) {
      return Optional.empty();
    }
    double[] task = trials.numbers(ConvertedRecording.TASK);
    double[] zero = trials.numbers(settings.text(TrialEvents.ALIGNMENT));
    double[] unitsS = TrialEvents.secondsPerUnit(trials, settings);
    double[] stop = trials.numbers(Trials.STOP);
    double[] lengths =
        IntStream.range(0, task.length).filter(trial -> task[trial] > 0)
            .mapToDouble(trial -> unitsS[trial] * (stop[trial] - zero[trial])).sorted().toArray();
    double median = lengths[lengths.length / 2];
    double window = converted.timing().lengthS();
    return median > MUCH_LONGER * window
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "the window ends with the shortest trial, after %.3g s, but half of the trials last %.3g s or longer; what happens later is"
                    + " left out. Leave out short trials with --keep-trials, or choose a longer --window if the recording goes on "
                    + "between trials",
                window, median))
        : Optional.empty();
  }
}
