package io.entrain.fit.rates;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.recordings.SessionPart;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The neurons whose rates are estimated together, with their training trials: a session, or several small ones with the same tasks.
 * Denoising gains from other neurons with similar responses, and does not need them to be simultaneous. So the k-th trials of a task in
 * all of these sessions are taken as one pseudo-trial, which costs no more than the sessions do.
 */
final class PseudoPopulation {
  /** Sessions are joined up to this number of neurons. */
  private static final int MAX_NEURONS = 500;

  /**
   * A session.
   *
   * @param binMs the width of the bins of its activity; 0 for spike times
   * @param rare the control conditions of which it has too few training trials to know their noise
   */
  private record Member(TrainingTrials trials, double binMs, List<Integer> rare) {
    private int[] neurons() {
      return trials.part().neurons();
    }
  }

  private final List<Member> members;
  private final SessionPart part;
  /** The estimates by their number of rows. */
  private final Map<Integer, DenoisedRates> estimates = new ConcurrentHashMap<>();

  private PseudoPopulation(List<Member> members) {
    this.members = members;
    SessionPart first = members.getFirst().trials.part();
    int[] neurons = members.stream().flatMapToInt(member -> Arrays.stream(member.neurons())).toArray();
    part = new SessionPart(first.name(), first.group(), neurons, first.trials(), first.tasks());
  }

  /** Divides all sessions of a recording. The result is empty if no control condition was repeated, because no noise is known then. */
  static List<PseudoPopulation> of(TrainingSet training) {
    int controls = training.description().undisturbedTasks();
    List<Member> sessions = SessionPart.map(training.sessions(), session -> member(session, controls));
    boolean repeated = sessions.stream()
        .anyMatch(member -> Arrays.stream(member.trials.part().tasks()).anyMatch(task -> task < controls && !member.rare.contains(task)));
    return repeated ? group(sessions) : List.of();
  }

  /** The one whose members have these names. */
  static PseudoPopulation of(TrainingSet training, List<String> sessions) {
    int controls = training.description().undisturbedTasks();
    return new PseudoPopulation(sessions.stream().map(name -> member(training.session(name), controls)).toList());
  }

  private static Member member(TrainingTrials session, int controls) {
    SpikeTrains trials = session.outline();
    List<Integer> rare = Arrays.stream(session.part().tasks()).filter(task -> task < controls)
        .filter(task -> trials.ofTask(task).trials().size() < RareConditions.MIN_TRIALS).boxed().toList();
    return new Member(session, trials.binMs(), rare);
  }

  private static List<PseudoPopulation> group(List<Member> sessions) {
    List<List<Member>> all = new ArrayList<>();
    Map<List<Object>, List<Member>> growing = new HashMap<>();
    for (Member session : sessions) {
      List<Object> kind = List.of(IntBuffer.wrap(session.trials.part().tasks()), session.binMs, session.rare);
      List<Member> alike = growing.get(kind);
      if (alike == null || alike.stream().mapToInt(member -> member.neurons().length).sum() + session.neurons().length > MAX_NEURONS) {
        alike = new ArrayList<>();
        growing.put(kind, alike);
        all.add(alike);
      }
      alike.add(session);
    }
    return all.stream().map(PseudoPopulation::new).toList();
  }

  /** Its neurons and tasks. */
  SessionPart part() {
    return part;
  }

  double binMs() {
    return members.getFirst().binMs;
  }

  /** The positions of the neurons of a session among its own; empty if the session is no member. */
  Optional<int[]> columnsOf(SessionPart session) {
    int first = 0;
    for (Member member : members) {
      if (member.trials.part().name().equals(session.name())) {
        return Optional.of(IntStream.range(first, first + member.neurons().length).toArray());
      }
      first += member.neurons().length;
    }
    return Optional.empty();
  }

  /** The estimate for its tasks without a stimulation. {@code undisturbedTasks}: their number in the recording. */
  DenoisedRates denoised(int undisturbedTasks, int rows, double rowMs) {
    int controls = (int) Arrays.stream(part.tasks()).filter(task -> task < undisturbedTasks).count();
    return estimates.computeIfAbsent(rows, _ -> new DenoisedRates(() -> trials(undisturbedTasks), controls, rows, rowMs));
  }

  /** The names of its sessions. */
  List<String> sessions() {
    return members.stream().map(member -> member.trials.part().name()).toList();
  }

  /** Reads the training trials of the first {@code tasks} tasks of the recording. They get its own numbers of tasks. */
  SpikeTrains trials(int tasks) {
    List<SpikeTrains> sessions = members.stream()
        .map(one -> one.trials.readWithPredicted().firstTasks(tasks).withTasks(part::ownTask))
        .toList();
    SpikeTrains first = sessions.getFirst();
    return sessions.size() == 1
        ? first
        : new SpikeTrains(
            part.neurons().length, first.periodMs(), first.binMs(),
            IntStream.range(0, part.tasks().length).boxed().flatMap(task -> pseudoTrials(sessions, task)).toList());
  }

  private Stream<Trial> pseudoTrials(List<SpikeTrains> sessions, int task) {
    List<SpikeTrains> own = sessions.stream().map(session -> session.ofTask(task)).toList();
    return IntStream.range(0, own.stream().mapToInt(session -> session.trials().size()).max().orElse(0))
        .mapToObj(index -> pseudoTrial(own, task, index));
  }

  /** The neurons of a session with fewer trials count as not observed. */
  private Trial pseudoTrial(List<SpikeTrains> sessions, int task, int index) {
    record Spike(double timeMs, int neuron, double count) {}

    List<Spike> spikes = new ArrayList<>();
    double[] observedMs = new double[2 * part.neurons().length];
    double[] startsS = Vectors.of(sessions.size(), _ -> Double.NaN);
    int first = 0;
    for (int member = 0; member < sessions.size(); member++) {
      SpikeTrains session = sessions.get(member);
      if (index < session.trials().size()) {
        Trial trial = session.trials().get(index);
        System.arraycopy(trial.startsS(), 0, startsS, member, trial.startsS().length);
        for (int spike = 0; spike < trial.neurons().length; spike++) {
          spikes.add(new Spike(trial.timesMs()[spike], first + trial.neurons()[spike], trial.count(spike)));
        }
        for (int i = 0; i < 2 * session.neurons(); i++) {
          observedMs[2 * first + i] = trial.isComplete() ? i % 2 * session.periodMs() : trial.observedMs()[i];
        }
      }
      first += session.neurons();
    }
    spikes.sort(Comparator.comparingDouble(Spike::timeMs));
    return new Trial(
        task, 0, spikes.stream().mapToDouble(Spike::timeMs).toArray(), spikes.stream().mapToInt(Spike::neuron).toArray(),
        binMs() > 0 ? spikes.stream().mapToDouble(Spike::count).toArray() : new double[0], observedMs, startsS);
  }
}
