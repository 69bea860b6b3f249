package io.entrain.training.experiment;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.RealArray;
import io.entrain.files.DataFileException;
import io.entrain.files.Json;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.checkpoint.ExperimentDigest;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The recorded trials of one task, each with its own signals and targets. Simulated trials of the task take them in turn, so the tables
 * of the task itself are only their means. Logs, figures and checkpoints thus have a part for each task, however many trials there are.
 *
 * @param tasks the number of all tasks, which take turns
 * @param targets those of each trial; empty if a teacher has given the weights, which need none
 * @param given values for all trials in place of the recorded ones, by the index of their signal
 */
public record SignalTrials(
    SignalInputs inputs, int task, int tasks, List<float[]> signals, List<NeuronTable> targets, Map<Integer, float[]> given) {

  private static final String TARGETS = "utarg";
  private static final String CODE = "code";
  private static final String FIRST = "first_input";

  /** The tables of the trial with this number. */
  TaskTables select(TaskTables means, int trial) {
    int index = trial / tasks % signals.size();
    TaskTables own = inTrial(means, withGiven(signals.get(index)));
    return targets.isEmpty() ? own : own.withTargets(targets.get(index));
  }

  /** The inputs of a trial of this task with any signals. */
  public TaskTables inTrial(TaskTables means, float[] trial) {
    return new TaskTables(means.stimulus(), means.targets(), inputs.replace(means.feedForwardRates(), inputs.ratesHz(trial, task)));
  }

  private float[] withGiven(float[] recorded) {
    float[] trial = recorded.clone();
    given.forEach((signal, values) -> inputs.code().layout().put(signal, values, trial));
    return trial;
  }

  /** The same with other values of some signals. They are no part of the digest, since the network stays the same. */
  public SignalTrials with(Map<Integer, float[]> others) {
    SignalTrials changed = new SignalTrials(inputs, task, tasks, signals, targets, others);
    others.keySet().forEach(signal -> inputs.code().requireKnown(signal, changed.withGiven(signals.getFirst())));
    return changed;
  }

  /** The digest of the signals, as rows from this one on. */
  long digest(long firstRow) {
    return IntStream.range(0, signals.size())
        .mapToLong(trial -> ExperimentDigest.ofRow(firstRow + trial, 0, new RealArray.Float32(signals.get(trial)))).sum();
  }

  /** Writes those of all tasks. */
  static void write(ExperimentFiles files, List<SignalTrials> all) {
    Hdf5Writer writer = new Hdf5Writer(files.header);
    SignalInputs inputs = all.getFirst().inputs;
    int[] tasks = all.stream().flatMapToInt(each -> each.signals.stream().mapToInt(_ -> each.task)).toArray();
    new TrialSignals(inputs.code().layout(), tasks, all.stream().flatMap(each -> each.signals.stream()).toList()).addTo(writer);
    List<RealArray> rows = all.stream().flatMap(each -> each.targets.stream()).flatMap(table -> Arrays.stream(table.rows())).toList();
    if (!rows.isEmpty()) {
      long[] shape = {tasks.length, inputs.time().targetRows(), rows.getFirst().length()};
      writer.blocks(TARGETS, ElementType.of(rows.getFirst().precision()), shape, rows.size(), row -> rows.get(row).array());
    }
    writer.text(CODE, Json.exactText(inputs.code())).attribute("/", FIRST, inputs.first()).write(files.path(ExperimentFiles.SIGNALS));
  }

  /** Reads those of each task, with the targets of some neurons; empty if the network has no signals. */
  static List<SignalTrials> read(ExperimentFiles files, int tasks, NeuronRange range) {
    if (!Files.exists(files.path(ExperimentFiles.SIGNALS))) {
      return List.of();
    }
    boolean copied = files.config().dynamics().learning().rule().hasCopiedWeights();
    List<NeuronTable> targets =
        copied ? List.of() : files.readRows(ExperimentFiles.SIGNALS, TARGETS, files.config().time().targetRows(), range);
    try (Hdf5File file = Hdf5File.open(files.path(ExperimentFiles.SIGNALS))) {
      TrialSignals all = TrialSignals.read(file);
      SignalInputs inputs =
          new SignalInputs(Json.readExact(file.text(CODE), SignalCode.class), (int) file.integer("/", FIRST), files.config().time());
      return IntStream.range(0, tasks).mapToObj(task -> {
        int[] own = Indices.where(all.trials().length, trial -> all.trials()[trial] == task);
        if (own.length == 0 || !copied && all.trials().length != targets.size()) {
          throw new DataFileException(file.path(), "its trials", "must have signals and targets of each condition; fit again");
        }
        return new SignalTrials(
            inputs, task, tasks, IntStream.of(own).mapToObj(all.values()::get).toList(),
            copied ? targets : IntStream.of(own).mapToObj(targets::get).toList(), Map.of());
      }).toList();
    }
  }
}
