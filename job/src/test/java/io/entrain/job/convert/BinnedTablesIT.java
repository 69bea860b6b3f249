package io.entrain.job.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.SyntheticSessions;
import io.entrain.job.convert.KnownBins.Bin;
import io.entrain.recordings.ConvertedRecording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import us.hebi.matlab.mat.format.Mat5;
import us.hebi.matlab.mat.types.Matrix;

/** Where a table does not say what its rows and values are, a message names the option that does. */
class BinnedTablesIT {
  private static final KnownBins TRUTH = new KnownBins(1);

  private final Path folder;
  private final SyntheticSessions data;
  private final ConvertOptions options = KnownBins.options();

  BinnedTablesIT(@TempDir Path folder) {
    this.folder = folder;
    data = new SyntheticSessions(folder);
  }

  private static String key(Bin bin) {
    return bin.trial() + "," + KnownBins.side(bin.trial()) + "," + bin.unit() + "," + bin.bin() * KnownBins.BIN_S;
  }

  private Path longTable(String values, Predicate<Bin> chosen) {
    List<String> rows = KnownBins.all().stream().filter(chosen).map(bin -> key(bin) + "," + TRUTH.count(bin)).toList();
    return data.table("bins", "trial,side,neuron,time," + values, rows);
  }

  /** Spikes at the beginnings of their bins, with a measure of each. */
  private Path spikes(String header, Function<Bin, String> row) {
    SplittableRandom random = new SplittableRandom(1);
    return data.table(
        "spikes", header, KnownBins.all().stream().flatMap(bin -> Collections.nCopies(TRUTH.count(bin), row.apply(bin)).stream())
            .map(spike -> spike + "," + random.nextDouble(50, 90)).toList());
  }

  private ConversionResult convert(Path source) {
    return Entrain.convert(source, folder.resolve("converted.h5"), options);
  }

  @Test
  void shouldReadCountsUnaskedWithOrWithoutTheirZeros() {
    TRUTH.assertRates(convert(longTable("n_spikes", _ -> true)), "all rows");
    TRUTH.assertRates(convert(longTable("count", bin -> TRUTH.count(bin) > 0)), "without zeros");
  }

  @ParameterizedTest
  @ValueSource(strings = {"amplitude", "xyz"})
  void shouldKeepSpikesWithRoundedTimesAndAMeasure(String measure) {
    TRUTH.assertRates(convert(spikes("trial,side,neuron,time," + measure, BinnedTablesIT::key)), measure);
  }

  @Test
  void shouldAskAboutSpikesWithAMeasureThatIsCalledLikeActivity() {
    Path file = spikes("trial,side,neuron,time,rate", BinnedTablesIT::key);

    assertThatThrownBy(() -> convert(file)).hasMessageContaining("--dataset time gives 8 units, 30 trials");
    options.dataset("time");
    TRUTH.assertRates(convert(file), "rate");
  }

  @Test
  void shouldAskWhatTheValuesOfAColumnWithAnUnknownNameAre() {
    assertThatThrownBy(() -> convert(longTable("y", _ -> true)))
        .hasMessageContainingAll(
            "--values counts gives 8 units, 30 trials, 1 s, 25 Hz", "--values rates gives 8 units, 30 trials, 1 s, 1.25");
  }

  @Test
  void shouldAskWhetherEmptyCellsAreZerosIfTheTableHasNone() {
    List<String> rows = KnownBins.all().stream().map(bin -> key(bin) + "," + (TRUTH.count(bin) == 0 ? "" : TRUTH.count(bin))).toList();
    Path file = data.table("bins", "trial,side,neuron,time,count", rows);

    assertThatThrownBy(() -> convert(file)).hasMessageContaining("--keep-silence gives 8 units, 30 trials, 1 s, 25 Hz");
    options.keepSilence();
    TRUTH.assertRates(convert(file), "empty cells");
  }

  @Test
  void shouldKeepSpikesWhoseTimesAreNumbersOfFrames() {
    Path file = spikes(
        "trial,side,neuron,frame,amplitude", bin -> bin.trial() + "," + KnownBins.side(bin.trial()) + "," + bin.unit() + "," + bin.bin());
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("frame only numbers its time");
    options.samplingRate(1 / KnownBins.BIN_S);
    TRUTH.assertRates(convert(file), "frames");
  }

  @Test
  void shouldNotIgnoreAnOptionOfBinnedActivity() {
    Path file = spikes("trial,side,neuron,time,amplitude", BinnedTablesIT::key);
    options.values("counts");
    assertThatThrownBy(() -> convert(file)).hasMessageContainingAll("applies to binned activity", "leave the option out");
  }

  @Test
  void shouldScaleTheDeconvolvedTracesOfALongTable() {
    List<String> rows = KnownBins.all().stream().filter(bin -> TRUTH.count(bin) > 0).map(bin -> key(bin) + "," + 0.37 * TRUTH.count(bin))
        .toList();
    Path file = data.table("traces", "trial,side,unit_id,time,S", rows);
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("do not say how often a cell fires");
    options.meanRate(1.5);
    assertThat(Arrays.stream(convert(file).neurons().numbers("rate"))).hasSize(KnownBins.UNITS).allMatch(hz -> Math.abs(hz - 1.5) < 0.01);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotTakeTheEndOfAShortTrialForSilence(boolean omitsZeros) {
    Path file = longTable("count", bin -> (bin.trial() > 9 || bin.bin() < 10) && (!omitsZeros || TRUTH.count(bin) > 0));
    if (omitsZeros) {
      assertThatThrownBy(() -> convert(file)).hasMessageContaining("in 10 trials, no unit has a row");
      options.dropSilence();
    }
    ConversionResult result = convert(file);
    double lastBinHz = IntStream.range(5, 15).map(i -> TRUTH.counts[2 * i][19][5]).average().orElseThrow() / KnownBins.BIN_S;
    assertThat((double) ConvertedRecording.rates(result.file()).getFirst()[19 * KnownBins.UNITS + 5]).isCloseTo(lastBinHz, within(1e-3));
  }

  @Test
  void shouldNameARepeatedRowAndATypingError() throws IOException {
    Path repeated = Files.writeString(longTable("count", _ -> true), "2,0,3,0.5,1\n", StandardOpenOption.APPEND);
    assertThatThrownBy(() -> convert(repeated)).hasMessageContaining("neuron '3' has several rows for time 0.5 of trial '2'");
    Path typed = Files.writeString(longTable("count", _ -> true), "2,0,3,1.0,1x\n", StandardOpenOption.APPEND);
    assertThatThrownBy(() -> convert(typed)).hasMessageContaining("line 4802 contains '1x'");
    Path condition = Files.writeString(longTable("count", _ -> true), "2,O,3,1.0,1\n", StandardOpenOption.APPEND);
    assertThatThrownBy(() -> convert(condition)).hasMessageContaining("is both '0' and 'O' for trial '2'");
  }

  @Test
  void shouldAskWhetherTheNeuronsOfTwoAnimalsAreTheSame() {
    List<String> rows = KnownBins.all().stream().map(bin -> key(bin) + "," + TRUTH.count(bin) + "," + bin.trial() / 16).toList();
    Path file = data.table("bins", "trial,side,neuron,time,count,mouse", rows);
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("the same neuron occurs with several values of mouse");
    options.sessionId("mouse");
    assertThat(convert(file).neurons().rows()).isEqualTo(2 * KnownBins.UNITS);
  }

  @Test
  void shouldAskWhichColumnsOfAWideTableAreUnits() {
    List<String> rows = KnownBins.all().stream().filter(bin -> bin.unit() == 0).map(
        bin -> KnownBins.startS(bin.trial()) + bin.bin() * KnownBins.BIN_S + "," + (bin.trial() + 1) + "," + bin.bin() % 3
            + Arrays.stream(TRUTH.counts[bin.trial()][bin.bin()]).mapToObj(count -> "," + count).collect(Collectors.joining()))
        .toList();
    Path file = data.table("wide", "time,run,other,n1,n2,n3,n4,n5,n6,n7,n8", rows);
    options.trials(KnownBins.trials(data));
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("--dataset \"n*\" gives 8 units, 30 trials, 1 s, 25 Hz");
    options.dataset("m*");
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("has no columns 'm*'");
    options.dataset("n*");
    TRUTH.assertRates(convert(file), "chosen columns");
  }

  @Test
  void shouldNotTakeTheHeaderOfASeriesForSpikes() {
    Path file = data.table("series", ",0", IntStream.range(0, 100).mapToObj(i -> Math.sqrt(i) + "," + i % 3).toList());
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("one must be the time, called spike_time or time in the header");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "NA", "-1"})
  void shouldAcceptSpikesBetweenTrials(String noTrial) throws IOException {
    Path file = spikes(
        "trial,unit,time,amplitude",
        bin -> bin.trial() + "," + bin.unit() + ","
            + (KnownBins.startS(bin.trial()) + (bin.bin() + 0.1 * bin.unit() + 0.1) * KnownBins.BIN_S));
    Files.writeString(file, noTrial + ",1,0.5,70\n" + noTrial + ",2,61,70\n", StandardOpenOption.APPEND);
    options.trials(KnownBins.trials(data));
    TRUTH.assertRates(convert(file), noTrial);
  }

  @Test
  void shouldReadTheSpikesOfOneNeuronIfTheUserSaysSo() {
    Path file = data.table(
        "one", "trial,side,time", IntStream.range(0, 300).mapToObj(i -> i / 10 + "," + i / 10 % 2 + "," + Math.sqrt(i) % 1).toList());
    assertThatThrownBy(() -> convert(file)).hasMessageContainingAll("if each line is a spike", "none gives 1 unit");
    options.unitId("none");
    assertThat(convert(file).neurons().numbers("rate")).containsExactly(10);
  }

  @Test
  void shouldReadALongTableOfArrays() {
    Path file = folder.resolve("long.h5");
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(""));
    Map.<String, ToDoubleFunction<Bin>>of(
        "trial", Bin::trial, "side", bin -> KnownBins.side(bin.trial()), "unit", Bin::unit, "time", bin -> bin.bin() * KnownBins.BIN_S,
        "count", TRUTH::count).forEach((name, value) -> writer.doubles(name, KnownBins.all().stream().mapToDouble(value).toArray()));
    writer.write(file);
    TRUTH.assertRates(convert(file), "arrays");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReadACellWithAnArrayForEachCondition(boolean unitsFirst) throws IOException {
    int trials = KnownBins.TRIALS / 2;
    int[] shape = unitsFirst ? new int[] {KnownBins.UNITS, KnownBins.BINS, trials} : new int[] {trials, KnownBins.BINS, KnownBins.UNITS};
    List<Matrix> arrays = List.of(Mat5.newMatrix(shape), Mat5.newMatrix(shape));
    for (Bin bin : KnownBins.all()) {
      int[] index = unitsFirst ? new int[] {bin.unit(), bin.bin(), bin.trial() / 2} : new int[] {bin.trial() / 2, bin.bin(), bin.unit()};
      arrays.get(KnownBins.side(bin.trial())).setDouble(index, TRUTH.count(bin));
    }
    Path file = folder.resolve("conditions.mat");
    Mat5.writeToFile(Mat5.newMatFile().addArray("data", Mat5.newCell(1, 2).set(0, arrays.get(0)).set(1, arrays.get(1))), file.toFile());
    options.by("condition").sourceBin(KnownBins.BIN_S);
    String axes = unitsFirst ? "unit,time,trial" : "trial,time,unit";
    assertThatThrownBy(() -> convert(file)).hasMessageContaining(axes + " --values counts gives 8 units, 30 trials");
    options.axes(axes).values("counts");
    TRUTH.assertRates(convert(file), "cell");
  }
}
