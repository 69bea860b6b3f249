package io.entrain.engine.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ParallelTest {
  private static List<Thread> threadsOfNestedLoops() {
    return Parallel.map(20, _ -> Parallel.map(200, _ -> Thread.currentThread())).stream().flatMap(List::stream).distinct().toList();
  }

  @Test
  void shouldReturnResultsInOrder() {
    assertThat(Parallel.withThreads(4, () -> Parallel.map(1001, index -> index))).isEqualTo(IntStream.range(0, 1001).boxed().toList());
  }

  @Test
  void shouldSumEachIndexOnceInNestedLoops() {
    long sum = Parallel.withThreads(3, () -> Parallel.sum(50, outer -> Parallel.sum(outer, inner -> inner)));
    assertThat(sum).isEqualTo(50 * 49 * 48 / 6);
  }

  @Test
  void shouldStayOnTheCallingThreadIfTheJobHasOne() {
    assertThat(Parallel.withThreads(1, ParallelTest::threadsOfNestedLoops)).containsExactly(Thread.currentThread());
  }

  @Test
  void shouldKeepTheLimitOfTheOuterJob() {
    assertThat(Parallel.withThreads(1, () -> Parallel.withThreads(8, ParallelTest::threadsOfNestedLoops))).hasSize(1);
  }

  @Test
  void shouldUseAllThreadsOfTheJobAndNoMore() {
    Phaser together = new Phaser(5);
    List<Thread> threads = Parallel.withThreads(5, () -> Parallel.map(20, _ -> {
      together.arriveAndAwaitAdvance();
      return Thread.currentThread();
    }));
    assertThat(threads.stream().distinct()).hasSize(5);
  }

  @Test
  void shouldPassOnTheExceptionOfTheLowestIndex() {
    assertThatThrownBy(() -> Parallel.withThreads(4, () -> Parallel.map(500, index -> index < 100 ? index : List.of().get(index))))
        .isInstanceOf(IndexOutOfBoundsException.class).hasMessageContaining("100");
  }

  @Test
  void shouldRunATaskOnTheCallingThreadIfNoneIsSpare() {
    Thread thread = Parallel.withThreads(1, () -> Parallel.executor().finish(threadOfTask()));
    assertThat(thread).isSameAs(Thread.currentThread());
  }

  @Test
  void shouldRunADeferredTaskWhileTheJobWaits() {
    Thread thread = Parallel.withThreads(1, () -> {
      CompletableFuture<Thread> task = threadOfTask();
      assertThat(task).isNotDone();
      Parallel.executor().await(task::join);
      return task.resultNow();
    });
    assertThat(thread).isNotSameAs(Thread.currentThread());
  }

  @Test
  void shouldEndTheWorkBesideAStepBeforeEitherFailureIsThrown() {
    List<String> done = new ArrayList<>();
    assertThatThrownBy(() -> Parallel.withThreads(1, () -> Parallel.beside(() -> Integer.parseInt("step"), () -> done.add("work"))))
        .isInstanceOf(NumberFormatException.class).hasMessageContaining("step");
    assertThatThrownBy(() -> Parallel.withThreads(1, () -> Parallel.beside(() -> done.add("step"), () -> Integer.parseInt("work"))))
        .isInstanceOf(NumberFormatException.class).hasMessageContaining("work");
    assertThat(done).containsExactly("work", "step");
  }

  @Test
  void shouldPassOnTheCancellationOfTheWorkBesideAStep() {
    CancellationException cancelled = new CancellationException();
    assertThatThrownBy(() -> Parallel.beside(() -> {}, () -> {
      throw cancelled;
    })).isSameAs(cancelled);
  }

  private static CompletableFuture<Thread> threadOfTask() {
    return CompletableFuture.supplyAsync(Thread::currentThread, Parallel.executor());
  }
}
