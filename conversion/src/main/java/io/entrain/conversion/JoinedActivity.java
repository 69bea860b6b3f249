package io.entrain.conversion;

import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.ConvertedRecording.Timing;
import io.entrain.recording.PartlyObserved;
import io.entrain.recording.RecordedActivity;
import io.entrain.recording.SessionPart;
import io.entrain.recording.TrialActivity;
import io.entrain.recording.TrialSpikes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The trials of all sessions with a value for every neuron in every trial. Releases before 0.6.0 stored the sessions of one source only in
 * this form, and programs may read it. Its size grows with the square of the number of sessions, so Entrain does not use it.
 */
final class JoinedActivity {
  /** The largest product of the numbers of neurons and trials for which it is stored. */
  private static final long MAX_PAIRS = 10_000_000;

  /** A trial of a session. {@code row}: in the table of trials. */
  private record Trial(SessionPart part, RecordedActivity activity, int index, int row) {
    RecordedActivity inner() {
      return activity instanceof PartlyObserved partly ? partly.activity() : activity;
    }
  }

  private final int neurons;
  private final Timing timing;
  private final List<Trial> trials = new ArrayList<>();
  private final int[] tasks;
  private final int[] folds;

  private JoinedActivity(Session recording, List<SessionPart> parts, List<RecordedActivity> sessions) {
    neurons = recording.neurons().rows();
    timing = recording.timing();
    double[] task = recording.trials().numbers(ConvertedRecording.TASK);
    Comparator<Integer> byTask = Comparator.comparingDouble((Integer row) -> task[row]).thenComparingInt(row -> row);
    for (int i = 0; i < parts.size(); i++) {
      List<Integer> rows = Arrays.stream(parts.get(i).trials()).filter(row -> task[row] > 0).boxed().sorted(byTask).toList();
      for (int index = 0; index < rows.size(); index++) {
        trials.add(new Trial(parts.get(i), sessions.get(i), index, rows.get(index)));
      }
    }
    trials.sort(Comparator.comparing(Trial::row, byTask));
    tasks = trials.stream().mapToInt(trial -> (int) task[trial.row] - 1).toArray();
    folds = trials.stream()
        .mapToInt(trial -> (trial.inner() instanceof TrialSpikes own ? own.folds() : ((TrialActivity) trial.inner()).folds())[trial.index])
        .toArray();
  }

  /** Empty if it would be too large, or if some sessions have spike times and others bins. */
  static Optional<RecordedActivity> of(Session recording, List<SessionPart> parts, List<RecordedActivity> sessions) {
    JoinedActivity all = new JoinedActivity(recording, parts, sessions);
    boolean mixed = all.trials.stream().map(trial -> trial.inner().getClass()).distinct().count() > 1;
    if (mixed || (long) all.neurons * all.tasks.length > MAX_PAIRS) {
      return Optional.empty();
    }
    RecordedActivity activity = all.trials.getFirst().inner() instanceof TrialSpikes ? all.spikes() : all.bins();
    return Optional.of(new PartlyObserved(activity, all.tasks.length, index -> all.observedMs(all.trials.get(index))));
  }

  private TrialSpikes spikes() {
    int[] counts = trials.stream().mapToInt(trial -> ((TrialSpikes) trial.inner()).counts()[trial.index]).toArray();
    return new TrialSpikes(((TrialSpikes) trials.getFirst().inner()).periodMs(), tasks, folds, counts, index -> {
      Trial trial = trials.get(index);
      long[] spikes = ((TrialSpikes) trial.inner()).trial().apply(trial.index);
      return Arrays.stream(spikes).map(spike -> TrialSpikes.renumber(spike, trial.part.neurons())).toArray();
    });
  }

  private TrialActivity bins() {
    int[] parts = trials.stream().mapToInt(trial -> ((TrialActivity) trial.inner()).parts()).distinct().toArray();
    return new TrialActivity(
        neurons, timing.binWidthS(), tasks, folds, index -> ratesHz(trials.get(index), TrialActivity::trial),
        parts.length == 1 ? parts[0] : 1, index -> ratesHz(trials.get(index), TrialActivity::fine));
  }

  private float[] ratesHz(Trial trial, Function<TrialActivity, IntFunction<float[]>> rates) {
    float[] own = rates.apply((TrialActivity) trial.inner()).apply(trial.index);
    float[] all = new float[own.length / trial.part.neurons().length * neurons];
    Arrays.fill(all, Float.NaN);
    trial.part.copy(own, all);
    return all;
  }

  private double[] observedMs(Trial trial) {
    double[] own = trial.activity instanceof PartlyObserved partly ? partly.observedMs().apply(trial.index) : new double[0];
    double[] all = new double[2 * neurons];
    for (int i = 0; i < 2 * trial.part.neurons().length; i++) {
      all[2 * trial.part.neurons()[i / 2] + i % 2] = own.length > 0 ? own[i] : i % 2 * 1000 * timing.rows() * timing.binWidthS();
    }
    return all;
  }
}
