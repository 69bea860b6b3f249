package io.entrain.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepBarrierTest {
  /** Returns the rounds after which a thread found another one in a round that the barrier should rule out. */
  private static List<Integer> wrongRounds(StepBarrier barrier, int partition, int stride, int rounds, int[][] reached) {
    List<Integer> wrong = new ArrayList<>();
    for (int round = 1; round <= rounds; round++) {
      reached[partition / stride][0] = round;
      barrier.await(partition, stride, round);
      for (int[] other : reached) {
        if (other[0] != round && other[0] != round + 1) {
          wrong.add(round);
        }
      }
    }
    return wrong;
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 2000", "2, 1, 2000", "5, 1, 2000", "11, 2, 200", "19, 1, 100"})
  void shouldHoldEachThreadUntilAllHaveArrived(int threads, int stride, int rounds) throws Exception {
    StepBarrier barrier = new StepBarrier(threads);
    int[][] reached = new int[Math.ceilDiv(threads, stride)][1];
    List<Future<List<Integer>>> results = new ArrayList<>();
    try (ExecutorService executor = Executors.newFixedThreadPool(threads)) {
      for (int thread = 0; thread < threads; thread += stride) {
        int partition = thread;
        results.add(executor.submit(() -> wrongRounds(barrier, partition, stride, rounds, reached)));
      }
    }
    for (Future<List<Integer>> result : results) {
      assertThat(result.get()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "4, 3", "5, 4", "16, 6", "64, 9", "256, 12"})
  void shouldReadFewCountersOfOtherThreads(int threads, int counters) {
    List<Integer> read = new ArrayList<>();
    StepBarrier barrier = new StepBarrier(threads) {
      @Override
      boolean awaitStage(int other, long stage) {
        return read.add(other);
      }
    };
    barrier.await(1, 1, 1);
    assertThat(read).hasSize(counters).doesNotContain(1).doesNotHaveDuplicates();
  }

  @Test
  void shouldReleaseAWaitingThreadWhenItIsBroken() throws Exception {
    StepBarrier barrier = new StepBarrier(2);
    try (ExecutorService executor = Executors.newSingleThreadExecutor()) {
      Future<Boolean> waiting = executor.submit(() -> barrier.await(0, 1, 1));
      barrier.abort(new IllegalStateException());
      assertThat(waiting.get()).isFalse();
    }
  }

  @Test
  void shouldStayBrokenWhenAllThreadsArrive() {
    StepBarrier barrier = new StepBarrier(1);
    barrier.abort(new IllegalStateException());
    assertThat(barrier.await(0, 1, 1)).isFalse();
    assertThat(barrier.await(0, 1, 2)).isFalse();
  }

  @Test
  void shouldKeepTheFirstCause() {
    StepBarrier barrier = new StepBarrier(1);
    Throwable first = new IllegalStateException("first");
    barrier.abort(first);
    barrier.abort(new IllegalStateException("second"));
    assertThat(barrier.cause()).isSameAs(first);
  }
}
