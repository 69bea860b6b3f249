package io.entrain.engine.simulation;

import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Connects the parts of a network that run in one process. Each part receives copies of the spikes of the others, through one queue for
 * each pair of sender and receiver.
 */
public final class LocalSpikeExchange {
  /** Ends an exchange with a failure. Each exchange has at least one step, so that no message is empty. */
  private static final List<SpikeList> ABORTED = List.of();

  private final List<NeuronRange> parts;

  /** Messages with the spikes of each step: {@code [sender][receiver]}. */
  private final List<List<BlockingQueue<List<SpikeList>>>> queues;

  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  /** Connects parts with these neurons, which ascend. */
  public LocalSpikeExchange(List<NeuronRange> parts) {
    this.parts = List.copyOf(parts);
    queues =
        parts.stream().map(_ -> parts.stream().<BlockingQueue<List<SpikeList>>>map(_ -> new LinkedBlockingQueue<>()).toList()).toList();
  }

  /** Returns the spikes of all other parts, as part {@code part} receives them. */
  public RemoteSpikes join(int part) {
    return new Links(part, IntStream.range(0, parts.size()).filter(other -> other != part).toArray());
  }

  /** Aborts all exchanges: a part that waits for another one, or does so later, fails with a {@link NetworkPartLostException}. */
  void abort(Throwable cause) {
    failure.compareAndSet(null, cause);
    queues.stream().flatMap(List::stream).forEach(queue -> queue.add(ABORTED));
  }

  /** First cause of an abort; null if there was none. */
  @Nullable
  Throwable failure() {
    return failure.get();
  }

  private final class Links implements RemoteSpikes {
    private final int own;
    private final int[] others;
    private final List<List<SpikeList>> received = new ArrayList<>();
    private int firstStep;

    Links(int own, int[] others) {
      this.own = own;
      this.others = others;
    }

    @Override
    public List<NeuronRange> ranges() {
      return IntStream.of(others).mapToObj(parts::get).toList();
    }

    @Override
    public void exchange(int trial, int first, int last, LocalSpikes local, Runnable meanwhile) {
      List<SpikeList> message = IntStream.rangeClosed(first, last).mapToObj(step -> copy(local, step)).toList();
      IntStream.of(others).forEach(other -> queues.get(own).get(other).add(message));
      meanwhile.run();
      received.clear();
      firstStep = first;
      for (int other : others) {
        received.add(receive(queues.get(other).get(own)));
      }
    }

    @Override
    public SpikeList spikes(int index, int step) {
      return received.get(index).get(step - firstStep);
    }
  }

  private List<SpikeList> receive(BlockingQueue<List<SpikeList>> queue) {
    try {
      List<SpikeList> message = queue.take();
      if (message.isEmpty() || failure.get() != null) {
        throw new NetworkPartLostException("another part of the network failed", failure.get());
      }
      return message;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NetworkPartLostException("interrupted", e);
    }
  }

  /** Copies the spikes of one step from all ranges of a part to one list. */
  private static SpikeList copy(RemoteSpikes.LocalSpikes local, int step) {
    List<SpikeList> lists = IntStream.range(0, local.ranges()).mapToObj(index -> local.spikes(index, step)).toList();
    SpikeList copy = new SpikeList(lists.stream().mapToInt(SpikeList::size).sum());
    lists.forEach(list -> IntStream.range(0, list.size()).map(list::neuron).forEach(copy::add));
    return copy;
  }
}
