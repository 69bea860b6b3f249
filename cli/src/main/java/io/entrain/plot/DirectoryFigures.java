package io.entrain.plot;

import io.entrain.Figures;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.metrics.TestResults;
import io.entrain.metrics.TestResultsFile;
import io.entrain.output.ResultFiles;
import io.entrain.provenance.StoredResult;
import io.entrain.provenance.StoredResults;
import io.entrain.resources.ResourceFile;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LoopSummary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Draws all results in a data directory. */
public final class DirectoryFigures implements Figures {
  private static final int WARM_UP_PANELS = 16;
  private static final int WARM_UP_POINTS = 120;

  @Override
  public List<Path> draw(Path directory, String format, int @Nullable [] neurons) {
    return draw(directory, directory.resolve(TestResultsFile.NAME), Format.parse(format), neurons);
  }

  /** Draws the learning curve, and the figures of a test that has just ended. */
  public static List<Path> drawTestAndCurve(TestResults results, Path directory, Format format) {
    return drawTestAndCurve(results, directory, format, _ -> true);
  }

  private static List<Path> drawTestAndCurve(TestResults results, Path directory, Format format, Predicate<String> chosen) {
    List<Path> files = new ArrayList<>(LearningCurveFigure.write(LearningCurveFile.read(directory), results, directory, format));
    files.addAll(TestFigures.write(results, directory, format, null, chosen));
    return files;
  }

  /** Draws a figure and discards it. The first one of a process takes long, because fonts and libraries are loaded. */
  public static void warmUp(Format format) {
    double[] x = IntStream.range(0, WARM_UP_POINTS).asDoubleStream().toArray();
    List<PanelGrid.Panel> panels = IntStream.range(0, WARM_UP_PANELS)
        .mapToObj(
            panel -> new PanelGrid.Panel(
                "panel " + panel, null,
                new CurvePlot().band("band", x, new double[x.length], x, Theme.PALE_BLUE).line("line", x, x, Theme.LINE, Theme.BLUE)
                    .finish(NiceScale.counting(0, x.length, 4), 4)))
        .toList();
    new Figure("", "", 400, 400, List.of(new PanelGrid(panels, 4, WARM_UP_PANELS / 4, new Legend(List.of()), "x", "y"))).encode(format);
  }

  /** Draws those figures of a fit that need not wait for the comparison with the recording. */
  public static void drawBeforeComparison(TestResults results, Path directory, Format format) {
    drawTestAndCurve(results, directory, format, name -> !name.equals(TestFigures.PSTH));
  }

  /** Draws the other figures of the test of a fit, which show the held-out trials. Returns that of typical neurons. */
  public static Path drawAfterComparison(TestResults results, Path directory, Format format) {
    Path typical = TypicalNeuronsFigure.write(results, directory, format);
    TestFigures.write(results, directory, format, null, TestFigures.PSTH::equals);
    return typical;
  }

  /** The state of a file with test results; empty if it is a copy under another name or outside of a data directory. */
  public static Optional<StoredResult> lastTest(Path directory, Path results) {
    boolean own = results.endsWith(TestResultsFile.NAME) && Files.exists(directory.resolve(ConfigLoader.FILE_NAME));
    return own ? StoredResults.in(directory).test() : Optional.empty();
  }

  /**
   * As {@link #draw(Path, String, int[])}, with the test results of any file.
   *
   * @param results file with test results; need not exist, and is left out if it is stale
   */
  public static List<Path> draw(Path directory, Path results, Format format, int @Nullable [] neurons) {
    FigureFiles.check(format).reading(List.of(results)).require(directory, ResultFiles.TEST_FIGURES, ResultFiles.OTHER_FIGURES);
    List<Path> files = new ArrayList<>();
    boolean stale = lastTest(directory, results).filter(test -> test.state() == StoredResult.State.STALE).isPresent();
    TestResults tested = Files.exists(results) && !stale ? TestResultsFile.read(results) : null;
    if (tested != null) {
      files.addAll(TestFigures.write(tested, directory, format, neurons));
      if (tested.recordedRates() && neurons == null) {
        files.add(TypicalNeuronsFigure.write(tested, directory, format));
      }
    }
    List<LoopSummary> curve = LearningCurveFile.read(directory);
    if (!curve.isEmpty()) {
      files.addAll(
          tested == null
              ? LearningCurveFigure.write(curve, directory, format)
              : LearningCurveFigure.write(curve, tested, directory, format));
    }
    List<ResourceFile.Row> resources = ResourceFile.read(directory);
    if (!resources.isEmpty()) {
      files.addAll(ResourcesFigure.write(resources, directory, format));
    }
    return files;
  }
}
