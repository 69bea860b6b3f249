package io.entrain.job.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.attributes.CalciumImaging;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.SyntheticSessions;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of calcium imaging give their frame rate and kind of values, and results say that rates are assumed. */
class CalciumImagingTest {
  private static final int FRAMES = 1200;

  private final Path folder;
  private final ConvertOptions options;

  CalciumImagingTest(@TempDir Path folder) {
    this.folder = folder;
    options = ConvertOptions.defaults().meanRate(4).bin(0.1).folds(2)
        .trials(new SyntheticSessions(folder).table("trials", "start_time,stop_time,side", SyntheticSessions.trials(39, "left")));
  }

  /** At 30 frames per second, three cells are active only during the trials, which take half of the time. Returns [frame][cell]. */
  private static double[][] traces(int frames, double baseline) {
    SplittableRandom random = new SplittableRandom(frames);
    return IntStream.range(0, frames).mapToObj(frame -> random.doubles(3).map(x -> baseline + (frame % 30 < 15 ? x : 0)).toArray())
        .toArray(double[][]::new);
  }

  private Path nwb(int frames, Map<String, Double> baselines) {
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(""));
    baselines.forEach((name, baseline) -> {
      String group = "processing/ophys/Fluorescence/" + name;
      writer.array(group + "/data", traces(frames, baseline)).unit(group + "/data", "a.u.").ints(group + "/rois", new int[] {0, 1, 2})
          .doubles(group + "/starting_time", new double[1]).attribute(group + "/starting_time", "rate", 30.0);
    });
    Path file = folder.resolve(frames + ".nwb");
    writer.write(file);
    return file;
  }

  private ConversionResult convert(Path... sources) {
    return Entrain.convert(List.of(sources), folder.resolve("converted.h5"), options);
  }

  private static void assertImaged(ConversionResult result, int cells) {
    assertThat(Arrays.stream(result.neurons().numbers("rate"))).hasSize(cells).allMatch(hz -> Math.abs(hz - 8) < 0.1);
    assertThat(CalciumImaging.describe(result.neurons()).orElseThrow()).contains(cells + " cells", "assumed mean rate of 4 Hz");
  }

  @Test
  void shouldFindTheDeconvolvedSeriesOfPlanesThatDifferByOneFrame() {
    Map<String, Double> series = Map.of("Raw", 100.0, "Deconvolved", 0.0);
    options.simultaneous();
    assertImaged(convert(nwb(FRAMES, series), nwb(FRAMES + 1, series)), 6);
  }

  @ParameterizedTest
  @ValueSource(doubles = {100, -0.1})
  void shouldRefuseFluorescenceEvenIfItIsCalledDeconvolved(double baseline) {
    Path file = nwb(FRAMES, Map.of("RoiResponseSeries", baseline));
    assertThatThrownBy(() -> convert(file)).hasMessageContainingAll("is the fluorescence", "deconvolve it first");
    options.values("deconvolved");
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("deconvolve it first");
  }

  @Test
  void shouldReadTheFrameRateOfSuite2pAndRefuseARoundedOne() {
    Path file = folder.resolve("Fall.h5");
    double[][] frames = traces(FRAMES, 0);
    double[][] cells = IntStream.range(0, 3).mapToObj(i -> Stream.of(frames).mapToDouble(row -> row[i]).toArray()).toArray(double[][]::new);
    new Hdf5Writer(FileHeader.current("")).array("spks", cells).array("F", cells).doubles("ops/fs", new double[] {30}).write(file);
    assertImaged(convert(file), 3);
    options.sourceBin(0.033);
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("would move the last one by 0.4 s");
  }

  /** Events that are filtered with a time constant, s, under a name that says nothing. */
  private Path filtered(double tauS, double baseline, double noise) {
    SplittableRandom random = new SplittableRandom(1);
    double[][] frames = new double[FRAMES][5];
    double[] calcium = new double[5];
    for (double[] frame : frames) {
      Arrays.setAll(calcium, cell -> calcium[cell] * Math.exp(-1 / (30 * tauS)) + (random.nextInt(30) == 0 ? random.nextDouble(9, 30) : 0));
      Arrays.setAll(frame, cell -> baseline + calcium[cell] + noise * random.nextGaussian());
    }
    Path file = folder.resolve("traces-" + tauS + "-" + baseline + ".h5");
    new Hdf5Writer(FileHeader.current("")).array("C", frames).write(file);
    return file;
  }

  @Test
  void shouldAskAboutTracesOfAnyShapeAndRefuseABaselineUnlessItIsCalledRates() {
    Path target = folder.resolve("converted.h5");
    ConvertOptions frames = ConvertOptions.defaults().samplingRate(30).bin(0.1).axes("time,unit");

    for (Path file : List.of(filtered(0.8, 0, 0), filtered(0.8, 40, 2), filtered(0.05, 0, 0))) {
      assertThatThrownBy(() -> Entrain.convert(file, target, frames)).hasMessageContaining("say which with --values");
    }
    assertThat(Entrain.convert(filtered(0.8, 40, 2), target, frames.values("rates")).neurons().rows()).isEqualTo(5);
    assertThatThrownBy(() -> Entrain.convert(filtered(0.8, 40, 2), target, frames.values("deconvolved").meanRate(2)))
        .hasMessageContaining("like raw fluorescence");
  }

  @Test
  void shouldNotIgnoreAMeanRate() {
    Path file = folder.resolve("traces.h5");
    new Hdf5Writer(FileHeader.current("")).array("activity", traces(FRAMES, 0)).write(file);
    options.samplingRate(30);
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("--values deconvolved gives 3 units");
    options.values("deconvolved");
    assertImaged(convert(file), 3);
    options.values("counts");
    assertThat(convert(file).warnings()).anyMatch(warning -> warning.message().contains("has no effect: only deconvolved"));
  }
}
