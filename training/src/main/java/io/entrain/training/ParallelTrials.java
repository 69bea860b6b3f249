package io.entrain.training;

import io.entrain.simulation.LocalNetworkPart;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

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

  /** Simulates a trial. */
  @FunctionalInterface
  public interface Trial<T> {
    /** {@code trial}: its number, from 0. */
    T run(LocalNetworkPart network, int trial);
  }

  /**
   * Runs {@code count} trials and returns their results in order.
   *
   * @param completed receives the results in order, as soon as they are known
   */
  public <T> List<T> run(int count, Trial<T> trial, Consumer<T> completed) {
    ThreadFactory threads = Thread.ofPlatform().name("entrain-trial-", 0).daemon().factory();
    try (ExecutorService executor = Executors.newFixedThreadPool(parallel, threads)) {
      List<Future<T>> running = new ArrayList<>();
      for (int index = 0; index < count; index++) {
        int number = index;
        running.add(executor.submit(() -> onIdleNetwork(trial, number)));
      }
      return collect(running, executor, completed);
    }
  }

  private <T> T onIdleNetwork(Trial<T> trial, int number) throws InterruptedException {
    LocalNetworkPart network = idle.take();
    try {
      return trial.run(network, number);
    } finally {
      idle.add(network);
    }
  }

  private static <T> List<T> collect(List<Future<T>> running, ExecutorService executor, Consumer<T> completed) {
    List<T> results = new ArrayList<>();
    try {
      for (Future<T> trial : running) {
        T result = trial.get();
        results.add(result);
        completed.accept(result);
      }
      return results;
    } catch (ExecutionException e) {
      executor.shutdownNow();
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      executor.shutdownNow();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while testing", e);
    }
  }
}
