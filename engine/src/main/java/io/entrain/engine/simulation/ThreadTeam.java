package io.entrain.engine.simulation;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The threads that run the partitions of a process, one for each. They wait for each other at a barrier. On a busy machine, every other
 * thread pauses, and the thread before it also runs its partition ({@link ThreadChoice}).
 */
final class ThreadTeam {
  /** How long a thread that pauses sleeps before it looks for an abort. */
  private static final long PAUSE_NANOS = 1_000_000;

  private final int size;
  private final StepBarrier barrier;

  /** For each thread: number of barriers that it has passed. */
  private final ThreadCounters rounds;

  /** Partitions per thread in steps without learning and in steps with it. Threads wait for each other much less while they learn. */
  private final ThreadChoice withoutLearning;

  private final ThreadChoice withLearning;

  /** One of the two. Thread 0 changes the choice before a barrier; the others read it between this barrier and the next. */
  private ThreadChoice choice;

  /** For each thread: the part of its last measurement for which it waited. Written before a barrier, read by thread 0 after it. */
  private final double[] waiting;

  /** For each thread: it makes or adopts a choice at the next multiple of this number of steps. */
  private final int[] choiceInterval;

  /** Each thread while it pauses, and the step in which it continues, or 0. */
  private final AtomicReferenceArray<Thread> pausing;

  private final AtomicIntegerArray continueAt;

  ThreadTeam(int size, ThreadChoice withoutLearning, ThreadChoice withLearning) {
    this.size = size;
    this.withoutLearning = withoutLearning;
    this.withLearning = withLearning;
    choice = withoutLearning;
    waiting = new double[size];
    barrier = new StepBarrier(size);
    rounds = new ThreadCounters(size);
    choiceInterval = new int[size];
    Arrays.fill(choiceInterval, choice.steps());
    pausing = new AtomicReferenceArray<>(size);
    continueAt = new AtomicIntegerArray(size);
  }

  /** Waits for all threads; none may pause. */
  void awaitAll(int thread) {
    await(thread, 1);
  }

  /** Waits for every {@code share}-th thread. */
  private void await(int thread, int share) {
    long round = rounds.get(thread) + 1;
    rounds.set(thread, round);
    if (!barrier.await(thread, share, round)) {
      throw aborted();
    }
  }

  private NetworkPartLostException aborted() {
    return new NetworkPartLostException("another thread of this process failed", barrier.cause());
  }

  /** A thread that waits, or does so later, fails with a {@link NetworkPartLostException}. */
  void abort(Throwable cause) {
    barrier.abort(cause);
  }

  /** First cause of an abort; null if there was none. */
  @Nullable
  Throwable cause() {
    return barrier.cause();
  }

  /** A thread in one trial. It runs its own partition, or also the next one, or pauses. */
  final class Member {
    private final int thread;
    private final int learnsFrom;
    private int share = withoutLearning.partitionsPerThread();
    private ThreadChoice measured = withoutLearning;

    /** Other threads report their waiting one measurement late. It counts only if that one had the same choice, and all threads ran. */
    private boolean sameAsBefore;

    /** First step of the present measurement, and its time. */
    private int measuredFrom = 1;

    private long begin = System.nanoTime();

    /** How long the thread had waited in this trial when the present measurement began. */
    private long waitedBefore;

    /** {@code learnsFrom}: first step that updates the weights; after the last step if none does. */
    Member(int thread, int learnsFrom) {
      this.thread = thread;
      this.learnsFrom = learnsFrom;
    }

    /** The thread runs the partitions from its own one to the one before this. */
    int end() {
      return Math.min(thread + share, size);
    }

    /** Waits for all threads that do not pause. */
    void awaitOthers() {
      await(thread, share);
    }

    /** Whether the thread before this one runs its partition. */
    boolean pauses() {
      return share > 1 && thread % share != 0;
    }

    /** Waits until the thread before this one gives the partition back. Returns the next step. */
    int pause() {
      pausing.set(thread, Thread.currentThread());
      while (continueAt.get(thread) == 0) {
        if (barrier.cause() != null) {
          throw aborted();
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
      share = 1;
      begin = System.nanoTime();
      return continueAt.getAndSet(thread, 0);
    }

    /** Whether the threads choose anew after the steps from {@code first} to {@code last}. */
    boolean choosesAfter(int first, int last) {
      return size > 1 && last / choiceInterval[thread] > (first - 1) / choiceInterval[thread];
    }

    /**
     * Chooses for all threads. Thread 0 calls it before the barrier after which the others call {@link #adoptChoice}.
     *
     * @param waited how long this thread has waited for the others in this trial, ns
     */
    void choose(int nextStep, long waited) {
      long nanos = endMeasurement(waited);
      double most = waiting[thread];
      for (int other = 0; sameAsBefore && other < size; other++) {
        most = Math.max(most, waiting[other]);
      }
      measured.measured(nextStep - measuredFrom, nanos, most);
      measuredFrom = nextStep;
      choice = nextStep + withoutLearning.steps() / 2 >= learnsFrom ? withLearning : withoutLearning;
      sameAsBefore = choice == measured && share == 1;
      measured = choice;
    }

    /** Returns how long the measurement took. */
    private long endMeasurement(long waited) {
      long nanos = System.nanoTime() - begin;
      waiting[thread] = (double) (waited - waitedBefore) / Math.max(nanos, 1);
      waitedBefore = waited;
      begin += nanos;
      return nanos;
    }

    /** Adopts the choice of thread 0, which must not choose again before all threads have read it. {@code waited}: as there. */
    void adoptChoice(int nextStep, long waited) {
      if (thread > 0) {
        endMeasurement(waited);
      }
      int chosen = choice.partitionsPerThread();
      choiceInterval[thread] = choice.steps();
      awaitOthers();
      if (chosen != share) {
        giveBack(nextStep);
        share = chosen;
      }
    }

    /** Lets the next thread continue with its own partition, if this thread runs it. */
    void giveBack(int nextStep) {
      int next = thread + 1;
      if (share > 1 && next < size) {
        rounds.set(next, rounds.get(thread));
        choiceInterval[next] = choiceInterval[thread];
        continueAt.set(next, nextStep);
        LockSupport.unpark(pausing.get(next));
      }
    }
  }
}
