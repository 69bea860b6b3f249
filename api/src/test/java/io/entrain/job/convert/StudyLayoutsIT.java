package io.entrain.job.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.recording.ConvertedRecording;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In whichever layout a study is saved, it gives the true rates, or a refusal whose remedy leads to them. */
class StudyLayoutsIT {
  private static final List<KnownStudy> STUDIES = List.of(new KnownStudy(0), new KnownStudy(0.002));
  private static final Pattern READING = Pattern.compile("(unit|trial|session).?[iI]d\\W+([\\w,]+) gives (\\d+) units, (\\d+) trial");
  private static final int MAX_REFUSALS = 3;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("entrain.layouts", 48));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldGiveTheTrueRatesOrARemedyThatDoes(long seed, @TempDir Path folder) {
    KnownStudy study = STUDIES.get((int) (seed % 2));
    StudyLayout layout = new StudyLayout(seed, study, folder);
    Function<ConvertOptions, ConversionResult> conversion = layout.write();
    ConvertOptions options =
        ConvertOptions.defaults().by(layout.sideColumn).window(0, KnownStudy.TRIAL_S).bin(KnownStudy.TRIAL_S).smooth("none");
    for (int refusals = 0;; refusals++) {
      try {
        assertThat(counts(conversion.apply(options))).as("%s", layout).containsExactlyInAnyOrderElementsOf(study.counts());
        return;
      } catch (ConfigException e) {
        assertThat(refusals < MAX_REFUSALS && follow(e.getMessage(), layout, options)).as("%s: %s", layout, e.getMessage()).isTrue();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldGiveTheTrueRatesOfBinnedActivityOrARemedyThatDoes(long seed, @TempDir Path folder) {
    KnownBins truth = new KnownBins(seed);
    BinsLayout layout = new BinsLayout((int) seed, truth, folder);
    Path source = layout.write();
    ConvertOptions options = layout.options();
    for (int refusals = 0;; refusals++) {
      try {
        truth.assertRates(Entrain.convert(source, folder.resolve("converted.h5"), options), layout);
        return;
      } catch (ConfigException | DataFileException e) {
        assertThat(refusals <= MAX_REFUSALS && layout.follow(e.getMessage(), options)).as("%s: %s", layout, e.getMessage()).isTrue();
      }
    }
  }

  /** Chooses as a user would who knows the numbers of units and trials, and the column of the sessions. */
  private static boolean follow(String refusal, StudyLayout layout, ConvertOptions options) {
    for (MatchResult reading : READING.matcher(refusal).results().toList()) {
      int sessions = refusal.contains("spikes.csv") ? KnownStudy.SESSIONS : 1;
      String[] columns = reading.group(2).split(",");
      if (reading.group(1).equals("session") && reading.group(2).equals(layout.sessionColumn)) {
        options.sessionId(columns);
        return true;
      } else if (reading.group(1).equals("unit") && Integer.parseInt(reading.group(3)) == sessions * KnownStudy.UNITS
          && Integer.parseInt(reading.group(4)) >= sessions * KnownStudy.TRIALS) {
        options.unitId(columns);
        return true;
      }
    }
    return false;
  }

  private static List<List<Long>> counts(ConversionResult result) {
    List<float[]> ratesHz = ConvertedRecording.rates(result.file());
    double secondsPerSide = KnownStudy.TRIAL_S * KnownStudy.TRIALS / 2;
    return IntStream.range(0, result.neurons().rows())
        .mapToObj(unit -> ratesHz.stream().map(side -> Math.round(side[unit] * secondsPerSide)).toList()).toList();
  }
}
