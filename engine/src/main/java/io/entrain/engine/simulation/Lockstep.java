package io.entrain.engine.simulation;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.RemoteSpikes.LocalSpikes;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.engine.synapse.TraceUpdater;
import io.entrain.network.NeuronRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the partitions of a process through trials, with one thread per partition. A trial consists of rounds of at most one synaptic delay;
 * a round also ends before an update of the weights. At the end of each round, the threads meet at a barrier, and each partition receives
 * the spikes of the whole network, including those of other processes, in ascending order of neuron. Partitions that pass their spikes to
 * each other ({@link Partition#connect}) meet less often.
 */
final class Lockstep implements LocalSpikes {
  /** Steps after which connected partitions look for an abort. */
  private static final int LONGEST_ROUND = 1000;

  /** Spikes of several ranges are delivered together up to this number. */
  private static final int MOST_JOINED = 64;

  private final List<? extends Partition> partitions;
  private final @Nullable RemoteSpikes remote;
  private final int remoteRanges;
  private final @Nullable FeedForwardSpikes feedForward;
  private final List<TraceUpdater> remoteTraces;
  private final int[] deliveryOrder;

  /** Whether each partition receives all spikes without help. */
  private final boolean connected;

  private final TimeConfig time;

  /** Numbers of steps, which {@link #time} would compute by a division in every round. */
  private final int steps;
  private final int delay;

  private final ThreadTeam team;

  /** For each partition: step to which its spike traces are updated. */
  private final ThreadCounters tracesReached;

  /** For each thread: what it did in its last trial. Written by this thread. */
  private final TrialTime[] times;

  /**
   * @param remote spikes of the other processes; null if the partitions are the whole network
   * @param feedForward spikes of the feed-forward neurons; null if there are none
   * @param remoteTraces updaters of the spike traces of other processes, one per remote range
   * @param pendingUpdates number of updates of P that can be pending
   */
  Lockstep(
      List<? extends Partition> partitions,
      @Nullable RemoteSpikes remote,
      @Nullable FeedForwardSpikes feedForward,
      List<TraceUpdater> remoteTraces,
      TimeConfig time,
      int pendingUpdates) {
    this(
        partitions, remote, feedForward, remoteTraces, time, new ThreadChoice(time.learningInterval()).within(time.steps()),
        ThreadChoice.forLearning(time.learningInterval(), time.targetRows(), pendingUpdates).within(time.steps()));
  }

  /** As the other constructor, with the choices of the number of partitions per thread. */
  Lockstep(
      List<? extends Partition> partitions,
      @Nullable RemoteSpikes remote,
      @Nullable FeedForwardSpikes feedForward,
      List<TraceUpdater> remoteTraces,
      TimeConfig time,
      ThreadChoice withoutLearning,
      ThreadChoice withLearning) {
    this.partitions = partitions;
    this.remote = remote;
    this.remoteTraces = remoteTraces;
    this.time = time;
    steps = time.steps();
    delay = time.delaySteps();
    remoteRanges = remote == null ? 0 : remote.ranges().size();
    deliveryOrder = deliveryOrder(partitions, remote);
    Partition first = partitions.getFirst();
    connected = remote == null && (feedForward == null || first.handlesFeedForward()) && first.connect(partitions);
    this.feedForward = connected ? null : feedForward;
    team = new ThreadTeam(partitions.size(), withoutLearning, withLearning);
    tracesReached = new ThreadCounters(partitions.size());
    times = new TrialTime[partitions.size()];
    Arrays.fill(times, TrialTime.NONE);
  }

  /** Sources of spikes in ascending order of neuron: {@code i} stands for partition i, and {@code ~i} for remote range i. */
  private static int[] deliveryOrder(List<? extends Partition> partitions, @Nullable RemoteSpikes remote) {
    record Source(int from, int number) {}

    List<Source> sources = new ArrayList<>();
    for (int local = 0; local < partitions.size(); local++) {
      sources.add(new Source(partitions.get(local).range().from(), local));
    }
    List<NeuronRange> ranges = remote == null ? List.of() : remote.ranges();
    for (int index = 0; index < ranges.size(); index++) {
      sources.add(new Source(ranges.get(index).from(), ~index));
    }
    sources.sort(Comparator.comparingInt(Source::from));
    return sources.stream().mapToInt(Source::number).toArray();
  }

  /**
   * Runs one partition through a trial. Other threads must run the other partitions at the same time.
   *
   * @throws NetworkPartLostException if another thread failed or the trial was aborted
   */
  void run(int partition, int trial, TrialKind kind, TrialInputs inputs, TrialObserver observer) {
    Partition own = partitions.get(partition);
    try {
      own.begin(kind, inputs, observer.observe(own.range()));
      if (partition == 0 && kind == TrialKind.TRAINING) {
        remoteTraces.forEach(TraceUpdater::begin);
        if (feedForward != null) {
          feedForward.beginTraces();
        }
      }
      tracesReached.set(partition, 0);
      TrialThread thread = new TrialThread(partition, trial, kind, inputs);
      team.awaitAll(partition);
      thread.run();
      own.end();
      times[partition] = thread.time();
      team.awaitAll(partition);
    } catch (RuntimeException | Error thrown) {
      abort(thrown);
      throw thrown;
    }
  }

  /** What the thread of a partition did in the last trial, except learning. */
  TrialTime time(int partition) {
    return times[partition];
  }

  private final class TrialThread {
    private final int thread;
    private final int trial;
    private final TrialKind kind;
    private final TrialInputs inputs;
    private final ThreadTeam.Member member;
    private final long begin = System.nanoTime();
    private final SpikeList joined = new SpikeList(MOST_JOINED);
    private final Runnable meanwhile = this::computeAhead;
    private int nextStep;
    private long paused;
    private long threads;
    private long processes;

    TrialThread(int thread, int trial, TrialKind kind, TrialInputs inputs) {
      this.thread = thread;
      member = team.new Member(thread, kind == TrialKind.TRAINING ? time.nextUpdate(1) : Integer.MAX_VALUE);
      this.trial = trial;
      this.kind = kind;
      this.inputs = inputs;
    }

    void run() {
      int first = 1;
      while (first <= steps) {
        if (member.pauses()) {
          long pause = System.nanoTime();
          first = member.pause();
          paused += System.nanoTime() - pause;
          continue;
        }
        int last = lastStepOfRound(first, kind);
        boolean choosing = !connected && member.choosesAfter(first, last);
        runRound(first, last, choosing);
        first = last + 1;
        if (choosing && first <= steps) {
          member.adoptChoice(first, threads);
        }
      }
      member.giveBack(first);
    }

    TrialTime time() {
      return new TrialTime(System.nanoTime() - begin - paused, 0, threads, processes);
    }

    private void awaitOthers() {
      if (times.length == 1) { // in a small network, reading the clock would be a tenth of a step
        member.awaitOthers();
        return;
      }
      long arrived = System.nanoTime();
      member.awaitOthers();
      threads += System.nanoTime() - arrived;
    }

    private void runRound(int first, int last, boolean choosing) {
      int end = member.end();
      if (kind == TrialKind.TRAINING) {
        advanceTraces(first, end);
        if (time.updatesWeights(first)) {
          learn(first, end);
        }
      }
      for (int partition = thread; partition < end; partition++) {
        partitions.get(partition).advance(first, last, connected);
      }
      if (thread == 0 && feedForward != null && kind != TrialKind.INITIAL) {
        feedForward.advance(first, last, kind, inputs);
      }
      if (thread == 0 && choosing) {
        member.choose(last + 1, threads);
      }
      awaitOthers();
      if (remote != null) {
        exchange(remote, first, last);
      }
      for (int partition = thread; partition < end && !connected; partition++) {
        deliver(partitions.get(partition), first, last, kind, joined);
      }
    }

    /** Updates the spike traces at each multiple of the learning interval up to {@code step}. */
    private void advanceTraces(int step, int end) {
      int interval = time.learningInterval();
      for (int next = ((int) tracesReached.get(thread) / interval + 1) * interval; next <= step; next += interval) {
        for (int partition = thread; partition < end; partition++) {
          trainable(partition).advanceTraces(next);
        }
        for (int index = 0; thread == 0 && index < remoteTraces.size(); index++) { // no iterator and no lambda: steps allocate nothing
          remoteTraces.get(index).advanceTo(next);
        }
        if (thread == 0 && feedForward != null) {
          feedForward.advanceTraces(next, inputs);
        }
      }
      for (int partition = thread; partition < end; partition++) {
        tracesReached.set(partition, step);
      }
    }

    /**
     * Updates the weights when all spike traces are ready. Partners are at opposite ends of the network, because neighbours tend to have
     * similar numbers of plastic inputs.
     */
    private void learn(int step, int end) {
      awaitOthers();
      for (int partition = thread; partition < end; partition++) {
        trainable(partition).prepareLearning();
      }
      awaitOthers();
      for (int partition = thread; partition < end; partition++) {
        trainable(partition).learn(step, trainable(partitions.size() - 1 - partition));
      }
      awaitOthers();
    }

    private TrainablePartition trainable(int partition) {
      return (TrainablePartition) partitions.get(partition);
    }

    private void exchange(RemoteSpikes others, int first, int last) {
      long arrived = System.nanoTime();
      nextStep = last + 1;
      if (thread == 0) {
        others.exchange(trial, first, last, Lockstep.this, meanwhile);
        if (kind == TrialKind.TRAINING) {
          addRemoteSpikes(others, first, last);
        }
      } else {
        computeAhead();
      }
      member.awaitOthers();
      processes += System.nanoTime() - arrived;
    }

    /** Computes in advance what the next step needs apart from spikes. This is no part of the time of an exchange. */
    private void computeAhead() {
      long started = System.nanoTime();
      for (int partition = thread; partition < member.end() && nextStep <= steps; partition++) {
        partitions.get(partition).computeAhead(nextStep);
      }
      processes -= System.nanoTime() - started;
    }
  }

  /**
   * Last step of a round. A spike takes effect after one synaptic delay, with the weight that the synapse has in the step of the spike. So
   * spikes are delivered once in every delay and before every update of the weights.
   */
  private int lastStepOfRound(int first, TrialKind kind) {
    int last = Math.min(first + (connected ? LONGEST_ROUND : delay) - 1, steps);
    return kind == TrialKind.TRAINING ? Math.min(last, time.nextUpdate(first) - 1) : last;
  }

  private void addRemoteSpikes(RemoteSpikes others, int first, int last) {
    for (int index = 0; index < remoteRanges; index++) {
      TraceUpdater updater = remoteTraces.get(index);
      for (int step = first; step <= last; step++) {
        SpikeList list = others.spikes(index, step);
        for (int i = 0; i < list.size(); i++) {
          updater.addSpike(list.neuron(i), step);
        }
      }
    }
  }

  /** Delivers short lists together, in {@code joined}, so that the waits for their synapses overlap. */
  private void deliver(Partition own, int first, int last, TrialKind kind, SpikeList joined) {
    for (int step = first; step <= last; step++) {
      for (int number : deliveryOrder) {
        SpikeList list = spikesOf(number, step);
        if (joined.size() + list.size() <= MOST_JOINED) {
          for (int i = 0; i < list.size(); i++) {
            joined.add(list.neuron(i));
          }
        } else {
          own.deliver(step, joined);
          joined.clear();
          own.deliver(step, list);
        }
      }
      own.deliver(step, joined);
      joined.clear();
      if (feedForward != null && kind != TrialKind.INITIAL) {
        own.deliverFeedForward(step, feedForward.spikes(step));
      }
    }
  }

  private SpikeList spikesOf(int source, int step) {
    return source >= 0 || remote == null ? partitions.get(source).spikes(step) : remote.spikes(~source, step);
  }

  /** Aborts all trials: a thread that waits at the barrier, or arrives there later, fails with a {@link NetworkPartLostException}. */
  void abort(Throwable cause) {
    team.abort(cause);
    partitions.forEach(Partition::abort);
  }

  /** First cause of an abort; null if there was none. */
  @Nullable
  Throwable failure() {
    return team.cause();
  }

  @Override
  public int ranges() {
    return partitions.size();
  }

  @Override
  public SpikeList spikes(int index, int step) {
    return partitions.get(index).spikes(step);
  }
}
