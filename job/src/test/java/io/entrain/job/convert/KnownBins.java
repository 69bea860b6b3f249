package io.entrain.job.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.job.SyntheticSessions;
import io.entrain.recordings.ConvertedRecording;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The spike counts of a session with two conditions. Its units differ in their rates, and in the times of their responses. */
final class KnownBins {
  static final int TRIALS = 30;
  static final int BINS = 20;
  static final int UNITS = 8;
  static final double BIN_S = 0.05;

  /** {@code [trial][bin][unit]}. */
  final int[][][] counts = new int[TRIALS][BINS][UNITS];

  record Bin(int trial, int bin, int unit) {}

  KnownBins(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    for (Bin each : all()) {
      double response = side(each.trial) == each.unit % 2 ? Math.max(0, 1 - Math.abs(each.bin - 2.0 * each.unit - 3) / 4) : 0;
      double mean = (3 + 5 * (3 * each.unit % UNITS)) * (1 + 2 * response) * BIN_S;
      for (double sum = random.nextExponential(); sum < mean; sum += random.nextExponential()) {
        counts[each.trial][each.bin][each.unit]++;
      }
    }
  }

  static List<Bin> all() {
    return IntStream.range(0, TRIALS * BINS * UNITS).mapToObj(i -> new Bin(i / UNITS / BINS, i / UNITS % BINS, i % UNITS)).toList();
  }

  static int side(int trial) {
    return trial % 2;
  }

  static double startS(int trial) {
    return 1 + 2.0 * trial;
  }

  int count(Bin bin) {
    return counts[bin.trial][bin.bin][bin.unit];
  }

  /** The options that keep the bins as they are. */
  static ConvertOptions options() {
    return ConvertOptions.defaults().by("side").window(0, BINS * BIN_S).bin(BIN_S).smooth("none");
  }

  static Path trials(SyntheticSessions files) {
    List<String> rows = IntStream.range(0, TRIALS).mapToObj(i -> startS(i) + "," + (startS(i) + BINS * BIN_S) + "," + side(i)).toList();
    return files.table("trials", "start_time,stop_time,side", rows);
  }

  /** Asserts that each unit has its true rate in each condition and bin. */
  void assertRates(ConversionResult result, Object layout) {
    double[][] expectedHz = new double[2][BINS * UNITS];
    all().forEach(each -> expectedHz[side(each.trial)][each.bin * UNITS + each.unit] += count(each) / BIN_S / (TRIALS / 2.0));
    List<float[]> ratesHz = ConvertedRecording.rates(result.file());
    assertThat(ratesHz).as("%s", layout).hasSize(2);
    for (int side = 0; side < 2; side++) {
      float[] own = ratesHz.get(side);
      assertThat(IntStream.range(0, own.length).mapToDouble(i -> own[i]).toArray()).as("%s", layout)
          .containsExactly(expectedHz[side], within(0.01));
    }
  }
}
