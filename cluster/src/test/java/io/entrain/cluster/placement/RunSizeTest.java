package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunSizeTest {
  private final RunSize size = new RunSize(Duration.ofSeconds(8));

  /** The numbers of nodes that the run has had, in order. */
  private final List<Integer> history = new ArrayList<>();

  /**
   * A cluster in which each node repeats a tenth of the work, and whose exchange grows with the root of the number of nodes, unlike in the
   * model.
   *
   * @param computing seconds of a loop on one node
   * @param exchange seconds of the exchanges of a loop on two nodes
   */
  private record Hardware(double computing, double exchange) {
    double exchange(int nodes) {
      return exchange * Math.sqrt(nodes - 1);
    }

    double seconds(int nodes) {
      return computing * (0.1 + 0.9 / nodes) + exchange(nodes);
    }
  }

  /** Runs loops with noise, the first two of each epoch three times as long, and returns the last number of nodes. */
  private int settle(Hardware hardware, int fewest, int most, SplittableRandom random) {
    int nodes = 0;
    int inEpoch = 0;
    for (double elapsed = 0; elapsed < Math.max(300, 200 * hardware.seconds(most));) {
      if (nodes != Math.clamp(size.limit(), fewest, most)) {
        nodes = Math.clamp(size.limit(), fewest, most);
        history.add(nodes);
        size.beginEpoch();
        inEpoch = 0;
      }
      double seconds = hardware.seconds(nodes) * (inEpoch++ < 2 ? 3 : random.nextDouble(1, 1.04));
      size.add(new LoopWaits(seconds, Map.of(), hardware.exchange(nodes) / hardware.seconds(nodes)), nodes, fewest, most);
      elapsed += seconds;
    }
    return nodes;
  }

  private int settle(double computing, double exchange, int fewest, int most) {
    return settle(new Hardware(computing, exchange), fewest, most, new SplittableRandom(1));
  }

  @ParameterizedTest
  @CsvSource({"0.64, 0.45, 2 1", "4, 0.3, 2", "0.02, 0.3, 2 1", "0.64, 0.22, 2 1 2"})
  void shouldEndOnTheFasterOfOneAndTwoNodes(double computing, double exchange, String sizes) {
    settle(computing, exchange, 1, 2);
    assertThat(history).map(String::valueOf).containsExactly(sizes.split(" "));
  }

  @Test
  void shouldKeepTheNodesThatItsMemoryNeeds() {
    assertThat(settle(0.02, 0.3, 3, 8)).isEqualTo(3);
  }

  @Test
  void shouldTryNodesThatJoinLater() {
    settle(10, 0.1, 1, 1);
    assertThat(settle(10, 0.1, 1, 4)).isEqualTo(4);
  }

  @Test
  void shouldSayWhatItHasMeasured() {
    settle(0.64, 0.45, 1, 2);
    assertThat(size.reason(1)).matches("a loop takes 0\\.6\\d\\d s on 1 node, 0\\.8\\d\\d s on 2 nodes");
  }

  /** Sizes between powers of two are not tried, which can cost a little. */
  @RepeatedTest(100)
  void shouldSettleNearTheBestSizeAfterFewTrials(RepetitionInfo repetition) {
    SplittableRandom random = new SplittableRandom(repetition.getCurrentRepetition());
    Hardware hardware = new Hardware(StrictMath.pow(10, random.nextDouble(-1, 2)), StrictMath.pow(10, random.nextDouble(-1.5, 0.5)));
    int most = random.nextInt(2, 65);
    int nodes = settle(hardware, 1, most, random);
    double best = IntStream.rangeClosed(1, most).mapToDouble(hardware::seconds).min().orElseThrow();
    assertThat(hardware.seconds(nodes) / best).as("%s, sizes %s", hardware, history).isLessThan(1.15);
    assertThat(history).hasSizeLessThan(8);
  }
}
