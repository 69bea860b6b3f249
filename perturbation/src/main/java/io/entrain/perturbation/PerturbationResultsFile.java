package io.entrain.perturbation;

import io.entrain.attributes.Indices;
import io.entrain.attributes.NeuronRole;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.RetryingFiles;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.perturbation.Effect.PeriodEffect;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.output.FileKind;
import io.entrain.training.output.ResultFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes and reads the file with the results of a perturbation. Sets are the perturbation, the sham, and then the controls.
 *
 * <table>
 * <caption>Datasets</caption>
 * <tr><td>{@code neurons}</td><td>0-based numbers of the perturbed neurons</td></tr>
 * <tr><td>{@code bin_edges_ms} (bins + 1)</td><td>edges of the bins, ms after the end of the stimulus</td></tr>
 * <tr><td>{@code rate_hz}, {@code change_hz}, {@code change_error_hz} (tasks, bins, N)</td><td>rate of each neuron without the
 *     perturbation, its change, and the standard error of the change over pairs of trials</td></tr>
 * <tr><td>{@code mean_rate_hz}, {@code mean_change_hz}, {@code mean_change_error_hz} (tasks, bins)</td><td>the same on average over the
 *     other neurons; of pooled sessions, only those count that can show the effect</td></tr>
 * <tr><td>{@code beyond} (tasks, sets, bins)</td><td>share of the other neurons whose rate changed by more than three standard
 *     errors</td></tr>
 * <tr><td>{@code period_beyond}, {@code period_change_hz}, {@code period_change_error_hz}, {@code correlation_alone}, {@code
 *     correlation_changed} (tasks, sets, 3)</td><td>the same before, during and after the perturbation; mean change of the rate; mean
 *     correlation with the targets in single trials</td></tr>
 * <tr><td>{@code pairs}, {@code event_pairs} (tasks, sets)</td><td>pairs of trials without and with a population event</td></tr>
 * <tr><td>{@code half_time_ms} (tasks)</td><td>time until half of the effect is gone</td></tr>
 * <tr><td>{@code other_task} (tasks)</td><td>0-based number of the other task with the nearest activity; -1: there is none</td></tr>
 * <tr><td>{@code task_distance_hz} (tasks, bins)</td><td>distance of both tasks without the perturbation</td></tr>
 * <tr><td>{@code position}, {@code position_error} (tasks, sets, bins), {@code period_position}, {@code period_position_error} (tasks,
 *     sets, 3)</td><td>where the activity lies between the other task (0) and this one (1), and its standard error</td></tr>
 * <tr><td>{@code nearer_other_alone}, {@code nearer_other_changed} (tasks, sets)</td><td>share of trials that end nearer to any other
 *     task</td></tr>
 * <tr><td>{@code recovery_course}, {@code recovery_course_error} (bins), {@code recovery}, {@code recovery_period_ms} (2)</td><td>the
 *     {@link Recovery} in each bin, its standard error, both in its final period, and this period</td></tr>
 * <tr><td>{@code recovery_draws} (draws), {@code time_jump} (2)</td><td>if there are any: the recovery for random sets of neurons, and the
 *     share and the lag of a {@link TimeJump}</td></tr>
 *   <tr><td>{@code drive_pattern} (rows, columns)</td><td>if there is one: the {@link DrivePattern}, as it was given</td></tr>
 * <tr><td>{@code readout/}</td><td>if the network has one: the {@link ReadoutEffect}</td></tr>
 * </table>
 */
public final class PerturbationResultsFile {
  /** Folder in a data directory. */
  public static final String FOLDER = "perturbations";

  /** End of the names of the tables with verdicts in this folder. */
  public static final String VERDICTS_SUFFIX = "-verdicts.csv";

  private static final String ENDING = ".h5";
  /** A stored scan may also be a list of the names of perturbations that have their own files. */
  private static final String SCAN_SUFFIX = "-scan.txt";
  /** A line of the list of a scan. Notes and tables have other lines. */
  private static final Pattern LISTED_NAME = Pattern.compile("[^\\s,]+");
  static final String PERTURBATION = "perturbation";

  private PerturbationResultsFile() {}

  public static Path file(Path directory, PerturbationChoice choice) {
    return file(directory, choice, ENDING);
  }

  /** Another file of a perturbation, whose name has this ending. */
  public static Path file(Path directory, PerturbationChoice choice, String ending) {
    return directory.resolve(FOLDER).resolve(choice.fileName() + ending);
  }

  /** The file with the verdicts and warnings of a perturbation. */
  public static Path reviewFile(Path directory, PerturbationChoice choice) {
    return file(directory, choice, ".json");
  }

  /** Deletes the list of a scan that has been replaced. */
  static void removeScanList(Path directory, String scan) {
    FileKind list = file -> lines(file).stream().allMatch(LISTED_NAME.asMatchPredicate().and(names(directory)::contains));
    list.remove(directory.resolve(FOLDER).resolve(scan + SCAN_SUFFIX));
  }

  private static List<String> lines(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
  }

  /**
   * Reads which perturbation was tested.
   *
   * @param fileName name of its files, without extension
   * @throws ConfigException if none with this name was tested
   */
  public static PerturbationChoice choice(Path directory, String fileName) {
    Path file = directory.resolve(FOLDER).resolve(fileName + ENDING);
    if (!Files.exists(file)) {
      List<String> names = names(directory);
      throw new ConfigException(
          file + ": there is no such file; "
              + (names.isEmpty() ? "'entrain perturb' writes one" : "tested were " + String.join(", ", names)));
    }
    try (Hdf5File results = Hdf5File.open(file)) {
      return PerturbationChoice.parse(fileName, results.textAttribute("/", PERTURBATION));
    }
  }

  /** Reads the changes of rates by the perturbations and scans in a data directory, by name. {@code wanted} chooses among their files. */
  public static Map<String, ChangedRates> changedRates(Path directory, RecordedUnits units, Predicate<Path> wanted) {
    Map<String, ChangedRates> all = new TreeMap<>();
    ScanFile.perturbations(directory).stream().filter(row -> wanted.test(row.file()))
        .forEach(row -> all.put(row.choice().name(), read(row.file(), row.group(), units)));
    for (String name : names(directory)) {
      Path file = directory.resolve(FOLDER).resolve(name + ENDING);
      if (wanted.test(file)) {
        all.put(name, read(file, "", units));
      }
    }
    return all;
  }

  /** Another file of the perturbation that has this table of verdicts. */
  public static Path beside(Path verdicts, String ending) {
    String name = String.valueOf(verdicts.getFileName());
    return verdicts.resolveSibling(name.substring(0, name.length() - VERDICTS_SUFFIX.length()) + ending);
  }

  /**
   * Reads the series that a report draws for a table of verdicts, by their names; none if the file is missing. Rates are means over the
   * tasks. The series of the {@link Recovery} are empty if it is not defined, or not stored.
   */
  public static Map<String, double[]> meanTimeCourses(Path verdicts) {
    Path path = beside(verdicts, ENDING);
    Map<String, double[]> series = new LinkedHashMap<>();
    if (!Files.exists(path)) {
      return series;
    }
    try (Hdf5File file = Hdf5File.open(path)) {
      double[] edgesMs = file.doubles("bin_edges_ms");
      int bins = edgesMs.length - 1;
      series.put("times_ms", Vectors.of(bins, bin -> (edgesMs[bin] + edgesMs[bin + 1]) / 2));
      for (String name : List.of("mean_rate_hz", "mean_change_hz")) {
        double[] hz = file.doubles(name);
        series.put(name, Vectors.of(bins, bin -> Estimate.of(Vectors.of(hz.length / bins, task -> hz[task * bins + bin])).mean()));
      }
      boolean recovers = file.exists("recovery") && !Double.isNaN(file.doubles("recovery")[0]);
      Function<String, double[]> ofRecovery = name -> recovers && file.exists(name) ? file.doubles(name) : new double[0];
      series.put("recovery", ofRecovery.apply("recovery_course"));
      series.put("final_recovery", ofRecovery.apply("recovery"));
      return series;
    }
  }

  static List<String> names(Path directory) {
    return Directories.names(directory.resolve(FOLDER)).stream().filter(name -> name.endsWith(ENDING))
        .map(name -> name.substring(0, name.length() - ENDING.length())).sorted().toList();
  }

  private static ChangedRates read(Path path, String group, RecordedUnits units) {
    try (Hdf5File file = Hdf5File.open(path)) {
      double[] changes = file.doubles(group + "change_hz");
      double[] errors = file.doubles(group + "change_error_hz");
      long[] shape = file.shape(group + "change_hz");
      if (shape.length != 3 || errors.length != changes.length) {
        throw new DataFileException(
            path, "datasets change_hz, change_error_hz", "must be conditions x bins x neurons; run 'entrain perturb' again");
      }
      int neurons = Math.toIntExact(shape[2]);
      int[] perturbed = file.ints(group + "neurons");
      for (int first = 0; first < changes.length; first += neurons) {
        for (int neuron : perturbed) {
          changes[first + neuron] = Double.NaN;
        }
      }
      int[] ofUnits = Indices.where(changes.length, i -> !units.isHidden(i % neurons));
      return ChangedRates.of(Vectors.select(changes, ofUnits), Vectors.select(errors, ofUnits));
    }
  }

  /** The folder of other files about a perturbation: the spikes in its trials, and their comparison with a recording. */
  public static Path folder(Path directory, PerturbationChoice choice) {
    return file(directory, choice, "");
  }

  private static String nameOf(Path results) {
    return String.valueOf(results.getFileName()).replaceFirst("\\.h5$", "");
  }

  /** The lists of the scans that include the results in this file. */
  public static List<Path> scans(Path results) {
    FileKind scan = file -> {
      List<String> lines = lines(file);
      return lines.contains(nameOf(results)) && lines.stream().allMatch(LISTED_NAME.asMatchPredicate());
    };
    return Directories.names(Directories.of(results)).stream().filter(name -> name.endsWith(SCAN_SUFFIX)).map(results::resolveSibling)
        .filter(scan::isAt).toList();
  }

  /**
   * The files that go with the results in this file: the lists of the scans that include them, the comparisons of their trials, these
   * trials, and their tables and figures.
   */
  public static List<Path> dependentFiles(Path results) {
    Path folder = Directories.of(results);
    String name = nameOf(results);
    List<Path> files = new ArrayList<>(scans(results));
    Path trials = folder.resolve(name);
    Path others = trials.resolve(ResultFiles.OTHER_COMPARISONS);
    if (Files.isDirectory(others)) {
      Directories.names(others).forEach(other -> files.addAll(ResultFiles.COMPARISON.in(others.resolve(other))));
    }
    files.addAll(ResultFiles.COMPARISON.in(trials));
    files.addAll(IntracellularRecorder.FILES.in(trials));
    for (SpikeFormat format : SpikeFormat.values()) {
      files.addAll(ResultFiles.spikes(format.fileName()).in(trials));
    }
    ResultFiles.perturbation(name).in(folder).stream().filter(file -> !file.endsWith(name + ENDING)).forEach(files::add);
    return files;
  }

  /**
   * Writes results to a data directory, and returns the file. That of an earlier test of the same perturbation is replaced. All its other
   * files are deleted first, so that not even an interruption leaves them beside other numbers. If the numbers are exactly the same, their
   * verdicts and the lists of their scans stay.
   */
  public static Path write(Path directory, PerturbationResults results) {
    Directories.create(directory.resolve(FOLDER));
    Path file = file(directory, results.choice());
    Path fresh = file.resolveSibling("." + results.choice().fileName() + ".new");
    addNumbers(new Hdf5Writer(FileHeader.current(results.parametersDigest())).compressed(), results).write(fresh);
    try {
      List<Path> outdated = new ArrayList<>(dependentFiles(file));
      if (Files.exists(file) && Files.mismatch(file, fresh) < 0) {
        outdated.removeAll(scans(file));
        outdated.removeAll(List.of(reviewFile(directory, results.choice()), file(directory, results.choice(), VERDICTS_SUFFIX)));
      }
      outdated.forEach(Directories::remove);
      RetryingFiles.move(fresh, file);
      AtomicFile.forceDirectory(Directories.of(file));
    } catch (IOException e) {
      throw IoFailures.writing(file, e);
    }
    return file;
  }

  static Hdf5Writer addNumbers(Hdf5Writer writer, PerturbationResults results) {
    List<TaskEffects> tasks = results.tasks();
    List<GroupCounts> others = results.groups().getFirst().tasks();
    Recovery recovery = results.recovery();
    int neurons = results.networkNeurons();
    RecordedUnits.of(neurons, neurons - results.recordedNeurons()).roles().ifPresent(roles -> writer.texts(NeuronRole.COLUMN, roles));
    if (!recovery.draws().isEmpty()) {
      writer.doubles("recovery_draws", recovery.draws().stream().mapToDouble(Double::doubleValue).toArray());
    }
    if (results.choice().change() instanceof PerturbationChoice.Change.Drive drive && drive.pattern() != null) {
      writer.array("drive_pattern", drive.pattern().factors().values()[0]);
    }
    results.readout().ifPresent(effect -> effect.addTo(writer));
    results.timeJump().ifPresent(jump -> writer.doubles("time_jump", new double[] {jump.share(), jump.aheadMs()}));
    return results.weights().addTo(writer)
        .attribute("/", PERTURBATION, results.choice().toString())
        .attribute("/", "trials", results.trials())
        .ints("neurons", results.perturbed().neurons())
        .doubles("bin_edges_ms", IntStream.rangeClosed(0, results.bins().count()).mapToDouble(results.bins()::edgeMs).toArray())
        .array("rate_hz", tasks.stream().map(TaskEffects::ratesHz).toArray(double[][][]::new))
        .array("change_hz", rates(tasks, RateChange::meanHz))
        .array("change_error_hz", rates(tasks, RateChange::errorHz))
        .array("mean_rate_hz", others.stream().map(GroupCounts::aloneHz).map(Estimate::means).toArray(double[][]::new))
        .array("mean_change_hz", others.stream().map(GroupCounts::changeHz).map(Estimate::means).toArray(double[][]::new))
        .array("mean_change_error_hz", others.stream().map(GroupCounts::changeHz).map(Estimate::errors).toArray(double[][]::new))
        .array("beyond", series(tasks, Effect::beyond))
        .array("period_beyond", periods(tasks, PeriodEffect::beyond))
        .array("period_change_hz", periods(tasks, effect -> effect.changeHz().mean()))
        .array("period_change_error_hz", periods(tasks, effect -> effect.changeHz().error()))
        .array("correlation_alone", periods(tasks, effect -> effect.correlationAlone().mean()))
        .array("correlation_changed", periods(tasks, effect -> effect.correlationChanged().mean()))
        .array("pairs", tasks.stream().map(task -> sets(task).mapToInt(Effect::pairs).toArray()).toArray(int[][]::new))
        .array("event_pairs", tasks.stream().map(task -> sets(task).mapToInt(Effect::events).toArray()).toArray(int[][]::new))
        .doubles("half_time_ms", tasks.stream().mapToDouble(TaskEffects::halfTimeMs).toArray())
        .ints("other_task", tasks.stream().mapToInt(task -> task.perturbation().position().other()).toArray())
        .array("task_distance_hz", tasks.stream().map(task -> task.perturbation().position().distanceHz()).toArray(double[][]::new))
        .array("position", series(tasks, effect -> Estimate.means(effect.position().changed())))
        .array("position_error", series(tasks, effect -> Estimate.errors(effect.position().changed())))
        .array("period_position", series(tasks, effect -> Estimate.means(effect.position().periods().values())))
        .array("period_position_error", series(tasks, effect -> Estimate.errors(effect.position().periods().values())))
        .array("nearer_other_alone", ofSets(tasks, effect -> effect.position().nearerAlone()))
        .array("nearer_other_changed", ofSets(tasks, effect -> effect.position().nearerChanged()))
        .doubles("recovery_course", Estimate.means(recovery.course()))
        .doubles("recovery_course_error", Estimate.errors(recovery.course()))
        .doubles("recovery", new double[] {recovery.atEnd().mean(), recovery.atEnd().error()})
        .doubles("recovery_period_ms", new double[] {recovery.fromMs(), recovery.toMs()});
  }

  private static Stream<Effect> sets(TaskEffects task) {
    return Stream.concat(Stream.of(task.perturbation(), task.sham()), task.controls().stream());
  }

  private static double[][][] rates(List<TaskEffects> tasks, Function<RateChange, double[]> values) {
    return tasks.stream().map(task -> task.neurons().stream().map(values).toArray(double[][]::new)).toArray(double[][][]::new);
  }

  /** Returns {@code [task][set][index]}. */
  private static double[][][] series(List<TaskEffects> tasks, Function<Effect, double[]> values) {
    return tasks.stream().map(task -> sets(task).map(values).toArray(double[][]::new)).toArray(double[][][]::new);
  }

  private static double[][] ofSets(List<TaskEffects> tasks, ToDoubleFunction<Effect> value) {
    return tasks.stream().map(task -> sets(task).mapToDouble(value).toArray()).toArray(double[][]::new);
  }

  private static double[][][] periods(List<TaskEffects> tasks, ToDoubleFunction<PeriodEffect> value) {
    return series(tasks, effect -> effect.periods().values().stream().mapToDouble(value).toArray());
  }
}
