package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.signals.SignalScore;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.TestJob;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.TestRequest;
import io.entrain.training.FewTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four cells follow the mean of 20 ms of a flicker of 100 Hz after a latency, two of them with each sign. */
@ExtendWith(FewTrials.class)
class SignalFilterIT {
  private static final int UNITS = 4;
  private static final int TRIALS = 100;
  private static final int BIN_MS = 20;
  private static final FitSpec SPEC = new FitSpec().withFold(1).withSeed(1L);

  @TempDir
  static Path folder;
  private static final Map<Integer, Recording> RECORDINGS = new HashMap<>();

  /** {@code trueBits}: the score of the true rates in the first fold. */
  private record Recording(Path file, double trueBits) {}

  private static final class Kill extends Error {
    private static final long serialVersionUID = 1;
  }

  private static Recording convert(int latencyMs) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    double[] frames = Vectors.of(100 * (TRIALS + 2), _ -> random.nextBoolean() ? 1 : -1);
    double meanCount = 15 * Math.cosh(0.75) * Math.cosh(0.75) * BIN_MS / 1000;
    StringBuilder spikes = new StringBuilder("unit,time\n");
    double nats = 0;
    int heldOutSpikes = 0;
    for (int i = 0; i < TRIALS * 1000 / BIN_MS * UNITS; i++) {
      int startMs = 1000 + i / UNITS * BIN_MS;
      double expected = 0;
      int count = 0;
      for (int ms = startMs; ms < startMs + BIN_MS; ms++) {
        int firstMs = ms - latencyMs - 10;
        double seen = Vectors.mean(Vectors.of(20, after -> frames[(firstMs + after) / 10]));
        double probability = 0.015 * Math.exp((i % 2 == 0 ? 1.5 : -1.5) * seen);
        expected += probability;
        if (random.nextDouble() < probability) {
          count++;
          spikes.append(i % UNITS).append(',').append((ms + 0.5) / 1000).append('\n');
        }
      }
      if (startMs / 1000 % 5 == 0) {
        nats += count * Math.log(expected / meanCount) - expected + meanCount;
        heldOutSpikes += count;
      }
    }
    Path trials = table("trials", "start_time,block", IntStream.rangeClosed(1, TRIALS).mapToObj(i -> i + "," + (i % 5 + 1)).toList());
    Path flicker =
        table("flicker", "time,level", IntStream.range(0, frames.length).mapToObj(i -> (i + 0.5) / 100 + "," + frames[i]).toList());
    ConvertOptions options = ConvertOptions.defaults().trials(trials).window(0, 1).foldColumn("block").signals(flicker.toString());
    Path file = Entrain.convert(Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve(latencyMs + ".h5"), options).file();
    return new Recording(file, nats / heldOutSpikes / Math.log(2));
  }

  private static Path table(String name, String header, List<String> rows) throws IOException {
    return Files.writeString(folder.resolve(name + ".csv"), rows.stream().collect(Collectors.joining("\n", header + "\n", "\n")));
  }

  private static void fit(String name, int latencyMs, int threads, JobListener listener) {
    FitJob.run(FitRequest.of(folder.resolve(name), RECORDINGS.get(latencyMs).file, SPEC), JobContext.local(threads, listener));
  }

  private static SignalScore score(String name) {
    return SignalScore.read(folder.resolve(name).resolve("fit.json")).orElseThrow();
  }

  @BeforeAll
  static void fitBothLatencies() throws IOException {
    for (int latencyMs : new int[] {30, 60}) {
      RECORDINGS.put(latencyMs, convert(latencyMs));
      fit("after-" + latencyMs, latencyMs, 2, JobListener.NONE);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 60})
  void shouldComeCloseToTheTrueRates(int latencyMs) {
    SignalScore score = score("after-" + latencyMs);
    assertThat(score.glm()).isGreaterThan(0.9 * RECORDINGS.get(latencyMs).trueBits);
    assertThat(score.network()).isGreaterThan(0.9 * score.glm());
    assertThat(score.ahead()).isEmpty();
  }

  @Test
  void shouldGiveTheSameBitsOnOneThreadAfterAKill() {
    JobListener killer = new JobListener() {
      @Override
      public void advanced(String current, long done, long total) {
        if (current.equals("writing the network")) {
          throw new Kill();
        }
      }
    };
    assertThatThrownBy(() -> fit("killed", 30, 1, killer)).isInstanceOf(Kill.class);
    fit("killed", 30, 1, JobListener.NONE);
    assertThat(score("killed")).isEqualTo(score("after-30"));
    for (String file : List.of("entrain.conf", "signals.h5", "wpWeightIn.h5")) {
      assertThat(folder.resolve("killed").resolve(file)).hasSameBinaryContentAs(folder.resolve("after-30").resolve(file));
    }
  }

  /** The score reads the currents, so this test looks at the spikes. The flash has its centre at 500 ms. */
  @Test
  void shouldFireOneLatencyAfterANewFlash() throws IOException {
    List<String> rows = IntStream.range(-40, 140).mapToObj(i -> (i + 0.5) / 100 + (i == 49 || i == 50 ? ",1" : ",-1")).toList();
    TestRequest request = TestRequest.of(folder.resolve("after-30"), 100);
    request.signals = List.of("flicker=" + table("flash", "time,level", rows));
    request.saveIn = folder.resolve("flash");
    request.meanRates = true;
    float[][] ratesHz = TestJob.run(request, JobContext.local(2, JobListener.NONE)).results().overview().rates().orElseThrow().modelHz()[0];
    int peak = IntStream.range(0, ratesHz.length).boxed().max(Comparator.comparingDouble(row -> ratesHz[row][0] + ratesHz[row][2])).get();
    assertThat((peak + 0.5) * 1000 / ratesHz.length).isBetween(520.0, 540.0);
  }
}
