package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** In each of two tasks, a sequence of 20 neurons fires in 20 bins of 50 ms. The bins 4 and 5 are perturbed. */
class TimeJumpTest {
  private static final int BINS = 20;
  private static final TimeBins TIME = new TimeBins(1, IntStream.rangeClosed(0, BINS).map(bin -> 50 * bin).toArray(), 4, 6);

  /** {@code active}: the neuron of the sequence that fires, by task and bin. */
  private static List<List<TrialResponse>> trials(long seed, IntBinaryOperator active) {
    SplittableRandom random = new SplittableRandom(seed);
    return IntStream.range(0, 2).mapToObj(task -> IntStream.range(0, 10).mapToObj(_ -> {
      short[][] counts = new short[BINS][2 * BINS];
      for (int bin = 0; bin < BINS; bin++) {
        for (int neuron = 0; neuron < 2 * BINS; neuron++) {
          counts[bin][neuron] = (short) (random.nextInt(3) + (neuron == task * BINS + active.applyAsInt(task, bin) ? 10 : 0));
        }
      }
      return new TrialResponse(counts, Map.of());
    }).toList()).toList();
  }

  private static Optional<TimeJump> jump(IntBinaryOperator active) {
    return TimeJump.of(TIME, trials(1, (_, bin) -> bin), trials(2, (_, bin) -> bin), trials(3, active));
  }

  @Test
  void shouldFindTheTrialsOfOneTaskThatJumpAheadAndRestAtTheEnd() {
    assertThat(jump((task, bin) -> task == 0 && bin >= 6 ? Math.min(BINS - 1, bin + 8) : bin)).contains(new TimeJump(0.5, 400));
  }

  @Test
  void shouldFindTrialsThatFallBehind() {
    assertThat(jump((_, bin) -> bin >= 6 ? bin - 4 : bin)).contains(new TimeJump(1, -200));
  }

  @Test
  void shouldFindNoJumpInNoiseOrInActivityThatIsLost() {
    assertThat(jump((_, bin) -> bin)).isEmpty();
    assertThat(jump((_, bin) -> bin >= 6 ? -2 * BINS : bin)).isEmpty();
  }
}
