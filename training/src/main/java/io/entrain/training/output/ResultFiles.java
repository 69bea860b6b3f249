package io.entrain.training.output;

import static io.entrain.training.output.FileKind.beginning;
import static io.entrain.training.output.FileKind.hdf5;
import static io.entrain.training.output.FileKind.json;
import static io.entrain.training.output.FileKind.npz;
import static io.entrain.training.output.FileKind.table;

import io.entrain.files.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of all files that a step may write or delete, and what an earlier result of that name looks like. A file that is missing here
 * is not protected; {@code KeptFilesIT} looks for such files.
 *
 * @param figures their names, without the extension
 * @param tablesOfFigures files that are written only together with the figures
 */
public record ResultFiles(List<Named> files, List<String> figures, List<Named> tablesOfFigures) {
  /** In a name, this stands for any number. */
  private static final String NUMBER = "#";

  /** A path that is relative to the folder of the results. */
  public record Named(String name, FileKind kind) {}

  public static final FileKind RECORDING = FileKind.recording("rates");
  public static final FileKind REPORT = beginning("<!DOCTYPE html>\n<html lang=\"en\">\n.{0,300}Policy\" content=\"default-src 'none'");

  private static final FileKind VARIANCES = table("trials,neurons,explainable");

  private static final ResultFiles NONE = new ResultFiles(List.of(), List.of(), List.of());

  /** The files of an initialisation, except those that users may edit: {@code neurons.csv} and {@code init-set.conf}. */
  public static final ResultFiles INITIALISATION = NONE
      .file("w0Index.h5", hdf5("w0Index/values")).file("w0Weights.h5", hdf5("w0Weights/values"))
      .file("wpIndexIn.h5", hdf5("wpIndexIn/values")).file("wpWeightIn.h5", hdf5("wpWeightIn/values"))
      .file("wpPenalty.h5", hdf5("format_version")).file("X_stim.h5", hdf5("X_stim", "drawn_tasks")).file("utarg.h5", hdf5("utarg"))
      .file("rates.h5", hdf5("rates")).file("rateX.h5", hdf5("rateX")).file("stimulation.h5", hdf5("stimulation/task"))
      .file("X_trial.h5", hdf5("private")).file("recorded-variability.h5", hdf5("variance")).file("init.h5", hdf5("ns0"))
      .file("param.json", json("FloatPrecision", "Lexc")).file("provenance.json", json("format_version", "program"))
      .file("signals.h5", hdf5("signals/values")).file("transfer.h5", hdf5("current")).file("init-options.txt", beginning("--[a-z]"))
      .file("wpUncorrected.h5", hdf5("wpPenaltyIndex/values")).file("task.json", json("settings", "control"))
      .file("task.h5", hdf5("control_loss")).file("recorded-columns.txt", beginning("[0-9a-f]{16} "))
      .file("readout.h5", hdf5("readout_weights"));

  /** The file of a network that a fit may replace without an initialisation. */
  public static final ResultFiles READOUT = NONE.file("readout.h5", hdf5("readout_weights"));

  public static final ResultFiles ESTIMATION = NONE.file("estimated-rates.h5", FileKind.recording("estimated_rates"));

  /** The files of a training besides its checkpoints. */
  public static final ResultFiles TRAINING = NONE
      .file("learning-curve.csv", table("loop,task")).file("learning-curve-pending.csv", table("loop,task"))
      .file("learning-curve.h5", hdf5("elapsed_s")).file("shard-times.csv", table("node,first_neuron"));

  /** Any file of a checkpoint: its data, its manifest, or a manifest that was cut off. */
  public static final FileKind CHECKPOINT =
      file -> hdf5("first_neuron").includes(file) || json("loop", "weights").includes(file) || beginning("\\{[^}]*\\z").includes(file);

  public static final FileKind RESOURCES = table("time,trained_s");

  public static final ResultFiles TEST = NONE.file("test.h5", hdf5("ineurons"));

  public static final ResultFiles INTRACELLULAR = NONE.file("intracellular.h5", hdf5("plastic_current"));

  public static final ResultFiles OUTPUTS = NONE.file("outputs.h5", hdf5("input_trial"));

  public static final ResultFiles TEST_FIGURES = NONE
      .figureWithTable("test-syninput-task#", "neuron,time_ms,target").figureWithTable("test-psth-task#", "neuron,bin_start_ms")
      .figureWithTable("test-raster-task#", "neuron,trial,time_ms").figureWithTable("test-sources-task#", "neuron,time_ms,current")
      .figureWithTable("test-population", "task,neuron,time_ms").figureWithTable("test-weights", "positive,negative,onto")
      .figures("test-fit", "test-outputs").tableOfFigure("test-correlation", "task,averaged_trials")
      .tableOfFigure("test-explained", "task,neurons,explained").tableOfFigure("test-neurons", "task,neuron,correlation_trial");

  /** What {@code plot} draws besides the figures of a test. */
  public static final ResultFiles OTHER_FIGURES =
      NONE.figures("typical-neurons", ResultFiles.HELD_OUT_FIGURE, "learning-curve", "resources");

  public static final ResultFiles COMPARISON = NONE
      .file("comparison.csv", table("neuron,model_hz,recorded_hz")).file("comparison-variance.csv", VARIANCES)
      .file("comparison-areas.csv", VARIANCES).file("comparison-sessions.csv", VARIANCES)
      .file("comparison-variability.csv", table("neurons,fano_factor")).file("comparison-stimulations.csv", table("trials,network_hz"))
      .file("comparison-changes.csv", table("task,neuron,network_hz")).file("comparison-rates.h5", hdf5("recorded_hz"))
      .file("comparison-psths.h5", hdf5("held_out_hz")).file("comparison.json", json("inputs", "weights_digest"))
      .figures("comparison", "comparison-stimulations", "comparison-sessions", "comparison-areas");

  /** The folder with a subfolder for each further comparison of the same trials. */
  public static final String OTHER_COMPARISONS = "comparisons";

  /** The folders with the results of many perturbations. */
  public static final String SCANS = "scans";
  public static final String SCREENS = "screens";

  /** What a comparison of a test writes into the data directory, wherever its tables go. */
  public static final ResultFiles COMPARISON_NOTES =
      NONE.file("single-trials.json", json("experiment", "scores")).file(OTHER_COMPARISONS + "/latest", beginning("[0-9a-f]{16}"));

  public static final ResultFiles MEAN_RATES = NONE.file("comparison-mean-rates.csv", table("checkpoint_loop,task,neurons"));

  /** The file with the held-out trials of a fit with signals, and the figure of one of them. */
  public static final String HELD_OUT_TRIALS = "held-out-trials.h5";
  public static final String HELD_OUT_FIGURE = "held-out-trial";
  /** What only the evaluation of a fit writes. */
  public static final ResultFiles FIT = NONE
      .file("fit.json", json("checkpoint_loop", "verdict")).file(HELD_OUT_TRIALS, hdf5("units/network_bits"))
      .figures("typical-neurons", HELD_OUT_FIGURE);

  public static final ResultFiles FOLD = NONE.file("fold-score.json", json("format_version", "score"));

  public static final ResultFiles CROSS_VALIDATION =
      NONE.file("cross-validation.csv", table("fold,seed,directory")).file("cross-validation.json", json("complete", "fits"));

  public static final ResultFiles ANALYSIS = NONE
      .figures("analysis").figureWithTable("analysis-currents", "task,time_ms,current")
      .figureWithTable("analysis-components", "task,component,time_ms").tableOfFigure("analysis-neurons", "neuron,plastic_inputs")
      .tableOfFigure("analysis-weights", "percent,excitatory").tableOfFigure("analysis-similarity", "similarity,weight")
      .tableOfFigure("analysis-eigenvalues", "real,imaginary,magnitude")
      .figureWithTable("analysis-selectivity", "neuron,rate_hz,selectivity");

  /** What the training of a task writes besides the files of an initialisation. */
  public static final String TASK_FIGURE = "task";
  public static final ResultFiles TASK = NONE.figures(TASK_FIGURE);

  public static final ResultFiles EMBEDDING = NONE.file("embedding.json", json("sources", "network"));

  public static final ResultFiles AGREEMENT = NONE.figureWithTable("agreement", "correlation,expected,what");

  public static final ResultFiles SWEEP_FIGURE = NONE.figures("sweep");

  public static final ResultFiles SWEEP = SWEEP_FIGURE
      .file("sweep.csv", beginning("network,[^\n]*state,loops")).file("sweep-summary.csv", table("settings,networks"))
      .file("common.json", json("FloatPrecision", "Lexc"));

  /** The file with the spikes of all neurons, by its name. */
  public static ResultFiles spikes(String name) {
    return NONE.file(name, name.endsWith(".npz") ? npz("timestamps", "node_ids", "offsets") : hdf5("stim_off_ms"));
  }

  /** The files of a perturbation in the folder {@code perturbations}. */
  public static ResultFiles perturbation(String name) {
    return NONE.file(name + ".h5", hdf5("perturbation")).file(name + ".json", json("format_version", "effects"))
        .file(name + "-verdicts.csv", table("perturbation,from_ms")).file(name + "-sessions.csv", table("session,group,neurons"))
        .figureWithTable(name, "task,from_ms,to_ms").figureWithTable(name + "-recovery", "bin_start_ms,bin_end_ms,recovery")
        .figureWithTable(name + "-readout", "name,route,measure")
        .figures(name + "-effects").tableOfFigure(name + "-areas", "task,bin_start_ms")
        .tableOfFigure(name + "-neurons", "task,neuron,bin_start_ms").tableOfFigure(name + "-tasks", "task,other_task");
  }

  /** The files of a scan in the folder {@value #SCANS}. */
  public static ResultFiles scan(String name) {
    return NONE.file(name + ".h5", hdf5("scanned")).file(name + ".csv", table("name,perturbation,from_ms"))
        .file(name + "-sessions.csv", table("name,session,group")).figures(name)
        .figureWithTable(name + "-readout", "name,route,measure");
  }

  /** The files of a screen in the folder {@value #SCREENS}. */
  public static ResultFiles screen(String name) {
    return NONE.file(name + ".h5", hdf5("screened")).figureWithTable(name, "perturbed_neuron,perturbed_id");
  }

  /** What the names of the files of a perturbation add to its own name, without their extensions. */
  public static Set<String> endingsOfPerturbation() {
    ResultFiles all = perturbation("");
    Stream<String> files = Stream.of(all.files, all.tablesOfFigures, perturbationOfFolds("").files).flatMap(List::stream)
        .map(file -> file.name().substring(0, file.name().lastIndexOf('.')));
    return Stream.concat(files, all.figures.stream()).collect(Collectors.toSet());
  }

  /** The table of a perturbation of all fits of a cross-validation. */
  public static ResultFiles perturbationOfFolds(String name) {
    return NONE.file(name + "-folds.csv", table("perturbation,group,fold"))
        .file(name + "-folds.json", json("format_version", "document"));
  }

  /** The files and folders in a data directory with results of its network. Files of another kind are left out. */
  public static List<Path> ofNetworkIn(Path directory) {
    Set<Path> found = new LinkedHashSet<>();
    Stream.of(
        TRAINING, TEST, TEST_FIGURES, OTHER_FIGURES, COMPARISON, COMPARISON_NOTES, MEAN_RATES, FIT, FOLD, ANALYSIS, AGREEMENT,
        spikes("spikes.h5"), spikes("spikes.npz"), spikes("spikes.nwb"), INTRACELLULAR, OUTPUTS, of("report.html", REPORT))
        .forEach(results -> found.addAll(results.in(directory)));
    Path comparisons = directory.resolve("comparisons");
    namesIn(comparisons).filter(name -> name.matches("[0-9a-f]{16}.*")).map(comparisons::resolve).forEach(found::add);
    Path perturbations = directory.resolve("perturbations");
    namesIn(perturbations).filter(name -> name.endsWith("-scan.txt")).map(perturbations::resolve).forEach(found::add);
    namesIn(perturbations).filter(name -> name.matches(".+(\\.h5|-verdicts\\.csv)"))
        .map(name -> name.replaceFirst("(\\.h5|-verdicts\\.csv)$", "")).distinct().forEach(name -> {
          List<Path> files = perturbation(name).in(perturbations);
          found.addAll(files);
          if (!files.isEmpty() && Files.isDirectory(perturbations.resolve(name))) {
            found.add(perturbations.resolve(name));
          }
        });
    stemsOfHdf5(directory.resolve(SCANS)).forEach(name -> found.addAll(scan(name).in(directory.resolve(SCANS))));
    stemsOfHdf5(directory.resolve(SCREENS)).forEach(name -> found.addAll(screen(name).in(directory.resolve(SCREENS))));
    return List.copyOf(found);
  }

  private static Stream<String> stemsOfHdf5(Path folder) {
    return namesIn(folder).filter(name -> name.endsWith(".h5")).map(name -> name.replaceFirst("\\.h5$", ""));
  }

  private static Stream<String> namesIn(Path folder) {
    return Files.isDirectory(folder) ? Directories.names(folder).stream() : Stream.empty();
  }

  /** Results that consist of one file. */
  public static ResultFiles of(String name, FileKind kind) {
    return NONE.file(name, kind);
  }

  /** The same results with one more file. */
  public ResultFiles file(String name, FileKind kind) {
    return new ResultFiles(with(files, List.of(new Named(name, kind))), figures, tablesOfFigures);
  }

  /**
   * Deletes what an earlier call has left of these results in a folder, with the figures in all formats. Files of another kind stay.
   *
   * @param kept the files of the new result
   */
  public void removeFrom(Path folder, Collection<Path> kept) {
    in(folder).stream().filter(file -> !kept.contains(file)).forEach(Directories::remove);
  }

  /** The files of these results that a folder has, with the figures in all formats. Files of another kind are left out. */
  public List<Path> in(Path folder) {
    List<Path> found = new ArrayList<>();
    forEachIn(folder, List.of(FigureKind.values()), (file, kind) -> {
      if (kind.isAt(file)) {
        found.add(file);
      }
    });
    return found;
  }

  /** Visits the files that exist with these names. Without any format, figures and their tables are left out. */
  void forEachIn(Path folder, List<FigureKind> formats, BiConsumer<Path, FileKind> visitor) {
    List<Named> all = new ArrayList<>(formats.isEmpty() ? files : with(files, tablesOfFigures));
    for (FigureKind format : formats) {
      for (String figure : figures) {
        all.add(new Named(figure + "." + format.extension(), format));
        all.add(new Named(figure + "-page" + NUMBER + "." + format.extension(), format));
      }
    }
    List<String> existing = Files.isDirectory(folder) ? Directories.names(folder) : List.of();
    for (Named file : all) {
      Stream<String> names = file.name.contains(NUMBER)
          ? existing.stream().filter(Pattern.compile(Pattern.quote(file.name).replace(NUMBER, "\\E[0-9]+\\Q")).asMatchPredicate())
          : Stream.of(file.name);
      names.map(folder::resolve).filter(Files::exists).forEach(path -> visitor.accept(path, file.kind));
    }
  }

  private ResultFiles figures(String... names) {
    return new ResultFiles(files, with(figures, List.of(names)), tablesOfFigures);
  }

  private ResultFiles tableOfFigure(String name, String columns) {
    return new ResultFiles(files, figures, with(tablesOfFigures, List.of(new Named(name + ".csv", table(columns)))));
  }

  private ResultFiles figureWithTable(String name, String columns) {
    return figures(name).tableOfFigure(name, columns);
  }

  private static <T> List<T> with(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
