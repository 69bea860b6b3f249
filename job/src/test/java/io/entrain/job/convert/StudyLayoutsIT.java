package io.entrain.job.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.within;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.config.ConfigException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.convert.KnownBins.Bin;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.conversion.Readings;
import io.entrain.recordings.session.reading.Question;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** In whichever layout a study is saved, it gives the true rates, or one refusal that lists a reading which gives them. */
class StudyLayoutsIT {
  private static final int QUICK_LAYOUTS = 8;
  private static final List<KnownStudy> STUDIES = List.of(new KnownStudy(0), new KnownStudy(0.002));
  private static final List<String> ORDERS =
      List.of("trial,time,unit", "trial,unit,time", "time,trial,unit", "time,unit,trial", "unit,trial,time", "unit,time,trial");

  /** What a file of arrays may have besides its activity. */
  enum Description {
    TRIALS, UNITS, TIMES, NAME
  }

  static LongStream seeds() {
    return LongStream.range(0, QUICK_LAYOUTS);
  }

  static LongStream furtherSeeds() {
    return LongStream.range(QUICK_LAYOUTS, Long.getLong("entrain.layouts", 48));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("furtherSeeds")
  void shouldDoSoInFurtherLayouts(long seed, @TempDir Path ofSpikes, @TempDir Path ofBins) {
    shouldGiveTheTrueRatesOrAReadingThatDoes(seed, ofSpikes);
    shouldGiveTheTrueRatesOfATableOfBinsOrAReadingThatDoes(seed, ofBins);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldGiveTheTrueRatesOrAReadingThatDoes(long seed, @TempDir Path folder) {
    KnownStudy study = STUDIES.get((int) (seed % 2));
    StudyLayout layout = new StudyLayout(seed, study, folder);
    assertTruthOrReading(
        layout, layout.write(),
        () -> ConvertOptions.defaults().by(layout.sideColumn).window(0, KnownStudy.TRIAL_S).bin(KnownStudy.TRIAL_S).smooth("none"),
        KnownStudy.SESSIONS * KnownStudy.UNITS + " units",
        result -> assertThat(counts(result)).as("%s", layout).containsExactlyInAnyOrderElementsOf(study.counts()));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldGiveTheTrueRatesOfATableOfBinsOrAReadingThatDoes(long seed, @TempDir Path folder) {
    KnownBins truth = new KnownBins(seed);
    BinsLayout layout = new BinsLayout((int) seed, truth, folder);
    Path source = layout.write();
    assertTruthOrReading(
        layout, options -> Entrain.convert(source, folder.resolve("converted.h5"), options), layout::options, KnownBins.UNITS + " units",
        result -> truth.assertRates(result, layout));
  }

  static Stream<Arguments> arrays() {
    List<Description> all = List.of(Description.values());
    List<Set<Description>> subsets = IntStream.range(0, 1 << all.size())
        .mapToObj(bits -> all.stream().filter(each -> (bits >> all.indexOf(each) & 1) == 1).collect(Collectors.toSet())).toList();
    return ORDERS.stream().flatMap(order -> subsets.stream().map(subset -> Arguments.of(order, subset)));
  }

  @ParameterizedTest
  @MethodSource("arrays")
  void shouldGiveTheTrueRatesOfAnArrayOrAReadingThatDoes(String order, Set<Description> described, @TempDir Path folder) {
    KnownBins truth = new KnownBins(order.hashCode());
    Map<String, Integer> sizes = Map.of("trial", KnownBins.TRIALS, "time", KnownBins.BINS, "unit", KnownBins.UNITS);
    int[] values = new int[KnownBins.all().size()];
    double[] meanHz = new double[KnownBins.BINS * KnownBins.UNITS];
    for (Bin each : KnownBins.all()) {
      Map<String, Integer> index = Map.of("trial", each.trial(), "time", each.bin(), "unit", each.unit());
      int at = 0;
      for (String axis : order.split(",", -1)) {
        at = at * sizes.get(axis) + index.get(axis);
      }
      values[at] = truth.count(each);
      meanHz[each.bin() * KnownBins.UNITS + each.unit()] += truth.count(each) / KnownBins.BIN_S / KnownBins.TRIALS;
    }
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(""))
        .ints(described.contains(Description.NAME) ? "counts" : "x", values, Stream.of(order.split(",")).mapToLong(sizes::get).toArray());
    described.forEach(description -> {
      switch (description) {
        case TRIALS -> writer.ints("trial_side", new int[KnownBins.TRIALS]);
        case UNITS -> writer.ints("unit_depth", new int[KnownBins.UNITS]);
        case TIMES -> writer.doubles("time", IntStream.range(0, KnownBins.BINS).mapToDouble(bin -> bin * KnownBins.BIN_S).toArray());
        case NAME -> {}
      }
    });
    Path source = folder.resolve("bins.h5");
    writer.write(source);

    boolean asked = assertTruthOrReading(
        order, options -> Entrain.convert(source, folder.resolve("converted.h5"), options),
        () -> ConvertOptions.defaults().bin(KnownBins.BIN_S).smooth("none"), Question.sizes(KnownBins.UNITS, KnownBins.TRIALS), result -> {
          float[] ratesHz = ConvertedRecording.rates(result.file()).getFirst();
          assertThat(IntStream.range(0, ratesHz.length).mapToDouble(i -> ratesHz[i]).toArray()).containsExactly(meanHz, within(0.01));
        });

    boolean statesAll = described.containsAll(Set.of(Description.NAME, Description.TIMES)) && described.size() > 2;
    assertThat(asked).isEqualTo(!statesAll);
  }

  /**
   * Chooses as a user would who knows the numbers of units and trials. Returns whether the conversion has asked.
   *
   * @param sizes the beginning of the outcome of the true reading
   * @param isTrue asserts that a result has the true rates
   */
  private static boolean assertTruthOrReading(
      Object layout, Function<ConvertOptions, ConversionResult> conversion, Supplier<ConvertOptions> options, String sizes,
      Consumer<ConversionResult> isTrue) {
    try {
      isTrue.accept(conversion.apply(options.get()));
      return false;
    } catch (ConfigException refusal) {
      assertThat(Readings.in(refusal).map(Readings::possible).orElse(List.of())).as("%s: %s", layout, refusal.getMessage())
          .filteredOn(reading -> reading.outcome().startsWith(sizes))
          .anySatisfy(reading -> isTrue.accept(conversion.apply(with(reading, options.get()))));
      return true;
    }
  }

  private static ConvertOptions with(Readings.Reading reading, ConvertOptions options) {
    reading.options().forEach((flag, value) -> {
      switch (flag) {
        case "--axes" -> options.axes(value);
        case "--values" -> options.values(value);
        case "--dataset" -> options.dataset(value);
        case "--source-bin" -> options.sourceBin(KnownBins.BIN_S);
        case "--unit-id" -> options.unitId(value.split(","));
        case "--trial-id" -> options.trialId(value.split(","));
        case "--session-id" -> options.sessionId(value.split(","));
        case "--keep-silence" -> options.keepSilence();
        case "--drop-silence" -> options.dropSilence();
        default -> fail("the true reading does not need " + flag);
      }
    });
    return options;
  }

  private static List<List<Long>> counts(ConversionResult result) {
    List<float[]> ratesHz = ConvertedRecording.rates(result.file());
    double secondsPerSide = KnownStudy.TRIAL_S * KnownStudy.TRIALS / 2;
    return IntStream.range(0, result.neurons().rows())
        .mapToObj(unit -> ratesHz.stream().map(side -> Math.round(side[unit] * secondsPerSide)).toList()).toList();
  }
}
