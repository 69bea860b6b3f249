package io.entrain.cluster.supervisor;

import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.EpochKind;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunStateException;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.supervisor.JournalActor.Origin;
import io.entrain.cluster.supervisor.TrainingSupervisor.Effect;
import io.entrain.training.PlannedLoop;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.checkpoint.TaskCorrelations;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A run whose journal, nodes, users and clock are simulated around a real {@link RunLeader}. Messages of one sender arrive in order, those
 * of different senders in any order. Losses and failures are random, and end after some time, so that the run must end, too.
 */
final class SimulatedRun {
  private static final int LOOPS = 6;
  private static final int DISTURBED_STEPS = 150;
  private static final int MAX_STEPS = 3000;
  private static final ExperimentDigest DIGEST = ExperimentDigest.NONE;

  private final SplittableRandom random;
  private final RunLeader leader;
  private final List<Object> history = new ArrayList<>();
  private final List<Queue<Runnable>> senders = new ArrayList<>();
  private final Queue<Runnable> toJournal = sender();
  private final Queue<Runnable> fromJournal = sender();
  private final Queue<Runnable> fromNodes = sender();
  private final Queue<Runnable> timer = sender();
  private final Journal journal = new Journal();
  private Duration now = Duration.ZERO;
  private int steps;
  private Epoch epoch;
  private long highestEpoch;
  private boolean nodesReserved;
  private final Set<String> answers = new HashSet<>();
  private int operations;
  private boolean handedOver;
  /** The loss that the leader is processing: the number of the lost epoch, or the message if it had none. */
  private Object loss;
  private final Set<Object> countedLosses = new HashSet<>();
  private RunState end;

  SimulatedRun(RunSetup setup, long seed) {
    random = new SplittableRandom(seed);
    leader = new RunLeader(setup);
    leader.begin().forEach(this::perform);
  }

  private Queue<Runnable> sender() {
    Queue<Runnable> queue = new ArrayDeque<>();
    senders.add(queue);
    return queue;
  }

  /** All phases, messages and effects so far. */
  List<Object> history() {
    return history;
  }

  /** Runs until the leader has ended. Returns the last state of the run. */
  RunState toItsEnd() {
    while (leader.phase() != RunPhase.NoEpoch.ENDED) {
      require(++steps < MAX_STEPS, "the run does not end");
      now = now.plusMillis(random.nextInt(20));
      if (chance(0.05) || nothingIsOnItsWay()) {
        user();
      } else {
        List<Queue<Runnable>> waiting = senders.stream().filter(queue -> !queue.isEmpty()).toList();
        waiting.get(random.nextInt(waiting.size())).remove().run();
      }
    }
    require(epoch == null || epoch.closed, "the last epoch must be closed");
    require(!nodesReserved, "the nodes must be released");
    if (!handedOver) {
      require(answers.size() == operations, "every operation must be answered");
      require(end != null, "the end must be reported");
    }
    return journal.state;
  }

  private boolean nothingIsOnItsWay() {
    boolean idle = senders.stream().allMatch(Queue::isEmpty);
    if (idle) {
      require(journal.state == RunState.PAUSED, "nothing happens, but the run is " + journal.state);
    }
    return idle;
  }

  private static void require(boolean condition, String rule) {
    if (!condition) {
      throw new AssertionError(rule);
    }
  }

  private boolean disturbed() {
    return steps < DISTURBED_STEPS;
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  /** A user's operation. After some time, users only resume the run. */
  private void user() {
    if (disturbed() && chance(0.02)) {
      handedOver = true;
      deliver(TrainingSupervisor.HandOver.HAND_OVER);
    } else if (disturbed() && chance(0.01)) {
      deliver(new TrainingSupervisor.Abandon("directory removed"));
    } else {
      OperationKind[] kinds = OperationKind.values();
      boolean ending = chance(0.9);
      OperationKind kind = disturbed() ? kinds[random.nextInt(ending ? 3 : kinds.length)] : OperationKind.RESUME;
      deliver(new TrainingSupervisor.Request(kind, Integer.toString(++operations)));
    }
  }

  private void deliver(TrainingSupervisor.Command command) {
    history.add(leader.phase());
    history.add(command);
    loss =
        switch (command) {
          case TrainingSupervisor.FromEpoch(EpochActor.EpochFailed failed) -> failed.epoch();
          case TrainingSupervisor.FromJournal(JournalActor.Failed(var _, JournalActor.OfEpoch late)) -> late.epoch();
          case TrainingSupervisor.FromJournal(JournalActor.Failed _),TrainingSupervisor.FromNodes(NodeProtocol.LeftOut _) ->
              "message " + history.size();
          default -> null;
        };
    leader.on(command, now).forEach(this::perform);
  }

  private void perform(Effect effect) {
    history.add(effect);
    switch (effect) {
      case Effect.Report(TrainingEvent event) -> check(event);
      case Effect.ToJournal(JournalActor.Command command) -> {
        if (command instanceof JournalActor.OfEpoch current) {
          require(current.epoch() == epoch.number && !epoch.closed, "only the current epoch may write");
        }
        toJournal.add(() -> journal.on(command));
      }
      case Effect.OpenEpoch(var order, var _) -> {
        require(epoch == null || epoch.closed, "there may be only one epoch at a time");
        require(order.epoch() > highestEpoch, "the numbers of epochs must ascend");
        require(nodesReserved, "an epoch needs nodes");
        highestEpoch = order.epoch();
        epoch = new Epoch(order.epoch());
      }
      case Effect.ToEpoch(EpochActor.Command command) -> epoch.on(command);
      case Effect.RecoverAfter _ -> {
        timer.clear();
        timer.add(() -> deliver(TrainingSupervisor.Recover.RECOVER));
      }
      case Effect.ToNodes(NodeProtocol.Use use) -> throw new AssertionError(use);
      case Effect.ToNodes(NodeProtocol.Waited _) -> {}
      case Effect.ToNodes(NodeProtocol.TestWriting(Failure failure)) -> {
        require(epoch == null || epoch.closed, "nothing may be written while the nodes are tested");
        require(!handedOver, "a node that hands over must not wait for others, which may wait for its end");
        fromNodes.clear();
        answerOfNodes(chance(0.9) ? new NodeProtocol.LeftOut("b cannot write") : new NodeProtocol.Unusable(failure));
      }
      case Effect.ToNodes(NodeProtocol.Reserve _) -> {
        nodesReserved = true;
        fromNodes.clear();
        if (chance(0.2)) {
          answerOfNodes(new NodeProtocol.Waiting("waiting for nodes"));
        }
        answerOfNodes(new NodeProtocol.Reserved(List.of(member("a"), member("b"))));
        if (disturbed() && chance(0.2)) {
          answerOfNodes(new NodeProtocol.Changed("c joined", Cause.PROGRESS));
        }
      }
      case Effect.ToNodes(NodeProtocol.Release _) -> nodesReserved = false;
    }
  }

  private void answerOfNodes(NodeProtocol.Answer answer) {
    fromNodes.add(() -> deliver(new TrainingSupervisor.FromNodes(answer)));
  }

  private static Member member(String name) {
    return new Member(NodeFacts.alone(name, 1, 1), null);
  }

  private void check(TrainingEvent event) {
    require(end == null, "the end must be the last event");
    switch (event) {
      case TrainingEvent.Answered(String operation, boolean _, String _) ->
          require(answers.add(operation), "an operation must be answered once");
      case TrainingEvent.Recovering _ -> {
        require(loss != null && countedLosses.add(loss), "each loss must be counted once");
      }
      case TrainingEvent.Ended(RunState state) -> end = state;
      case TrainingEvent.Failed _ -> end = RunState.FAILED;
      default -> {}
    }
  }

  /** The nodes of an epoch. Each request is answered after some time, unless a node is lost. */
  private final class Epoch {
    private final long number;
    private final Queue<Runnable> answers = sender();
    private boolean closed;
    private boolean lost;
    private boolean running;
    private boolean copying;
    private boolean writing;

    Epoch(long number) {
      this.number = number;
      answer(new EpochActor.ShardsReady(number, 1, 0, DIGEST), () -> {});
    }

    void on(EpochActor.Command command) {
      require(!closed, "a closed epoch gets no commands");
      switch (command) {
        case EpochActor.RunLoop loop -> {
          require(!running && !copying, "the nodes are busy");
          running = true;
          answer(new EpochActor.LoopCompleted(number, loop.loop(), List.of(), List.of(), Map.of()), () -> running = false);
        }
        case EpochActor.Save _ -> {
          require(!running && !copying && !writing, "the nodes are busy");
          copying = true;
          writing = true;
          answer(new EpochActor.StateCopied(number), () -> copying = false);
          answer(new EpochActor.PartsSaved(number, List.of()), () -> writing = false);
        }
        case EpochActor.Close _ -> closed = true;
        default -> throw new AssertionError(command);
      }
    }

    private void answer(EpochActor.Event event, Runnable before) {
      answers.add(() -> {
        if (lost) {
          return;
        }
        before.run();
        lost = disturbed() && chance(0.05);
        if (lost && !closed) {
          closed = true;
          deliver(new TrainingSupervisor.FromEpoch(new EpochActor.EpochFailed(number, Failure.loss("a node was lost"))));
        } else {
          deliver(new TrainingSupervisor.FromEpoch(event));
        }
      });
    }
  }

  /** Decides like {@link RunJournal}, but at random when a checkpoint is due, and has no files. */
  private final class Journal {
    private RunState state = RunState.QUEUED;
    private long claimed;
    private long current;
    private int loop;
    private int unsaved;
    private int saving;
    private int saved;
    private boolean loopRunning;

    private void emit(JournalActor.Event event) {
      fromJournal.add(() -> deliver(new TrainingSupervisor.FromJournal(event)));
    }

    void on(JournalActor.Command command) {
      if (command instanceof JournalActor.OfEpoch late && late.epoch() != current) {
        return;
      }
      if (disturbed() && chance(0.02)) {
        FailureKind kind =
            chance(0.1) ? FailureKind.STORAGE_FULL : chance(0.3) ? FailureKind.STORAGE_REFUSED : FailureKind.STORAGE_UNREACHABLE;
        refuse(command, new Failure(kind, "the disk does not respond", null));
        return;
      }
      try {
        carryOut(command);
      } catch (RunStateException e) {
        refuse(command, Failure.of(e));
      }
    }

    private void carryOut(JournalActor.Command command) {
      switch (command) {
        case JournalActor.BeginEpoch _, JournalActor.RejectCheckpoint _ -> {
          current = ++claimed;
          loop = saved;
          unsaved = 0;
          saving = 0;
          loopRunning = false;
          CheckpointId restore = saved == 0 ? null : new CheckpointId(saved, 0);
          emit(new JournalActor.EpochPrepared(current, EpochKind.TRAINING, restore, LedJob.ENTRY.queued()));
        }
        case JournalActor.ShardsReady _ -> {
          if (state.canTrain()) {
            if (state != RunState.RUNNING) {
              enter(state.require(RunCommand.START), Origin.Progress.PROGRESS);
            }
            proceed(NextStep.CONTINUE);
          }
        }
        case JournalActor.RecordLoop(long _, var summary, var _, NextStep step) -> {
          require(summary.loop() == loop, "loops must be recorded in order");
          loopRunning = false;
          unsaved = loop;
          saveOrContinue(step);
        }
        case JournalActor.SkipLoop(long _, NextStep step) -> {
          loopRunning = false;
          loop--;
          saveOrContinue(step);
        }
        case JournalActor.Copied(long _, NextStep step) -> {
          if (!loopRunning && saving > 0) {
            saveOrContinue(step);
          }
        }
        case JournalActor.Publish(long _, var _, NextStep step) -> {
          saved = saving;
          saving = 0;
          emit(new JournalActor.Saved(saved));
          if (!loopRunning) {
            saveOrContinue(step);
          }
        }
        case JournalActor.Proceed(NextStep step) -> proceed(step);
        case JournalActor.Change(RunCommand change, Origin origin) -> enter(state.require(change), origin);
      }
    }

    private void refuse(JournalActor.Command command, Failure failure) {
      if (command instanceof JournalActor.Change(RunCommand _, Origin.User(String operation))) {
        emit(new JournalActor.ChangeRefused(operation, failure.message()));
      } else {
        emit(new JournalActor.Failed(failure, command));
      }
    }

    private void enter(RunState next, Origin origin) {
      state = next;
      emit(new JournalActor.Changed(state, origin));
    }

    private void saveOrContinue(NextStep step) {
      if (unsaved > 0 && (step != NextStep.CONTINUE || loop == LOOPS || chance(0.3))) {
        if (saving == 0) {
          saving = unsaved;
          unsaved = 0;
          emit(new JournalActor.SaveRequested(new CheckpointId(saving, current), true));
        }
      } else if (saving == 0 || (step == NextStep.CONTINUE || step == NextStep.SAVE) && loop < LOOPS) {
        proceed(step);
      }
    }

    private void proceed(NextStep step) {
      if (step == NextStep.HOLD && loop < LOOPS) {
        emit(JournalActor.Held.HELD);
      } else if (step == NextStep.END || loop == LOOPS) {
        if (state == RunState.PAUSED) {
          state = state.require(RunCommand.RESUME);
        }
        enter(state.require(RunCommand.COMPLETE), Origin.Progress.PROGRESS);
      } else {
        loopRunning = true;
        emit(new JournalActor.Next(new PlannedLoop(++loop, 0, false, 0), TaskCorrelations.none(1)));
      }
    }
  }
}
