package io.entrain.comparison;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.recordings.PartlyObserved;
import io.entrain.recordings.SpikeDatasets;
import io.entrain.recordings.TrialActivity;
import io.entrain.recordings.TrialOverlap;
import io.entrain.recordings.TrialSplit;
import io.entrain.training.PilotRun;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The spikes of a network or a recording in trials, or activity that was recorded in bins.
 *
 * @param periodMs length of the period that is compared, the same in all trials
 * @param binMs length of the bins in which the activity was recorded; 0: single spikes
 * @param antithetic whether the trials of a task come in antithetic pairs, so that only the odd ones are independent of the even ones
 */
public record SpikeTrains(int neurons, double periodMs, double binMs, boolean antithetic, List<Trial> trials) {
  private static final String STIM_OFF = "stim_off_ms";

  public SpikeTrains {
    trials = List.copyOf(trials);
  }

  /** Independent trials. */
  public SpikeTrains(int neurons, double periodMs, double binMs, List<Trial> trials) {
    this(neurons, periodMs, binMs, false, trials);
  }

  /** Single spikes. */
  public SpikeTrains(int neurons, double periodMs, List<Trial> trials) {
    this(neurons, periodMs, 0, trials);
  }

  /**
   * A trial. Spikes are in order of time.
   *
   * @param task task of the trial, from 0
   * @param fold part of the trials for cross-validation, from 0
   * @param timesMs time of each spike, ms from the beginning of the period; spikes outside of the period are left out
   * @param neurons neuron of each spike, from 0
   * @param counts of binned activity: number of spikes in the bin around each time, which may be a fraction; otherwise empty
   * @param observedMs from when and until when each neuron was observed, {@code [2 * neuron + end]}; empty if all were observed throughout
   * @param startsS when the period begins on the clock of its session, or of each session that a pseudo-trial joins; empty or NaN if this
   *     is not known
   */
  public record Trial(int task, int fold, double[] timesMs, int[] neurons, double[] counts, double[] observedMs, double[] startsS) {
    /** Times that differ by less are equal, ms. */
    private static final double ROUNDING_MS = 1e-3;

    /** A trial in which all neurons were observed throughout. */
    public Trial(int task, int fold, double[] timesMs, int[] neurons, double[] counts) {
      this(task, fold, timesMs, neurons, counts, new double[0], new double[0]);
    }

    /** A trial with single spikes. */
    public Trial(int task, int fold, double[] timesMs, int[] neurons) {
      this(task, fold, timesMs, neurons, new double[0]);
    }

    private Trial[] split(int sets, int[] setOf, int[] numbers) {
      int[] sizes = new int[sets];
      for (int neuron : neurons) {
        sizes[setOf[neuron]]++;
      }
      Trial[] parts = Arrays.stream(sizes).mapToObj(size -> new Trial(task, fold, new double[size], new int[size])).toArray(Trial[]::new);
      for (int spike = neurons.length - 1; spike >= 0; spike--) {
        int set = setOf[neurons[spike]];
        int at = --sizes[set];
        parts[set].timesMs[at] = timesMs[spike];
        parts[set].neurons[at] = numbers[neurons[spike]];
      }
      return parts;
    }

    private Trial everyNth(int step) {
      Trial kept = only(spike -> neurons[spike] % step == 0);
      double[] observed = IntStream.range(0, observedMs.length).filter(i -> i / 2 % step == 0).mapToDouble(i -> observedMs[i]).toArray();
      return new Trial(
          task, fold, kept.timesMs, Arrays.stream(kept.neurons).map(neuron -> neuron / step).toArray(), kept.counts, observed, startsS);
    }

    /** The same trial as one of another task. */
    public Trial ofTask(int number) {
      return new Trial(number, fold, timesMs, neurons, counts, observedMs, startsS);
    }

    /** The same trial, whose period begins at this time of its session. */
    public Trial startingAt(double startS) {
      return new Trial(task, fold, timesMs, neurons, counts, observedMs, new double[] {startS});
    }

    /** The same trial without the spikes outside of these observed times. */
    public Trial observedOnly(double[] boundsMs) {
      Trial all = new Trial(task, fold, timesMs, neurons, counts, boundsMs, startsS);
      return all.isComplete() ? all : all.only(i -> timesMs[i] >= boundsMs[2 * neurons[i]] && timesMs[i] < boundsMs[2 * neurons[i] + 1]);
    }

    private Trial from(double beginMs) {
      Trial kept = only(spike -> timesMs[spike] >= beginMs);
      return new Trial(
          task, fold, Arrays.stream(kept.timesMs).map(time -> time - beginMs).toArray(), kept.neurons, kept.counts,
          Arrays.stream(observedMs).map(time -> Math.max(0, time - beginMs)).toArray(),
          Arrays.stream(startsS).map(startS -> startS + beginMs / 1000).toArray());
    }

    private Trial only(IntPredicate chosen) {
      int[] kept = new int[neurons.length];
      int count = 0;
      for (int spike = 0; spike < neurons.length; spike++) {
        kept[count] = spike;
        count += chosen.test(spike) ? 1 : 0;
      }
      kept = Arrays.copyOf(kept, count);
      double[] keptCounts = counts.length == 0 ? counts : Vectors.select(counts, kept);
      return new Trial(task, fold, Vectors.select(timesMs, kept), Vectors.select(neurons, kept), keptCounts, observedMs, startsS);
    }

    static Trial empty(int task, int fold) {
      return new Trial(task, fold, new double[0], new int[0]);
    }

    Trial withoutActivity() {
      return new Trial(task, fold, new double[0], new int[0], new double[0], new double[0], startsS);
    }

    /** Whether all neurons are known to have been observed throughout. */
    public boolean isComplete() {
      return observedMs.length == 0;
    }

    /** Whether a neuron was observed during the whole time, ms. */
    public boolean observes(int neuron, double fromMs, double toMs) {
      return isComplete() || observedMs[2 * neuron] <= fromMs + ROUNDING_MS && observedMs[2 * neuron + 1] >= toMs - ROUNDING_MS;
    }

    /** For how long a neuron was observed in a period of this length, ms. */
    public double observedDurationMs(int neuron, double periodMs) {
      return isComplete() ? periodMs : observedMs[2 * neuron + 1] - observedMs[2 * neuron];
    }

    /** The first bin in which a neuron was observed throughout. */
    public int firstBin(int neuron, double binMs) {
      return isComplete() ? 0 : (int) Math.ceil((observedMs[2 * neuron] - ROUNDING_MS) / binMs);
    }

    /** The bin after the last such one, among so many. */
    public int endBin(int neuron, double binMs, int bins) {
      return isComplete() ? bins : Math.min(bins, (int) ((observedMs[2 * neuron + 1] + ROUNDING_MS) / binMs));
    }

    /** Number of spikes at the time with this index. */
    public double count(int index) {
      return counts.length == 0 ? 1 : counts[index];
    }
  }

  /** The simulated trials of a network with these parameters. */
  public static SpikeTrains of(List<PilotRun.Spikes> simulated, ExperimentConfig config) {
    List<Trial> trials = simulated.stream().map(spikes -> new Trial(spikes.task(), 0, spikes.timesMs(), spikes.neurons())).toList();
    return new SpikeTrains(RecordedUnits.of(config).allNeurons(), config.time().trainDurationMs(), trials);
  }

  public SpikeTrains select(Predicate<Trial> chosen) {
    return new SpikeTrains(neurons, periodMs, binMs, antithetic, trials.stream().filter(chosen).toList());
  }

  /** The trials with these indices. */
  public SpikeTrains select(int[] indices) {
    return new SpikeTrains(neurons, periodMs, binMs, antithetic, Arrays.stream(indices).mapToObj(trials::get).toList());
  }

  /** The task of each trial. */
  public int[] taskOfTrials() {
    return trials.stream().mapToInt(Trial::task).toArray();
  }

  /** Which of the trials share activity. */
  public TrialOverlap overlap() {
    return TrialOverlap.of(trials.stream().map(Trial::startsS).toList(), periodMs / 1000);
  }

  /** Divides the trials into parts without common activity: the preferred part of each trial, unless the overlap forbids it. */
  public TrialSplit divide(int parts, int[] preferred) {
    return TrialSplit.preferring(overlap(), taskOfTrials(), parts, preferred);
  }

  /**
   * One of two halves without common activity. Unless trials overlap, it has every second trial of each task, beginning with its first one
   * ({@code parity} 0) or its second one (1).
   */
  public SpikeTrains half(int parity) {
    return select(divide(2, Arrays.stream(TrialSplit.positionsInTasks(taskOfTrials())).map(i -> i % 2).toArray()).part(parity));
  }

  public SpikeTrains ofTask(int task) {
    return select(trial -> trial.task == task);
  }

  /** The trials of so many tasks. Those without a stimulation come first. */
  public SpikeTrains firstTasks(int count) {
    return select(trial -> trial.task < count);
  }

  /** The trials of a fold, which counts from 1; all trials if it is 0. There may be none. */
  public SpikeTrains inFold(int fold) {
    return select(trial -> fold == 0 || trial.fold == fold - 1);
  }

  /** The trials outside of a fold, which counts from 1; all trials if it is 0. */
  public SpikeTrains withoutFold(int fold) {
    return select(trial -> trial.fold != fold - 1);
  }

  /** The same trials with other numbers of tasks. */
  public SpikeTrains withTasks(IntUnaryOperator taskOf) {
    return new SpikeTrains(
        neurons, periodMs, binMs, antithetic, trials.stream().map(trial -> trial.ofTask(taskOf.applyAsInt(trial.task))).toList());
  }

  /** The part of the period that begins at a time, ms. */
  public SpikeTrains from(double beginMs) {
    return beginMs <= 0
        ? this
        : new SpikeTrains(neurons, periodMs - beginMs, binMs, antithetic, trials.stream().map(trial -> trial.from(beginMs)).toList());
  }

  /** A part of the period that begins at another time in each task, ms. */
  SpikeTrains window(double[] beginMs, double durationMs) {
    return new SpikeTrains(neurons, durationMs, binMs, antithetic, Parallel.map(trials, trial -> {
      double endMs = beginMs[trial.task] + durationMs + binMs / 2;
      return trial.only(spike -> trial.timesMs[spike] < endMs).from(beginMs[trial.task]);
    }));
  }

  /**
   * Some neurons of a network, with new numbers. Times in which neurons were not observed are not kept.
   *
   * @param chosen the old number of each neuron; -1 for one without spikes
   */
  public SpikeTrains ofNeurons(int[] chosen) {
    if (isComplete() && Arrays.equals(chosen, IntStream.range(0, neurons).toArray())) {
      return this;
    }
    int[] numbers = new int[neurons];
    Arrays.fill(numbers, -1);
    IntStream.range(0, chosen.length).filter(i -> chosen[i] >= 0).forEach(i -> numbers[chosen[i]] = i);
    return new SpikeTrains(chosen.length, periodMs, binMs, antithetic, Parallel.map(trials, trial -> {
      Trial kept = trial.only(spike -> numbers[trial.neurons[spike]] >= 0);
      return new Trial(
          trial.task, trial.fold, kept.timesMs, Vectors.select(numbers, kept.neurons), kept.counts, new double[0], trial.startsS);
    }));
  }

  /** Splits the spikes of a network into those of disjoint sets of neurons, which get new numbers. It visits each spike twice. */
  public List<SpikeTrains> split(List<int[]> sets) {
    int[] setOf = new int[neurons];
    int[] numbers = new int[neurons];
    Arrays.fill(setOf, sets.size());
    for (int set = 0; set < sets.size(); set++) {
      for (int i = 0; i < sets.get(set).length; i++) {
        setOf[sets.get(set)[i]] = set;
        numbers[sets.get(set)[i]] = i;
      }
    }
    List<Trial[]> parts = Parallel.map(trials, trial -> trial.split(sets.size() + 1, setOf, numbers));
    return IntStream.range(0, sets.size())
        .mapToObj(set -> new SpikeTrains(sets.get(set).length, periodMs, 0, antithetic, parts.stream().map(trial -> trial[set]).toList()))
        .toList();
  }

  /** Every n-th neuron, with new numbers. */
  public SpikeTrains everyNth(int step) {
    return step == 1
        ? this
        : new SpikeTrains(
            Math.ceilDiv(neurons, step), periodMs, binMs, antithetic, Parallel.map(trials, trial -> trial.everyNth(step)));
  }

  /** Whether all neurons were observed throughout all trials. */
  public boolean isComplete() {
    return trials.stream().allMatch(Trial::isComplete);
  }

  /** The number of trials in which each neuron was observed throughout each bin, {@code [neuron][bin]}. */
  int[][] observedTrials(int bins, double widthMs) {
    int[][] counts = new int[neurons][bins + 1];
    List<Trial> partial = trials.stream().filter(trial -> !trial.isComplete()).toList();
    for (int neuron = 0; neuron < neurons; neuron++) {
      int[] changes = counts[neuron];
      changes[0] = trials.size() - partial.size();
      for (Trial trial : partial) {
        int end = Math.max(0, trial.endBin(neuron, widthMs, bins));
        changes[Math.min(end, trial.firstBin(neuron, widthMs))]++;
        changes[end]--;
      }
      Vectors.accumulate(changes);
      counts[neuron] = Arrays.copyOf(changes, bins);
    }
    return counts;
  }

  /** Whether the activity was recorded in bins, so that single spikes are not known. */
  public boolean binned() {
    return binMs > 0;
  }

  /**
   * As {@link #inFold}, for a fold that the user has named.
   *
   * @throws ConfigException if it has no trials
   */
  SpikeTrains ofFold(int fold) {
    SpikeTrains own = inFold(fold);
    if (fold > 0 && own.trials.isEmpty()) {
      long folds = trials.stream().mapToInt(Trial::fold).distinct().count();
      throw new ConfigException("--fold " + fold + ": the recording has " + folds + (folds == 1 ? " fold" : " folds"));
    }
    return own;
  }

  public int tasks() {
    return trials.stream().mapToInt(Trial::task).max().orElse(0) + 1;
  }

  /**
   * Reads a file as {@code entrain test --spikes} writes it. The period begins after the stimulus and ends with the shortest trial. The
   * attributes {@code neurons} and {@code stim_off_ms} and the tasks may be missing.
   *
   * <p>In a simulation, a spike has the time at which its step ends; so it belongs to the bin that ends at this time. A recorded spike
   * belongs to the bin that begins at its time. Only files of simulations have {@code stim_off_ms}.
   *
   * <p>Files that {@code entrain convert} wrote may have binned activity instead.
   *
   * @throws DataFileException if it is not such a file
   */
  public static SpikeTrains read(Path path) {
    return read(path, "", _ -> true);
  }

  /** The trials outside the chosen folds, which count from 0, are left empty. */
  static SpikeTrains read(Path path, String group, IntPredicate chosenFolds) {
    try (Hdf5File file = Hdf5File.open(path)) {
      if (TrialActivity.isIn(file, group)) {
        return binned(file, group, chosenFolds);
      }
      SpikeDatasets.Content spikes = SpikeDatasets.read(file, group);
      SpikeDatasets table = spikes.trials();
      int[] folds = file.exists(group + SpikeDatasets.FOLD) ? file.ints(group + SpikeDatasets.FOLD) : new int[table.tasks().length];
      if (folds.length != table.tasks().length) {
        throw new DataFileException(path, "dataset " + SpikeDatasets.FOLD, "must have one number for each trial");
      }
      boolean simulated = file.hasAttribute("/", STIM_OFF);
      double skip = simulated ? file.number("/", STIM_OFF) : 0;
      double edge = simulated ? SpikeDatasets.EDGE_MS : -SpikeDatasets.EDGE_MS;
      double period = IntStream.range(0, table.tasks().length).mapToDouble(i -> table.stopMs()[i] - table.startMs()[i] - skip).min()
          .orElseThrow();
      if (!(period > 0)) {
        throw new DataFileException(path, "its trials", "must end later than they and the stimulus begin");
      }
      IntFunction<double[]> observed = PartlyObserved.read(file, group, folds.length, spikes.neurons());
      List<Trial> trials = new ArrayList<>();
      for (int trial = 0; trial < table.tasks().length; trial++) {
        trials.add(
            chosenFolds.test(folds[trial])
                ? trial(spikes, trial, folds[trial], table.startMs()[trial] + skip + edge, period).observedOnly(observed.apply(trial))
                : Trial.empty(table.tasks()[trial], folds[trial]));
      }
      return new SpikeTrains(spikes.neurons(), period, 0, file.hasAttribute("/", SpikeFile.ANTITHETIC), trials);
    }
  }

  private static SpikeTrains binned(Hdf5File file, String group, IntPredicate chosenFolds) {
    TrialActivity activity = TrialActivity.read(file, group);
    double binMs = 1000 * activity.binS();
    IntFunction<double[]> observed = PartlyObserved.read(file, group, activity.tasks().length, activity.neurons());
    List<Trial> trials = Parallel.map(activity.tasks().length, trial -> {
      if (!chosenFolds.test(activity.folds()[trial])) {
        return Trial.empty(activity.tasks()[trial], activity.folds()[trial]);
      }
      float[] ratesHz;
      double[] observedMs;
      synchronized (file) {
        ratesHz = activity.trial().apply(trial);
        observedMs = observed.apply(trial);
      }
      return binnedTrial(activity, trial, ratesHz).observedOnly(observedMs);
    });
    int rows = activity.trial().apply(0).length / activity.neurons();
    return new SpikeTrains(activity.neurons(), rows * binMs, binMs, trials);
  }

  private static Trial binnedTrial(TrialActivity activity, int number, float[] ratesHz) {
    int[] filled = new int[ratesHz.length];
    int count = 0;
    for (int i = 0; i < ratesHz.length; i++) {
      if (ratesHz[i] != 0) {
        filled[count++] = i;
      }
    }
    Trial trial = new Trial(activity.tasks()[number], activity.folds()[number], new double[count], new int[count], new double[count]);
    for (int next = 0; next < count; next++) {
      int row = filled[next] / activity.neurons();
      trial.timesMs[next] = (row + 0.5) * (1000 * activity.binS());
      trial.neurons[next] = filled[next] % activity.neurons();
      trial.counts[next] = ratesHz[filled[next]] * activity.binS();
    }
    return trial;
  }

  private static Trial trial(SpikeDatasets.Content spikes, int trial, int fold, double start, double period) {
    int first = (int) spikes.trials().offsets()[trial];
    int end = (int) spikes.trials().offsets()[trial + 1];
    double[] own = new double[end - first];
    int[] ofSpike = new int[own.length];
    int count = 0;
    for (int spike = first; spike < end; spike++) {
      double time = spikes.timesMs()[spike] - start;
      if (time >= 0 && time < period) {
        own[count] = time;
        ofSpike[count++] = spikes.neuronOfSpike()[spike];
      }
    }
    int task = spikes.trials().tasks()[trial];
    return count == own.length
        ? new Trial(task, fold, own, ofSpike)
        : new Trial(task, fold, Arrays.copyOf(own, count), Arrays.copyOf(ofSpike, count));
  }
}
