package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class OrderedResultsTest {
  private final List<String> passed = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> busy = new CompletableFuture<>();
  private final CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();

  /** Its consumer stays in the first result until {@link #mayGoOn} is complete. At most two results may wait. */
  private final OrderedResults<String> held = new OrderedResults<>((result, _) -> {
    busy.complete(true);
    mayGoOn.join();
    passed.add(result);
  }, 2);

  @Test
  void shouldPassResultsOnInOrder() {
    OrderedResults<String> results = new OrderedResults<>((result, index) -> passed.add(index + result), 1);

    results.add(2, "c");
    results.add(3, "d");
    results.add(1, "b");
    assertThat(passed).isEmpty();
    results.add(0, "a");

    assertThat(passed).containsExactly("0a", "1b", "2c", "3d");
  }

  @Test
  void shouldLetOtherThreadsGoOnWhileTheConsumerIsBusy() throws InterruptedException {
    Thread first = Thread.ofPlatform().start(() -> held.add(0, "a"));
    busy.join();

    held.add(1, "b");
    held.add(2, "c");
    mayGoOn.complete(true);
    first.join();

    assertThat(passed).containsExactly("a", "b", "c");
  }

  @Test
  void shouldHoldBackAThreadThatIsTooFarAhead() throws InterruptedException {
    Thread first = Thread.ofPlatform().start(() -> held.add(0, "a"));
    busy.join();
    held.add(1, "b");
    held.add(2, "c");

    Thread ahead = Thread.ofPlatform().start(() -> held.add(3, "d"));
    while (ahead.isAlive() && ahead.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    boolean waited = ahead.isAlive();
    mayGoOn.complete(true);
    ahead.join();
    first.join();

    assertThat(waited).isTrue();
    assertThat(passed).containsExactly("a", "b", "c", "d");
  }

  @Test
  void shouldPassNothingOnAfterTheConsumerHasFailed() {
    OrderedResults<String> results = new OrderedResults<>((result, _) -> {
      passed.add(result);
      throw new IllegalStateException("the disk is full");
    }, 1);

    assertThatThrownBy(() -> results.add(0, "a")).hasMessage("the disk is full");
    results.add(1, "b");

    assertThat(passed).containsExactly("a");
  }
}
