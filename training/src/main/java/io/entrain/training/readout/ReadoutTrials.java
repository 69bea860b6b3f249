package io.entrain.training.readout;

import io.entrain.engine.linalg.Vectors;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The outputs and choices of simulated trials, task after task. */
public record ReadoutTrials(ReadoutPlan plan, List<Trial> trials) {
  /**
   * One trial. Its arrays are not copied.
   *
   * @param number that among the trials of its task, from 0
   * @param inputs the index of its inputs among the stored or given ones of its task; -1 if it has none of these
   * @param outputs {@code [time * channels + channel]}
   * @param choices that of each decision, as {@link Readout#choices}
   * @param right the same for the wanted outputs
   * @param means the mean of each channel while it is asked, or over the whole trial if nothing says when that is
   * @param squaredErrors for each channel, the sum over all asked outputs; empty if the wanted ones are not known
   */
  public record Trial(
      int task, int number, int inputs, float[] outputs, int[] choices, int[] right, float[] means, double[] squaredErrors) {
    public boolean isScored() {
      return squaredErrors.length > 0;
    }
  }

  public Readout readout() {
    return plan.readout();
  }

  /** The outputs of a trial, {@code [time][channel]}. */
  public float[][] outputs(Trial trial) {
    int channels = readout().channels().size();
    return IntStream.range(0, readout().timesMs().length)
        .mapToObj(time -> Arrays.copyOfRange(trial.outputs, time * channels, (time + 1) * channels)).toArray(float[][]::new);
  }

  /** The wanted outputs of a trial, {@code [time][channel]}; all NaN if they are not known. */
  public float[][] wanted(Trial trial) {
    float[][] known = plan.wanted().of(trial.task, trial.number);
    if (known != null) {
      return known;
    }
    float[] row = new float[readout().channels().size()];
    Arrays.fill(row, Float.NaN);
    return Collections.nCopies(readout().timesMs().length, row).toArray(float[][]::new);
  }

  /** Empty if the wanted outputs are not known. */
  public Optional<ReadoutScore> score() {
    return plan.wanted().areKnown()
        ? Optional.of(
            ReadoutScore.of(
                readout(), trials.stream().map(Trial::choices).toList(), trials.stream().map(Trial::right).toList(),
                trials.stream().filter(Trial::isScored).mapToDouble(unexplained()).sum()))
        : Optional.empty();
  }

  /** What a scored trial, or its perturbed twin, takes from the R² of these trials; NaN if their wanted outputs do not vary. */
  public ToDoubleFunction<Trial> unexplained() {
    double[] weights = ReadoutScore.errorWeights(readout(), trials.stream().map(this::wanted).toList());
    return trial -> Vectors.dot(weights, trial.squaredErrors);
  }

  /** The share of each label among the choices of a decision; NaN if no trial has chosen. */
  public double[] shares(int decision) {
    int[] made = trials.stream().mapToInt(trial -> trial.choices[decision]).filter(choice -> choice != Readout.NO_CHOICE).toArray();
    return Vectors.of(
        readout().labels().size(),
        label -> made.length == 0 ? Double.NaN : (double) Arrays.stream(made).filter(choice -> choice == label).count() / made.length);
  }

  /** Adds the datasets that describe the trials, and that stay the same if they are perturbed. */
  public void addDescription(Hdf5Writer writer) {
    writer.texts("name", List.of(readout().name())).texts("channels", readout().channels()).texts("labels", readout().labels())
        .texts("notes", readout().notes()).doubles("times", readout().timesMs()).unit("times", "ms")
        .attribute("/", "inputs", plan.inputs().name().toLowerCase(Locale.ROOT))
        .attribute("/", "of_task", readout().isOfTask() ? 1 : 0).attribute("/", "rule", readout().choice().name().toLowerCase(Locale.ROOT))
        .ints("task", trials.stream().mapToInt(Trial::task).toArray())
        .ints("input_trial", trials.stream().mapToInt(Trial::inputs).toArray());
    if (plan.wanted().areKnown()) {
      writer.blocks("wanted", ElementType.FLOAT32, shape(), trials.size(), trial -> flat(wanted(trials.get(trial))));
      addChoices(writer, "right_choices", Trial::right);
    }
  }

  /** Adds the datasets {@code outputs} and {@code choices}, with a prefix. */
  public void addOutputs(Hdf5Writer writer, String prefix) {
    writer.blocks(prefix + "outputs", ElementType.FLOAT32, shape(), trials.size(), trial -> trials.get(trial).outputs);
    addChoices(writer, prefix + "choices", Trial::choices);
  }

  private void addChoices(Hdf5Writer writer, String name, Function<Trial, int[]> choices) {
    if (readout().decisions() > 0) {
      writer.ints(name, trials.stream().map(choices).flatMapToInt(Arrays::stream).toArray(), trials.size(), readout().decisions());
    }
  }

  /** Reads what {@link #addDescription} and {@link #addOutputs} have written of a readout. */
  static ReadoutTrials read(Hdf5File file, Readout stored) {
    Readout readout = stored.at(file.doubles("times"));
    int[] tasks = file.ints("task");
    int[] inputs = file.array(int[].class, "input_trial", tasks.length);
    long[] shape = {tasks.length, readout.timesMs().length, readout.channels().size()};
    float[][][] outputs = file.array(float[][][].class, "outputs", shape);
    int[][] choices = readout.decisions() == 0 ? new int[tasks.length][0] : file.array(int[][].class, "choices", tasks.length, -1);
    WantedOutputs wanted =
        file.exists("wanted") ? WantedOutputs.of(tasks, file.array(float[][][].class, "wanted", shape)) : WantedOutputs.NONE;
    ReadoutPlan plan =
        new ReadoutPlan(readout, wanted, null, ReadoutPlan.Inputs.valueOf(file.textAttribute("/", "inputs").toUpperCase(Locale.ROOT)));
    List<Trial> trials = new ArrayList<>();
    for (int row = 0; row < tasks.length; row++) {
      int number = row > 0 && tasks[row] == tasks[row - 1] ? trials.getLast().number + 1 : 0;
      trials.add(plan.trial(tasks[row], number, inputs[row], outputs[row], choices[row]));
    }
    return new ReadoutTrials(plan, trials);
  }

  private long[] shape() {
    return new long[] {trials.size(), readout().timesMs().length, readout().channels().size()};
  }

  static float[] flat(float[][] rows) {
    float[] values = new float[rows.length * rows[0].length];
    for (int row = 0; row < rows.length; row++) {
      System.arraycopy(rows[row], 0, values, row * rows[row].length, rows[row].length);
    }
    return values;
  }
}
