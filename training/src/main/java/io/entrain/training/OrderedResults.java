package io.entrain.training;

import io.entrain.engine.parallel.Parallel;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the results of trials that end in any order, in the order of the trials, and keeps none that it has passed on. The thread that
 * adds the next result becomes the one that passes results on, while the others go back to their trials. Thread-safe.
 */
final class OrderedResults<T> {
  private final ObjIntConsumer<T> consumer;
  private final int maxWaiting;
  private final Map<Integer, T> waiting = new HashMap<>();
  private int next;
  private boolean passing;
  private boolean failed;

  /**
   * @param consumer receives each result with its index; on any thread, but one at a time
   * @param maxWaiting with more results than this, threads that add one wait for a busy consumer
   */
  OrderedResults(ObjIntConsumer<T> consumer, int maxWaiting) {
    this.consumer = consumer;
    this.maxWaiting = maxWaiting;
  }

  /** {@code index}: that of the trial, from 0. */
  void add(int index, T result) {
    if (store(index, result)) {
      passOn();
    } else if (isFull()) {
      Parallel.executor().await(this::awaitRoom); // meanwhile, the loops of the consumer can use another thread
    }
  }

  /** Returns whether the calling thread has to pass results on. */
  private synchronized boolean store(int index, T result) {
    if (failed) {
      return false;
    }
    waiting.put(index, result);
    boolean chosen = !passing && index == next;
    passing |= chosen;
    return chosen;
  }

  private void passOn() {
    try {
      for (T result = take(); result != null; result = take()) {
        consumer.accept(result, passed());
      }
    } catch (RuntimeException | Error e) {
      fail();
      throw e;
    }
  }

  /** Returns null, and leaves the passing to the thread that adds the next result, if this is not there yet. */
  private synchronized @Nullable T take() {
    T result = waiting.remove(next);
    passing = result != null;
    notifyAll();
    return result;
  }

  private synchronized int passed() {
    return next++;
  }

  private synchronized void fail() {
    failed = true;
    passing = false;
    notifyAll();
  }

  private synchronized boolean isFull() {
    return passing && waiting.size() > maxWaiting;
  }

  private synchronized void awaitRoom() {
    try {
      while (isFull()) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while testing", e);
    }
  }
}
