package io.entrain.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThreadChoiceTest {
  private static final long MICROSECOND = 1000;
  private static final long MILLISECOND = 1_000_000;

  private final ThreadChoice choice = new ThreadChoice(100);
  private double waiting = 0.5;

  /** Measures once, with a time per step that depends on the choice. Returns whether threads had two partitions. */
  private boolean measure(long nanosAlone, long nanosShared) {
    boolean shared = choice.partitionsPerThread() == 2;
    choice.measured(choice.steps(), choice.steps() * (shared ? nanosShared : nanosAlone), waiting);
    return shared;
  }

  /** Number of measurements, of 1000, in which threads had two partitions. */
  private long sharedOf1000(long nanosAlone, long nanosShared) {
    return IntStream.range(0, 1000).filter(_ -> measure(nanosAlone, nanosShared)).count();
  }

  @Test
  void shouldUseAllThreadsOnAnIdleMachine() {
    assertThat(sharedOf1000(10, 19)).isBetween(1L, 10L);
  }

  @Test
  void shouldNotCompareWhileThreadsHardlyWait() {
    waiting = 0.1;
    assertThat(sharedOf1000(10, 19)).isZero();
    waiting = 0.5;
    assertThat(sharedOf1000(60, 35)).isGreaterThan(970);
  }

  @Test
  void shouldUseEveryOtherThreadIfThatIsFaster() {
    assertThat(sharedOf1000(60, 35)).isGreaterThan(970);
  }

  @Test
  void shouldCompareAfterTheFirstMeasurement() {
    measure(60, 35);
    assertThat(choice.partitionsPerThread()).isEqualTo(2);
  }

  @Test
  void shouldUseAllThreadsAgainWhenTheMachineIsIdle() {
    sharedOf1000(60, 35);
    waiting = 0;
    sharedOf1000(10, 19);
    assertThat(sharedOf1000(10, 19)).isLessThan(10);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 10, 20, 30, 50})
  void shouldUseAllThreadsSoonAfterTheKernelsAreCompiled(int busy) {
    IntStream.range(0, busy).forEach(_ -> measure(60, 35));
    waiting = 0;
    assertThat(sharedOf1000(10, 19)).isLessThan(8);
  }

  @Test
  void shouldCompareAgainIfTheUsualSpeedChangedMeanwhile() {
    measure(100, 0);
    measure(0, 50);
    measure(25, 0);
    assertThat(choice.partitionsPerThread()).isEqualTo(1);
    measure(25, 0);
    assertThat(choice.partitionsPerThread()).isEqualTo(2);
    measure(0, 50);
    measure(25, 0);
    assertThat(choice.partitionsPerThread()).isEqualTo(1);
  }

  /** Other processes interrupt a thread now and then, and then all threads wait for it. */
  @Test
  void shouldUseEveryOtherThreadIfThatIsFasterOnAverage() {
    Random random = new Random(1);
    long shared = IntStream.range(0, 10_000).filter(_ -> {
      long interrupted = random.nextInt(3) * 100L;
      return measure(20 + interrupted, 35 + interrupted / 4);
    }).count();
    assertThat(shared).isGreaterThan(8000);
  }

  /** Every 16th update takes as long as ten others, and half of the threads need 1.9 times as long. */
  @Test
  void shouldNotBeMisledByUpdatesThatApplyPendingOnes() {
    ThreadChoice learning = ThreadChoice.forLearning(100, 100, 16);
    int shared = 0;
    for (int update = 0; update < 20_000;) {
      long nanos = 0;
      int updates = learning.steps() / 100;
      boolean half = learning.partitionsPerThread() == 2;
      for (int i = 0; i < updates; i++) {
        nanos += (update++ % 16 == 0 ? 10 : 1) * (half ? 19 : 10) * MILLISECOND;
      }
      shared += half ? updates : 0;
      assertThat(updates).isEqualTo(16);
      learning.measured(100 * updates, nanos, waiting);
    }
    assertThat(shared).isLessThan(400);
  }

  @Test
  void shouldMeasureFewStepsOfALargeNetwork() {
    measure(2 * MILLISECOND, 0);
    assertThat(choice.steps()).isEqualTo(100);
    measure(0, 100 * MICROSECOND);
    assertThat(choice.steps()).isEqualTo(500);
    measure(6 * MICROSECOND, 0);
    assertThat(choice.steps()).isEqualTo(2000);
  }

  @Test
  void shouldEndItsMeasurementsWithinShortTrials() {
    ThreadChoice brief = new ThreadChoice(20).within(1200);

    brief.measured(20, 20_000, 0);

    assertThat(brief.steps()).isEqualTo(200);
  }
}
