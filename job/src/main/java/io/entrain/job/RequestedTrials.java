package io.entrain.job;

import io.entrain.config.ConfigException;
import io.entrain.config.expression.ValueText;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.SafeText;
import io.entrain.recordings.TrialArray;
import io.entrain.request.OptionConverters;
import io.entrain.request.TaskOptions;
import io.entrain.result.Words;
import io.entrain.training.LocalExperiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.TaskTrials;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutFile;
import io.entrain.training.readout.ReadoutPlan;
import io.entrain.training.readout.ReadoutPlan.Inputs;
import io.entrain.training.readout.WantedOutputs;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The inputs that the trials of a test or a perturbation get, and how these trials are read out.
 *
 * @param directory has the experiment with these inputs
 * @param readout empty if the network has none
 * @param count the number of inputs that the trials of a task take in turn; 0 if the network has learned no task
 */
record RequestedTrials(ExperimentDirectory directory, Optional<ReadoutPlan> readout, int count) {
  /** Times that differ by less are the same, ms. */
  private static final double TOLERANCE_MS = 1e-6;

  /** {@code signals}: the values of this option. */
  static RequestedTrials of(ExperimentDirectory stored, List<String> signals, TaskOptions options) {
    Optional<ReadoutFile> file = stored.files().complete() ? ReadoutFile.read(stored.files()) : Optional.empty();
    boolean isTask = file.filter(own -> own.readout().isOfTask()).isPresent();
    if (!isTask && options.inputs != null) {
      throw new ConfigException("`inputs`: the network has learned no task; one that has learned signals takes other `signals`");
    } else if (!isTask && options.choiceWindow != null) {
      throw new ConfigException("`choice_window`: the network has learned no task; a decoder chooses in the windows of its fit");
    } else if (options.inputs != null) {
      return given(stored, file.orElseThrow(), TrialArray.read("inputs", options.inputs), options);
    }
    boolean asStored = signals.isEmpty();
    Optional<ReadoutPlan> plan = file.map(
        own -> new ReadoutPlan(
            own.readout(), asStored ? own.wanted() : WantedOutputs.NONE, window(own, own.readout(), options, !asStored),
            asStored ? Inputs.STORED : Inputs.SIGNALS));
    int count = isTask && asStored ? file.get().wanted().ofTasks().stream().mapToInt(List::size).sum() : 0;
    return new RequestedTrials(NewSignals.in(stored, signals), plan, count);
  }

  private static RequestedTrials given(ExperimentDirectory stored, ReadoutFile file, TrialArray inputs, TaskOptions options) {
    ExperimentDirectory changed = TaskTrials.in(stored, inputs);
    Readout learned = file.readout();
    double stepMs = learned.timesMs()[0];
    Readout readout = learned.at(Vectors.of(inputs.steps(), step -> (step + 1) * stepMs));
    WantedOutputs wanted = options.wanted == null ? WantedOutputs.NONE : wanted(TrialArray.read("wanted", options.wanted), inputs, readout);
    ReadoutPlan plan = new ReadoutPlan(readout, wanted, window(file, readout, options, !wanted.areKnown()), Inputs.GIVEN);
    return new RequestedTrials(changed, Optional.of(plan), inputs.trials().size());
  }

  private static WantedOutputs wanted(TrialArray wanted, TrialArray inputs, Readout readout) {
    int trials = inputs.trials().size();
    if (wanted.trials().size() != trials || wanted.steps() != inputs.steps() || wanted.channels() != readout.channels().size()) {
      throw new ConfigException(
          "`wanted`: has %s, but must have the %d trials and %d steps of `inputs`, and the %s of the outputs"
              .formatted(wanted.shape(), trials, inputs.steps(), Words.counted(readout.channels().size(), "channel")));
    }
    wanted.require("wanted", value -> !Double.isInfinite(value), "must be a finite number, or NaN where nothing is asked");
    List<float[][]> rows = IntStream.range(0, trials).mapToObj(wanted::rows).toList();
    if (rows.stream().flatMap(Arrays::stream).noneMatch(RequestedTrials::asks)) {
      throw new ConfigException("`wanted`: is NaN everywhere, so nothing is asked; leave it out, or give numbers where an answer is due");
    }
    return new WantedOutputs(List.of(rows));
  }

  /** {@code unknown}: whether no wanted outputs say when the trials choose. They then do so when all stored trials do. */
  private static float @Nullable [][] window(ReadoutFile stored, Readout readout, TaskOptions options, boolean unknown) {
    if (options.choiceWindow != null) {
      return givenWindow(options.choiceWindow, readout);
    } else if (!unknown || !readout.isOfTask() || readout.decisions() == 0) {
      return null;
    }
    List<List<Integer>> times = stored.wanted().ofTasks().stream().flatMap(List::stream)
        .map(trial -> IntStream.range(0, trial.length).filter(row -> asks(trial[row])).boxed().toList()).filter(rows -> !rows.isEmpty())
        .distinct().limit(2).toList();
    boolean usual = times.size() == 1 && readout.timesMs().length == stored.readout().timesMs().length;
    return usual ? mask(readout, times.getFirst()::contains) : null;
  }

  private static float[][] givenWindow(String text, Readout readout) {
    String place = "`choice_window` " + SafeText.printable(text) + ": ";
    String[] ends = text.split(":", -1);
    if (readout.decisions() == 0) {
      throw new ConfigException(place + "the outputs of this task are continuous, so its trials make no choice");
    } else if (ends.length != 2) {
      throw new ConfigException(place + "must be a beginning and an end, such as 1.2s:1.4s");
    }
    double fromMs = 1000 * OptionConverters.Seconds.parse(place, ends[0]);
    double toMs = 1000 * OptionConverters.Seconds.parse(place, ends[1]);
    double[] timesMs = readout.timesMs();
    double endMs = timesMs[timesMs.length - 1];
    float[][] mask = mask(readout, row -> timesMs[row] > fromMs + TOLERANCE_MS && timesMs[row] <= toMs + TOLERANCE_MS);
    if (fromMs < 0 || toMs > endMs + TOLERANCE_MS || Arrays.stream(mask).noneMatch(RequestedTrials::asks)) {
      throw new ConfigException(
          place + "must last for at least one step, between 0 and the end of the trial at " + ValueText.plain(endMs / 1000) + " s");
    }
    return mask;
  }

  private static float[][] mask(Readout readout, IntPredicate asked) {
    float[][] mask = new float[readout.timesMs().length][readout.channels().size()];
    IntStream.range(0, mask.length).filter(asked.negate()).forEach(row -> Arrays.fill(mask[row], Float.NaN));
    return mask;
  }

  private static boolean asks(float[] row) {
    return IntStream.range(0, row.length).anyMatch(channel -> !Float.isNaN(row[channel]));
  }

  private boolean areGiven() {
    return readout.filter(plan -> plan.inputs() == Inputs.GIVEN).isPresent();
  }

  /**
   * The number of trials of each condition.
   *
   * @param asked what the user has asked for; null: nothing
   * @param usual the default if the network has learned no task
   */
  int trials(@Nullable Integer asked, int usual) {
    if (asked != null && asked < count && areGiven()) {
      throw new ConfigException(
          "`ntrials` %d: would leave out some of the %d trials of `inputs`; give fewer of them".formatted(asked, count));
    }
    return asked != null ? asked : count > 0 ? count : usual;
  }

  /** The network on some hardware. Other processes read only the stored inputs, so this one simulates all trials with given ones. */
  LocalExperiment on(Backend hardware, JobContext context) {
    return areGiven() ? new LocalExperiment(directory, hardware) : context.experiment(directory, hardware);
  }
}
