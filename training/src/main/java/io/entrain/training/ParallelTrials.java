package io.entrain.training;

import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.LocalNetworkPart;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** Runs trials without learning side by side, each on its own copy of the network. */
public final class ParallelTrials {
  private final BlockingQueue<LocalNetworkPart> idle = new LinkedBlockingQueue<>();
  private final int parallel;

  /** {@code parallel}: number of trials that run at the same time. */
  public ParallelTrials(LocalNetworkPart network, int parallel) {
    this.parallel = parallel;
    idle.add(network);
    for (int copy = 1; copy < parallel; copy++) {
      idle.add(network.replica());
    }
  }

  /** The number of trials that run at the same time. */
  int size() {
    return parallel;
  }

  /** Simulates a trial. */
  @FunctionalInterface
  public interface Trial<T> {
    /** {@code trial}: its number, from 0. */
    T run(LocalNetworkPart network, int trial);
  }

  /**
   * Runs {@code count} trials and returns their results in order.
   *
   * @param completed receives the results in order, as soon as they are known; on any of the threads, but one at a time
   */
  public <T> List<T> run(int count, Trial<T> trial, Consumer<T> completed) {
    OrderedResults<T> results = new OrderedResults<>(completed);
    forEach(count, (network, number) -> results.add(number, trial.run(network, number)));
    return results.all();
  }

  /** Runs {@code count} trials. Each gets a network, and its number from 0. */
  void forEach(int count, ObjIntConsumer<LocalNetworkPart> trial) {
    Parallel.withThreads(parallel, () -> {
      Parallel.forEach(count, number -> onIdleNetwork(trial, number));
      return count;
    });
  }

  private void onIdleNetwork(ObjIntConsumer<LocalNetworkPart> trial, int number) {
    LocalNetworkPart network;
    try {
      network = idle.take();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while testing", e);
    }
    try {
      trial.accept(network, number);
    } finally {
      idle.add(network);
    }
  }
}
