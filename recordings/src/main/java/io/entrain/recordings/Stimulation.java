package io.entrain.recordings;

import io.entrain.config.expression.ValueText;
import io.entrain.engine.linalg.BitSets;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * What was done to some neurons in the trials of a task, such as photostimulation. Apart from that, these trials are like those of another,
 * undisturbed task. Tasks with a stimulation come after all others.
 *
 * @param task the task, from 0
 * @param undisturbed the task with the same condition and without stimulation
 * @param name name of the stimulation; tasks that differ in their condition only have the same one
 * @param fromMs beginning of the stimulation, ms after the beginning of the targets
 * @param toMs its end
 * @param learned whether networks learn these trials; otherwise they are only predicted
 * @param current what a network adds to the input of the stimulated neurons, in units of the threshold; empty: it holds them at their
 *     recorded rates
 */
public record Stimulation(
    int task, int undisturbed, String name, double fromMs, double toMs, BitSet neurons, boolean learned, Dose dose,
    OptionalDouble current) {
  private static final String GROUP = "stimulation/";
  private static final String TASK = GROUP + "task";
  private static final String UNDISTURBED = GROUP + "undisturbed_task";
  private static final String NAME = GROUP + "name";
  private static final String WINDOW = GROUP + "window_ms";
  private static final String NEURONS = GROUP + "neurons";
  private static final String LEARNED = GROUP + "learned";
  private static final String DIRECTION = GROUP + "direction";
  private static final String INTENSITY = GROUP + "intensity";
  private static final String CURRENT = GROUP + "current";

  public Stimulation {
    neurons = (BitSet) neurons.clone();
  }

  /** A stimulation of unknown dose. */
  public Stimulation(int task, int undisturbed, String name, double fromMs, double toMs, BitSet neurons, boolean learned) {
    this(task, undisturbed, name, fromMs, toMs, neurons, learned, Dose.UNKNOWN, OptionalDouble.empty());
  }

  @Override
  public BitSet neurons() {
    return (BitSet) neurons.clone();
  }

  public boolean stimulates(int neuron) {
    return neurons.get(neuron);
  }

  /** The row, in a table with so many, whose beginning is nearest to that of the stimulation. */
  public int firstRow(double rowMs, int rows) {
    return Math.clamp(Math.round(fromMs / rowMs), 0, rows - 1);
  }

  /** The first row after the stimulation, which lasts for one row at least. */
  public int endRow(double rowMs, int rows) {
    return Math.clamp(Math.round(toMs / rowMs), firstRow(rowMs, rows) + 1, rows);
  }

  /** The same stimulation of other neurons. */
  public Stimulation withNeurons(BitSet others) {
    return new Stimulation(task, undisturbed, name, fromMs, toMs, others, learned, dose, current);
  }

  /** The same for a network that learns, or does not learn, these trials. */
  public Stimulation with(boolean learns) {
    return new Stimulation(task, undisturbed, name, fromMs, toMs, neurons, learns, dose, current);
  }

  public Stimulation with(Dose stated) {
    return new Stimulation(task, undisturbed, name, fromMs, toMs, neurons, learned, stated, current);
  }

  /** The same for a network that simulates it as a current. */
  public Stimulation withCurrent(double input) {
    return new Stimulation(task, undisturbed, name, fromMs, toMs, neurons, learned, dose, OptionalDouble.of(input));
  }

  /** The same with other numbers of its tasks. */
  Stimulation renumbered(IntUnaryOperator number) {
    return new Stimulation(number.applyAsInt(task), number.applyAsInt(undisturbed), name, fromMs, toMs, neurons, learned, dose, current);
  }

  /**
   * The same for the neurons of a network.
   *
   * @param recorded index in this recording of each neuron of the network; negative: none
   */
  public Stimulation of(int networkNeurons, IntUnaryOperator recorded) {
    return withNeurons(
        BitSets.of(IntStream.range(0, networkNeurons).filter(i -> recorded.applyAsInt(i) >= 0 && stimulates(recorded.applyAsInt(i)))));
  }

  /**
   * Says what was done: a line for each stimulation, such as {@code stimulation A: 20 neurons, from 0.5 s to 0.9 s}.
   *
   * @param startS beginning of the targets, s after the event that times count from
   */
  public static List<String> describe(List<Stimulation> all, double startS) {
    return all.stream()
        .map(
            each -> "stimulation %s: %d neurons, from %s s to %s s%s".formatted(
                each.name, each.neurons.cardinality(), seconds(each.fromMs, startS), seconds(each.toMs, startS), each.dose.suffix()))
        .distinct().toList();
  }

  private static String seconds(double ms, double startS) {
    return ValueText.plain(Math.rint(ms + 1000 * startS) / 1000);
  }

  /** The stimulation of a task; empty if there is none. */
  public static Optional<Stimulation> in(List<Stimulation> all, int task) {
    return all.stream().filter(stimulation -> stimulation.task == task).findFirst();
  }

  /** Completes a list of tables, one for each undisturbed task: those with a stimulation have the same tables. */
  public static <T> List<T> completed(List<T> undisturbed, List<Stimulation> all) {
    List<T> completed = new ArrayList<>(undisturbed);
    all.forEach(stimulation -> completed.add(undisturbed.get(stimulation.undisturbed)));
    return completed;
  }

  /** Adds stimulations to a file; {@code neurons}: number of neurons. */
  public static void add(Hdf5Writer writer, List<Stimulation> all, int neurons) {
    if (!all.isEmpty()) {
      writer.ints(TASK, all.stream().mapToInt(each -> each.task + 1).toArray())
          .ints(UNDISTURBED, all.stream().mapToInt(each -> each.undisturbed + 1).toArray())
          .texts(NAME, all.stream().map(Stimulation::name).toList())
          .array(WINDOW, all.stream().map(each -> new double[] {each.fromMs, each.toMs}).toArray(double[][]::new))
          .unit(WINDOW, "ms")
          .ints(
              NEURONS, all.stream().flatMapToInt(each -> IntStream.range(0, neurons).map(i -> each.neurons.get(i) ? 1 : 0)).toArray(),
              all.size(), neurons)
          .ints(LEARNED, all.stream().mapToInt(each -> each.learned ? 1 : 0).toArray());
    }
    if (all.stream().anyMatch(each -> each.dose.direction().isPresent())) {
      writer.ints(DIRECTION, all.stream().mapToInt(each -> each.dose.sign()).toArray());
    }
    addIfAny(writer, INTENSITY, all.stream().map(each -> each.dose.intensity()).toList());
    addIfAny(writer, CURRENT, all.stream().map(Stimulation::current).toList());
  }

  private static void addIfAny(Hdf5Writer writer, String dataset, List<OptionalDouble> values) {
    if (values.stream().anyMatch(OptionalDouble::isPresent)) {
      writer.doubles(dataset, values.stream().mapToDouble(value -> value.orElse(Double.NaN)).toArray());
    }
  }

  private static List<OptionalDouble> readIfAny(Hdf5File file, String dataset, int count) {
    return file.exists(dataset)
        ? Arrays.stream(file.array(double[].class, dataset, count))
            .mapToObj(value -> Double.isNaN(value) ? OptionalDouble.empty() : OptionalDouble.of(value)).toList()
        : Collections.nCopies(count, OptionalDouble.empty());
  }

  /** Reads the stimulations in a file that has some. */
  public static List<Stimulation> read(Path path) {
    try (Hdf5File file = Hdf5File.open(path)) {
      int[] task = file.ints(TASK);
      long[] shape = file.shape(NEURONS);
      return read(file, task.length == 0 ? 0 : task[task.length - 1], shape.length == 2 ? Math.toIntExact(shape[1]) : 0);
    }
  }

  /** Reads the stimulations in a file, in order of their tasks; none if it has none. */
  public static List<Stimulation> read(Hdf5File file, int tasks, int neurons) {
    if (!file.exists(TASK)) {
      return List.of();
    }
    int[] task = file.ints(TASK);
    int[] undisturbed = file.ints(UNDISTURBED);
    List<String> names = file.texts(NAME);
    double[][] windows = file.array(double[][].class, WINDOW, task.length, 2);
    int[][] stimulated = file.array(int[][].class, NEURONS, task.length, neurons);
    int[] learned = file.ints(LEARNED);
    int first = tasks - task.length;
    boolean valid = first > 0 && undisturbed.length == task.length && names.size() == task.length && learned.length == task.length
        && IntStream.range(0, task.length).allMatch(i -> task[i] == first + i + 1 && undisturbed[i] >= 1 && undisturbed[i] <= first);
    if (!valid) {
      throw new DataFileException(
          file.path(), "group stimulation",
          "must describe the last conditions, with an undisturbed condition and a value of each neuron for each");
    }
    int[] directions = file.exists(DIRECTION) ? file.array(int[].class, DIRECTION, task.length) : new int[task.length];
    List<OptionalDouble> intensities = readIfAny(file, INTENSITY, task.length);
    List<OptionalDouble> currents = readIfAny(file, CURRENT, task.length);
    List<Stimulation> all = new ArrayList<>();
    for (int i = 0; i < task.length; i++) {
      int[] ofTask = stimulated[i];
      BitSet own = BitSets.of(IntStream.range(0, neurons).filter(neuron -> ofTask[neuron] != 0));
      Dose dose = new Dose(Dose.Direction.of(directions[i]), intensities.get(i));
      all.add(
          new Stimulation(
              task[i] - 1, undisturbed[i] - 1, names.get(i), windows[i][0], windows[i][1], own, learned[i] != 0, dose, currents.get(i)));
    }
    return List.copyOf(all);
  }
}
