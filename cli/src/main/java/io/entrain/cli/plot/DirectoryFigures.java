package io.entrain.cli.plot;

import io.entrain.Figures;
import io.entrain.cli.resources.ResourceFile;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.linalg.Vectors;
import io.entrain.result.Attachment;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.figure.HeldOutTrialFigure;
import io.entrain.result.figure.LearningCurveFigure;
import io.entrain.result.figure.TestFigures;
import io.entrain.result.provenance.StoredResult;
import io.entrain.result.provenance.StoredResults;
import io.entrain.result.table.PredictedTrialsFile;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LoopSummary;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Draws the results that a data directory has stored. */
public final class DirectoryFigures implements Figures {

  private static final int WARM_UP_PANELS = 16;
  private static final int WARM_UP_POINTS = 120;

  @Override
  public List<Path> draw(Path directory, String format, int @Nullable [] neurons) {
    return draw(directory, directory.resolve(TestResultsFile.NAME), Format.parse(format), neurons);
  }

  /**
   * As {@link #draw(Path, String, int[])}, with the test results of any file.
   *
   * @param results file with test results; need not exist, and is left out if it is stale
   */
  public static List<Path> draw(Path directory, Path results, Format format, int @Nullable [] neurons) {
    OutputCheck.PLAIN.drawing(format.kind()).reading(List.of(results))
        .require(directory, ResultFiles.TEST_FIGURES, ResultFiles.OTHER_FIGURES);
    boolean stale = lastTest(directory, results).filter(test -> test.state() == StoredResult.State.STALE).isPresent();
    TestResults tested = Files.exists(results) && !stale ? TestResultsFile.read(results) : null;
    List<Attachment> files = new ArrayList<>();
    if (tested != null) {
      TestFigures figures = new TestFigures(tested, neurons);
      files.addAll(figures.all(directory));
      if (tested.recordedRates() && neurons == null && !tested.scored().haveSignals()) {
        files.add(figures.typicalNeurons(directory));
      }
    }
    if (Files.exists(directory.resolve(ResultFiles.HELD_OUT_TRIALS)) && !PredictedTrialsFile.read(directory, 1).trials().isEmpty()) {
      StoredResults.in(directory).heldOutTrials().filter(trials -> trials.state() != StoredResult.State.STALE)
          .ifPresent(_ -> files.add(HeldOutTrialFigure.of(directory)));
    }
    files.addAll(learningCurve(directory, tested));
    List<ResourceFile.Row> resources = ResourceFile.read(directory);
    if (!resources.isEmpty()) {
      files.add(Attachment.figure(() -> ResourcesFigure.of(resources)));
    }
    return FigureFiles.write(files, directory, format);
  }

  /** The state of a file with test results; empty if it is a copy under another name or outside of a data directory. */
  public static Optional<StoredResult> lastTest(Path directory, Path results) {
    boolean own = results.endsWith(TestResultsFile.NAME) && Files.exists(directory.resolve(ConfigLoader.FILE_NAME));
    return own ? StoredResults.in(directory).test() : Optional.empty();
  }

  /** The learning curve, unless there is no loop yet. {@code tested}: names the conditions. */
  private static List<Attachment> learningCurve(Path directory, @Nullable TestResults tested) {
    List<LoopSummary> curve = LearningCurveFile.read(directory);
    List<String> names = Optional.ofNullable(tested).flatMap(test -> test.overview().recorded()).filter(_ -> !curve.isEmpty())
        .map(trials -> ExperimentDirectory.local(directory, ConfigLoader.inspect(directory)).files().ofTrainedTasks(trials.conditions()))
        .orElse(List.of());
    return curve.isEmpty() ? List.of() : List.of(Attachment.figure(() -> LearningCurveFigure.of(curve, names)));
  }

  /** Draws a figure and discards it. The first one of a process takes long, because fonts and libraries are loaded. */
  public static void warmUp(Format format) {
    double[] x = Vectors.of(WARM_UP_POINTS, point -> point);
    Panel panel = Panel.around("panel", Axis.around("x", x), "y", List.of(Series.line("line", Colours.BLUE, x, x).withErrors(x)));
    format.encode(Figure.of("", "", "", Grid.of(4, 90, List.of(), Collections.nCopies(WARM_UP_PANELS, panel))));
  }

  /** Draws the figures of a test that has just ended. */
  public static List<Path> drawTest(TestResults results, Path directory, Format format) {
    return FigureFiles.write(new TestFigures(results, null).all(directory), directory, format);
  }

  /** Draws the learning curve as well. */
  public static List<Path> drawTestAndCurve(TestResults results, Path directory, Format format) {
    List<Attachment> files = new ArrayList<>(learningCurve(directory, results));
    files.addAll(new TestFigures(results, null).all(directory));
    return FigureFiles.write(files, directory, format);
  }

  /** Draws the figure to which the result of a fit points. */
  public static Path drawTypicalNeurons(TestResults results, Path directory, Format format) {
    return FigureFiles.write(List.of(new TestFigures(results, null).typicalNeurons(directory)), directory, format).getFirst();
  }
}
