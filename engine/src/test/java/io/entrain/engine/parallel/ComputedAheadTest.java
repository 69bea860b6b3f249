package io.entrain.engine.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ComputedAheadTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4})
  void shouldComputeEachValueOnceIfTheyAreAskedForInOrder(int threads) {
    AtomicInteger calls = new AtomicInteger();
    IntFunction<Integer> squares = new ComputedAhead<>(5, index -> {
      calls.incrementAndGet();
      return index * index;
    });
    assertThat(Parallel.withThreads(threads, () -> IntStream.range(0, 5).mapToObj(squares).toList())).containsExactly(0, 1, 4, 9, 16);
    assertThat(calls).hasValue(5);
  }

  @Test
  void shouldGiveTheRightValuesInAnyOrder() {
    IntFunction<String> letters = new ComputedAhead<>(3, List.of("a", "b", "c")::get);
    assertThat(Parallel.withThreads(2, () -> IntStream.of(1, 0, 0, 2, 1, 2).mapToObj(letters).toList()))
        .containsExactly("b", "a", "a", "c", "b", "c");
  }

  @Test
  void shouldPassAFailureOnAsItIs() {
    IntFunction<String> failing = new ComputedAhead<>(2, index -> {
      if (index == 1) {
        throw new IllegalStateException("second");
      }
      return "first";
    });
    assertThatIllegalStateException().isThrownBy(() -> Parallel.withThreads(2, () -> failing.apply(0) + failing.apply(1)))
        .withMessage("second");
  }
}
