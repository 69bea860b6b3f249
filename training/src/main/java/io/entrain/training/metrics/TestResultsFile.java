package io.entrain.training.metrics;

import io.entrain.attributes.AttributeDatasets;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.SynapticCurrent;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.metrics.TestResults.Task;
import io.entrain.training.metrics.TestResults.Trial;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The file of test results, {@code test.h5}. {@link NetworkOverview} adds its datasets to these.
 *
 * <table>
 * <caption>Datasets</caption>
 * <tr><td>{@code ineurons} (M)</td><td>0-based indices of the tested neurons</td></tr>
 * <tr><td>{@code times/offsets}, {@code times/values}</td><td>spike times in 1-based steps of {@code dt_ms}; the list of neuron m in trial
 *     k of task t is number {@code (t * trials + k) * M + m}, from {@code offsets[number]} to {@code offsets[number + 1]} of the
 *     values</td></tr>
 * <tr><td>{@code u_rollave} (tasks, trials, rows, M)</td><td>synaptic current averaged in the rolling window; attribute {@code variable}
 *     says which current</td></tr>
 * <tr><td>{@code utarg} (tasks, rows, M)</td><td>target current; NaN for a neuron that is not trained</td></tr>
 * <tr><td>{@code rate} (tasks, rows, M)</td><td>target rate, Hz; attribute {@code source} says {@code recorded} or {@code
 *     predicted}</td></tr>
 * <tr><td>{@code mean_rate} (tasks, trials)</td><td>mean rate of all neurons of the network over a whole trial, Hz</td></tr>
 * <tr><td>{@code correlation_trial}, {@code correlation_mean} (tasks, N)</td><td>correlation of the current of every neuron of the network
 *     with its target: in single trials, averaged over them; and of the mean over trials. NaN for a neuron without a correlation</td></tr>
 * <tr><td>{@code correlation_summary} (tasks, 2, 4)</td><td>mean and quartiles over neurons of these two</td></tr>
 * <tr><td>{@code explained} (tasks)</td><td>{@link ExplainedVariance} of the targets of all neurons; {@code explained_error}, {@code
 *     explained_variance} (tasks, N) have its terms. Absent if there is only one trial</td></tr>
 * <tr><td>{@code correlation_counts} (tasks, 2)</td><td>{@link CountCorrelations}: mean over pairs of neurons with the same plastic inputs,
 *     and over other pairs; absent if there are no such neurons, or only one trial</td></tr>
 * <tr><td>{@code excitation}, {@code inhibition} (tasks, N)</td><td>{@link InputBalance}</td></tr>
 * <tr><td>{@code correlation_held_out} (tasks, 2, N)</td><td>{@link HeldOutCorrelations}: with the recorded rate of the neuron, and with
 *     those of others; absent if no neurons were held out</td></tr>
 * <tr><td>{@code uplastic_source} (tasks, areas, rows, M)</td><td>plastic current that comes from each area, averaged over trials; {@code
 *     uplastic_source_areas} has the names. Absent if fewer than two areas are known</td></tr>
 * <tr><td>{@code neurons/area} and others (N)</td><td>the columns of {@code neurons.csv}, as texts; absent if there is no such
 *     file</td></tr>
 * </table>
 *
 * Attributes of the root: {@code trials}, {@code tasks}, {@code steps}, {@code dt_ms}, {@code stim_off_ms}, {@code learn_every_ms}, {@code
 * checkpoint_loop}, {@code weights_digest}, those of {@link ScoredTasks}, and those of every file ({@link FileHeader}).
 */
public final class TestResultsFile {
  /** Name of the file in a data directory. */
  public static final String NAME = "test.h5";

  private static final String NEURONS = "ineurons";
  private static final String TIMES = "times";
  private static final String CURRENT = "u_rollave";
  private static final String TARGET = "utarg";
  private static final String RATE = "rate";
  private static final String MEAN_RATE = "mean_rate";
  private static final String CORRELATION_TRIAL = "correlation_trial";
  private static final String CORRELATION_MEAN = "correlation_mean";
  private static final String CORRELATION_COUNTS = "correlation_counts";
  private static final String CORRELATION_HELD_OUT = "correlation_held_out";
  private static final String EXPLAINED = "explained";
  private static final String EXPLAINED_ERROR = "explained_error";
  private static final String EXPLAINED_VARIANCE = "explained_variance";
  private static final String CORRELATION_SUMMARY = "correlation_summary";
  /** Group with what is known of the neurons of the network. */
  private static final String ATTRIBUTES = "neurons";

  /** Plastic current by area, and the names of the areas. */
  private static final String SOURCES = "uplastic_source";
  private static final String SOURCE_AREAS = "uplastic_source_areas";

  private static final String VARIABLE = "variable";
  private static final String SOURCE = "source";
  private static final String RECORDED = "recorded";
  private static final String PREDICTED = "predicted";

  private TestResultsFile() {}

  /**
   * Writes results. An existing file is replaced.
   *
   * @throws DataFileException if the file cannot be written; an existing file is then unchanged
   */
  public static void write(Path file, TestResults results) {
    List<Task> tasks = results.tasks();
    Hdf5Writer writer = results.weightsId().addTo(new Hdf5Writer(FileHeader.current(results.parametersDigest())).compressed())
        .attribute("/", "trials", results.trials())
        .attribute("/", "tasks", tasks.size())
        .attribute("/", "steps", results.timing().steps())
        .attribute("/", "dt_ms", results.timing().dtMs())
        .attribute("/", "stim_off_ms", results.timing().stimOffMs())
        .attribute("/", "learn_every_ms", results.timing().learnEveryMs())
        .ints(NEURONS, results.neurons())
        .ragged(
            TIMES,
            tasks.stream().flatMap(task -> task.trials().stream()).flatMap(trial -> Arrays.stream(trial.spikeSteps()))
                .toArray(int[][]::new))
        .unit(TIMES + "/values", "dt")
        .array(CURRENT, tasks.stream().map(TestResultsFile::currents).toArray(float[][][][]::new))
        .attribute(CURRENT, VARIABLE, results.measured().parameterValue())
        .array(TARGET, tasks.stream().map(Task::targets).toArray(float[][][]::new))
        .array(RATE, tasks.stream().map(Task::targetRatesHz).toArray(float[][][]::new))
        .attribute(RATE, SOURCE, results.recordedRates() ? RECORDED : PREDICTED)
        .unit(RATE, "Hz")
        .array(MEAN_RATE, tasks.stream().map(TestResultsFile::meanRates).toArray(double[][]::new))
        .unit(MEAN_RATE, "Hz");
    AttributeDatasets.add(writer, ATTRIBUTES, results.attributes());
    if (!tasks.getFirst().sources().isEmpty()) {
      writer.array(SOURCES, tasks.stream().map(task -> task.sources().values().toArray(float[][][]::new)).toArray(float[][][][]::new))
          .texts(SOURCE_AREAS, List.copyOf(tasks.getFirst().sources().keySet()));
    }
    InputBalance.write(writer, results.balances());
    results.scored().addTo(writer);
    results.overview().addTo(writer);
    if (!results.correlations().isEmpty()) {
      addCorrelations(writer, results);
    }
    writer.write(file);
  }

  private static void addCorrelations(Hdf5Writer writer, TestResults results) {
    List<TestCorrelations> correlations = results.correlations();
    String variable = results.measured().parameterValue();
    writer.array(CORRELATION_TRIAL, correlations.stream().map(TestCorrelations::singleTrials).toArray(double[][]::new))
        .attribute(CORRELATION_TRIAL, VARIABLE, variable)
        .array(CORRELATION_MEAN, correlations.stream().map(TestCorrelations::meanOfTrials).toArray(double[][]::new))
        .attribute(CORRELATION_MEAN, VARIABLE, variable)
        .array(
            CORRELATION_SUMMARY,
            correlations.stream().map(task -> new double[][] {summary(task.singleTrials()), summary(task.meanOfTrials())})
                .toArray(double[][][]::new))
        .attribute(CORRELATION_SUMMARY, "rows", CORRELATION_TRIAL + ", " + CORRELATION_MEAN)
        .attribute(CORRELATION_SUMMARY, "columns", "mean, lower quartile, median, upper quartile");
    List<ExplainedVariance> explained = correlations.stream().flatMap(task -> task.explained().stream()).toList();
    if (!explained.isEmpty()) {
      writer.doubles(EXPLAINED, explained.stream().mapToDouble(ExplainedVariance::share).toArray())
          .attribute(EXPLAINED, VARIABLE, variable)
          .array(EXPLAINED_ERROR, explained.stream().map(ExplainedVariance::errors).toArray(double[][]::new))
          .array(EXPLAINED_VARIANCE, explained.stream().map(ExplainedVariance::variances).toArray(double[][]::new));
    }
    List<HeldOutCorrelations> heldOut = correlations.stream().flatMap(task -> task.heldOut().stream()).toList();
    if (!heldOut.isEmpty()) {
      writer
          .array(CORRELATION_HELD_OUT, heldOut.stream().map(task -> new double[][] {task.own(), task.others()}).toArray(double[][][]::new))
          .attribute(CORRELATION_HELD_OUT, "rows", "with the recorded rate of the neuron, with those of others");
    }
    List<CountCorrelations> counts = correlations.stream().flatMap(task -> task.counts().stream()).toList();
    if (counts.size() == correlations.size()) {
      writer.array(CORRELATION_COUNTS, counts.stream().map(task -> new double[] {task.within(), task.across()}).toArray(double[][]::new))
          .attribute(CORRELATION_COUNTS, "columns", "neurons with the same plastic inputs, other neurons");
    }
  }

  private static double[] summary(double[] correlations) {
    TestCorrelations.Summary summary = TestCorrelations.Summary.of(correlations);
    return new double[] {summary.mean(), summary.lowerQuartile(), summary.median(), summary.upperQuartile()};
  }

  /**
   * Reads results.
   *
   * @throws DataFileException if the file cannot be read or is not a file of test results
   */
  public static TestResults read(Path path) {
    try (Hdf5File file = Hdf5File.open(path)) {
      int trials = count(file, "trials");
      int tasks = count(file, "tasks");
      int[] neurons = file.ints(NEURONS);
      TestResults.Timing timing = timing(file);
      List<TestCorrelations> correlations = correlations(file, tasks);
      int network = correlations.isEmpty() ? 0 : correlations.getFirst().singleTrials().length;
      AttributeTable attributes = AttributeDatasets.read(file, ATTRIBUTES, network);
      WeightsId weights = WeightsId.read(file);
      return new TestResults(
          neurons, timing, measured(file), file.textAttribute(RATE, SOURCE).equals(RECORDED),
          tasks(file, tasks, trials, neurons.length, timing.steps()), ScoredTasks.read(file, tasks), correlations, InputBalance.read(file),
          weights.loop(), file.header().parametersDigest(),
          attributes.columns().isEmpty() ? AttributeTable.ofRows(0) : attributes, NetworkOverview.read(file), weights.digest());
    }
  }

  private static List<Task> tasks(Hdf5File file, int tasks, int trials, int neurons, int steps) {
    float[][][] targets = file.array(float[][][].class, TARGET, tasks, -1, neurons);
    int rows = targets[0].length;
    float[][][][] currents = file.array(float[][][][].class, CURRENT, tasks, trials, rows, neurons);
    float[][][] ratesHz = file.array(float[][][].class, RATE, tasks, rows, neurons);
    double[][] meanRatesHz = file.array(double[][].class, MEAN_RATE, tasks, trials);
    int[][][] spikes = spikes(file, tasks * trials, neurons, steps);
    List<String> areas = file.exists(SOURCES) ? file.texts(SOURCE_AREAS) : List.of();
    float[][][][] sources =
        areas.isEmpty() ? new float[tasks][0][][] : file.array(float[][][][].class, SOURCES, tasks, areas.size(), rows, neurons);
    return IntStream.range(0, tasks).mapToObj(task -> {
      Map<String, float[][]> ofAreas = new LinkedHashMap<>();
      IntStream.range(0, areas.size()).forEach(area -> ofAreas.put(areas.get(area), sources[task][area]));
      List<Trial> ofTask =
          IntStream.range(0, trials)
              .mapToObj(trial -> new Trial(currents[task][trial], spikes[task * trials + trial], meanRatesHz[task][trial])).toList();
      return new Task(targets[task], ratesHz[task], ofTask, ofAreas);
    }).toList();
  }

  private static List<TestCorrelations> correlations(Hdf5File file, int tasks) {
    if (!file.exists(CORRELATION_TRIAL)) {
      return List.of();
    }
    double[][] singleTrials = file.array(double[][].class, CORRELATION_TRIAL, tasks, -1);
    int network = singleTrials[0].length;
    double[][] meanOfTrials = file.array(double[][].class, CORRELATION_MEAN, tasks, network);
    Optional<double[][]> errors = optional(file, double[][].class, EXPLAINED_ERROR, tasks, network);
    Optional<double[][]> variances = errors.map(_ -> file.array(double[][].class, EXPLAINED_VARIANCE, tasks, network));
    Optional<double[][]> counts = optional(file, double[][].class, CORRELATION_COUNTS, tasks, 2);
    Optional<double[][][]> heldOut = optional(file, double[][][].class, CORRELATION_HELD_OUT, tasks, 2, network);
    return IntStream.range(0, tasks)
        .mapToObj(
            task -> new TestCorrelations(
                singleTrials[task], meanOfTrials[task],
                errors.map(all -> new ExplainedVariance(all[task], variances.orElseThrow()[task])),
                counts.map(all -> new CountCorrelations(all[task][0], all[task][1])),
                heldOut.map(all -> new HeldOutCorrelations(all[task][0], all[task][1]))))
        .toList();
  }

  private static <T> Optional<T> optional(Hdf5File file, Class<T> type, String name, long... shape) {
    return file.exists(name) ? Optional.of(file.array(type, name, shape)) : Optional.empty();
  }

  static int count(Hdf5File file, String attribute) {
    long value = file.integer("/", attribute);
    if (value < 1 || value > Integer.MAX_VALUE) {
      throw new DataFileException(file.path(), "attribute " + attribute + " is " + value, "must be at least 1");
    }
    return (int) value;
  }

  private static TestResults.Timing timing(Hdf5File file) {
    int steps = count(file, "steps");
    double dt = file.number("/", "dt_ms");
    double stimOff = file.number("/", "stim_off_ms");
    double learnEvery = file.number("/", "learn_every_ms");
    double end = steps * dt;
    if (!(dt > 0 && stimOff >= 0 && stimOff < end && learnEvery >= dt && learnEvery <= end && end < Double.POSITIVE_INFINITY)) {
      throw new DataFileException(
          file.path(),
          "attributes dt_ms = %s, stim_off_ms = %s, learn_every_ms = %s, steps = %d".formatted(dt, stimOff, learnEvery, steps),
          "must satisfy 0 < dt_ms <= learn_every_ms <= steps * dt_ms and 0 <= stim_off_ms < steps * dt_ms");
    }
    return new TestResults.Timing(steps, dt, stimOff, learnEvery);
  }

  private static SynapticCurrent measured(Hdf5File file) {
    String variable = file.textAttribute(CURRENT, VARIABLE);
    return Arrays.stream(SynapticCurrent.values())
        .filter(current -> current.parameterValue().equals(variable))
        .findFirst()
        .orElseThrow(
            () -> new DataFileException(file.path(), "attribute variable of " + CURRENT + " is " + variable, "must be utotal or uplastic"));
  }

  /** Spike times of all neurons of the first trial of the first task, then of its second trial, and so on. */
  private static int[][][] spikes(Hdf5File file, int trials, int neurons, int steps) {
    long[] offsets = file.array(long[].class, TIMES + "/offsets", (long) trials * neurons + 1);
    int[] values = file.ints(TIMES + "/values");
    for (int step : values) {
      if (step < 1 || step > steps) {
        throw new DataFileException(
            file.path(), "dataset " + TIMES + "/values holds " + step, "must be a step of the trial, 1 to " + steps);
      }
    }
    int[][][] spikes = new int[trials][neurons][];
    for (int list = 0; list < offsets.length - 1; list++) {
      long from = offsets[list];
      long to = offsets[list + 1];
      if (from < 0 || to < from || to > values.length) {
        throw new DataFileException(file.path(), TIMES + "/offsets", "must ascend from 0 to the number of spikes");
      }
      spikes[list / neurons][list % neurons] = Arrays.copyOfRange(values, (int) from, (int) to);
    }
    return spikes;
  }

  private static float[][][] currents(Task task) {
    return task.trials().stream().map(Trial::currents).toArray(float[][][]::new);
  }

  private static double[] meanRates(Task task) {
    return task.trials().stream().mapToDouble(Trial::meanRateHz).toArray();
  }
}
