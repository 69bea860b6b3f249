package io.entrain.cli.plot;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.result.Axis;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.table.TrialTables;
import io.entrain.training.metrics.GroupWeights;
import io.entrain.training.metrics.NetworkOverview;
import io.entrain.training.metrics.PopulationRates;
import io.entrain.training.metrics.SyntheticResults;
import io.entrain.training.metrics.TestResults;
import java.awt.Graphics2D;
import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.jfree.chart.plot.XYPlot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Figures of a network with recorded trials: two conditions, aligned to a tone, with many areas that have long names. */
@Tag("slow")
final class NetworkFiguresIT {
  private static final int AREAS = 40;
  private static final String LONG = "anterior lateral motor cortex, layer ";

  @TempDir
  Path directory;

  private static TestResults results(int neurons, int areas) {
    TestResults tested = SyntheticResults.of(neurons, 3, 2);
    float[][][] rates = tested.tasks().stream().map(TestResults.Task::targetRatesHz).toArray(float[][][]::new);
    List<String> names = IntStream.range(0, areas).mapToObj(area -> LONG + area).toList();
    double[][] weights = new double[areas][areas];
    RecordedTrials trials =
        new RecordedTrials(
            List.of("side = left", "side = right"), "tone", -250, new SmoothingKernel(SmoothingKernel.Shape.GAUSS, 0.05),
            Map.of("tone", new double[] {250, 250}), new double[0]);
    NetworkOverview overview =
        new NetworkOverview(
            new int[] {1, 0}, Optional.of(trials), Optional.of(new PopulationRates(IntStream.range(0, neurons).toArray(), rates, rates)),
            Optional.of(new GroupWeights(names, weights, weights)));
    AttributeTable table =
        AttributeTable.ofRows(neurons).with("area", IntStream.range(0, neurons).mapToObj(i -> LONG + i % areas).toArray(String[]::new));
    return SyntheticResults.with(tested, table, overview);
  }

  private String text(String figure) throws IOException {
    try (PDDocument pdf = Loader.loadPDF(directory.resolve(figure + ".pdf").toFile())) {
      return new PDFTextStripper().getText(pdf);
    }
  }

  @Test
  void shouldStateTheConditionAndTheEventAtTimeZero() throws IOException {
    FigureFilesTest.write(results(2, 1), directory, Format.PDF, null);
    assertThat(text("test-psth-task2")).contains("side = right", "time from tone (s)");
    assertThat(text("test-population")).contains("model, side = left", "model, side = right");
  }

  @Test
  void shouldDrawTheChosenNeuronsAndListAllTestedOnes() throws IOException {
    FigureFilesTest.write(results(5, 1), directory, Format.PDF, null);
    assertThat(text("test-raster-task1")).contains("neuron 1", "neuron 2").doesNotContain("neuron 3");
    assertThat(directory.resolve("test-psth-task1.csv")).content().contains("\n5,").contains("model_smooth_hz");
  }

  @Test
  void shouldDrawManyAreasWithLongNames() {
    assertThat(FigureFilesTest.write(results(AREAS * 2, AREAS), directory, Format.PNG, null))
        .contains(directory.resolve("test-weights.png"), directory.resolve("test-fit.png"));
  }

  @ParameterizedTest
  @EnumSource(Format.class)
  void shouldDrawHeatMapsInAllFormats(Format format) {
    FigureFilesTest.write(results(5, 2), directory, format, null);
    assertThat(directory.resolve("test-population." + format.extension())).isNotEmptyFile();
  }

  @Test
  void shouldListTheRatesOfThePopulation() {
    TestResults results = results(2, 1);
    PopulationRates rates = results.overview().rates().orElseThrow();
    assertThat(TrialTables.population(results, rates).toString()).startsWith("task,neuron,time_ms,model_hz,predicted_hz\r\n1,1,10,");
  }

  @Test
  void shouldDrawMarksOnHeatMaps() {
    List<Series> series = List.of(Series.heatMap("", new double[][] {{0}}), Series.marks("", 0.5));
    XYPlot plot = Plots.of(new Panel("", Axis.of("", 0, 1), Axis.rows("", 1), series), 4);
    BufferedImage image = new BufferedImage(101, 101, BufferedImage.TYPE_INT_ARGB);
    Graphics2D canvas = image.createGraphics();
    plot.draw(canvas, new Rectangle(101, 101), null, null, null);
    canvas.dispose();
    assertThat(image.getRGB(50, 50)).isNotZero();
    assertThat(image.getRGB(20, 50)).isZero();
  }

  @Test
  void shouldGiveDarkerColoursToHigherValues() {
    assertThat(HeatMap.colour(0).getRed()).isEqualTo(255);
    assertThat(HeatMap.colour(2)).isEqualTo(HeatMap.colour(1));
    assertThat(IntStream.rangeClosed(0, 20).map(i -> -HeatMap.colour(i / 20.0).getGreen()).toArray()).isSorted();
  }
}
