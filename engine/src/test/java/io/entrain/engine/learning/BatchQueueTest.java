package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BatchQueueTest {
  private static int[] drain(BatchQueue queue) {
    return IntStream.generate(queue::poll).takeWhile(batch -> batch != BatchQueue.EMPTY).toArray();
  }

  private static int[] update(BatchQueue queue) {
    queue.beginUpdate();
    return drain(queue);
  }

  @Test
  void shouldReverseTheOrderInEachUpdateOfOneThread() {
    BatchQueue queue = new BatchQueue(3);

    assertThat(update(queue)).containsExactly(2, 1, 0);
    assertThat(update(queue)).containsExactly(0, 1, 2);
    assertThat(update(queue)).containsExactly(2, 1, 0);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 0", "2, 7", "6, 7", "7, 0"})
  void shouldKeepTheEndsOnlyIfBothThreadsTookManyBatches(int stolen, int nextOfOwner) {
    BatchQueue owner = new BatchQueue(8);
    BatchQueue helper = owner.oppositeEnd();
    helper.beginUpdate();
    IntStream.range(0, stolen).forEach(_ -> helper.poll());
    assertThat(update(owner)).startsWith(7).hasSize(8 - stolen);

    owner.beginUpdate();
    helper.beginUpdate();

    assertThat(owner.poll()).isEqualTo(nextOfOwner);
    assertThat(helper.poll()).isEqualTo(7 - nextOfOwner);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 5, 16})
  void shouldGiveEachBatchOnceInAnyInterleaving(int batches) {
    Random random = new Random(batches);
    BatchQueue owner = new BatchQueue(batches);
    BatchQueue helper = owner.oppositeEnd();
    for (int update = 0; update < 200; update++) {
      owner.beginUpdate();
      helper.beginUpdate();
      double fractionOfOwner = random.nextDouble();
      List<Integer> taken = new ArrayList<>();
      for (int i = 0; i < batches; i++) {
        taken.add((random.nextDouble() < fractionOfOwner ? owner : helper).poll());
      }

      assertThat(taken).containsExactlyInAnyOrderElementsOf(IntStream.range(0, batches).boxed().toList());
      assertThat(List.of(owner.poll(), helper.poll())).containsOnly(BatchQueue.EMPTY);
    }
  }

  @Test
  void shouldGiveEachBatchOnceToConcurrentThreads() {
    int batches = 100_000;
    BatchQueue owner = new BatchQueue(batches);
    BatchQueue helper = owner.oppositeEnd();
    for (int update = 0; update < 10; update++) {
      CompletableFuture<int[]> stolen = CompletableFuture.supplyAsync(() -> update(helper));
      int[] own = update(owner);

      assertThat(IntStream.concat(IntStream.of(own), IntStream.of(stolen.join())).sorted().toArray())
          .isEqualTo(IntStream.range(0, batches).toArray());
    }
  }
}
