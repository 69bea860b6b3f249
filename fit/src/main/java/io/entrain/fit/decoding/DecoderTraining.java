package io.entrain.fit.decoding;

import io.entrain.attributes.Indices;
import io.entrain.comparison.SpikeTrains;
import io.entrain.config.catalog.SimilarNames;
import io.entrain.engine.parallel.Parallel;
import io.entrain.files.SafeText;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.fit.decoding.CrossValidatedRidge.Sample;
import io.entrain.fit.decoding.DecodedVariable.Kind;
import io.entrain.fit.method.FitMethod;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialSignals;
import io.entrain.recordings.TrialSplit;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutWeights.Counts;
import io.entrain.training.readout.ReadoutWeights.Window;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The training trials of a decoder: those without a stimulation that have a value of its variable. Thread-safe. */
public final class DecoderTraining {
  private static final int MIN_TRIALS = 2 * CrossValidatedRidge.PARTS;

  /** The limit of the units times the windows of one regression. Its memory grows with the square of this number. */
  private static final int MAX_PREDICTORS = 5000;

  /** A signal is learned at about so many times of all trials together, at most. */
  private static final int MAX_SAMPLES = 20_000;

  private static final int MAX_NAMES = 12;

  private final DecodedVariable variable;
  private final int units;
  private final int[] rows;
  private final List<DecodedTrial> trials;
  private final TrialSplit split;

  private DecoderTraining(DecodedVariable variable, SpikeTrains all, int[] allRows) {
    this.variable = variable;
    units = all.neurons();
    List<Optional<float[][]>> wanted = Parallel.map(allRows.length, i -> variable.wanted().apply(allRows[i]));
    int[] known = Indices.where(allRows.length, i -> wanted.get(i).isPresent());
    rows = Arrays.stream(known).map(i -> allRows[i]).toArray();
    trials =
        Arrays.stream(known).mapToObj(i -> new DecodedTrial(all.trials().get(i), all.binMs(), wanted.get(i).orElseThrow(), 1)).toList();
    requireEnough();
    split = all.select(known)
        .divide(CrossValidatedRidge.PARTS, IntStream.range(0, known.length).map(i -> i % CrossValidatedRidge.PARTS).toArray());
  }

  /** Finds the variable in a recording. Throws a {@code ConfigException} with the cause if it cannot be decoded. */
  public static DecoderTraining of(TrainingSet training, DecoderChoices choices) {
    return of(training, choices, choices);
  }

  /** The trials to which a stored decoder was fitted. */
  public static DecoderTraining of(TrainingSet training, Readout stored) {
    return of(training, DecoderChoices.ofColumn(stored, training.description().timing().startS()), DecoderChoices.ofSignal(stored));
  }

  /** {@code ofSignal}: takes the place of the choices if their name is that of a signal. */
  private static DecoderTraining of(TrainingSet training, DecoderChoices choices, DecoderChoices ofSignal) {
    List<TrainingTrials> sessions = training.sessions();
    if (sessions.isEmpty()) {
      throw DecodedVariable.refusal(choices.name(), "needs single trials, but " + training.path() + " has mean rates only");
    } else if (sessions.size() > 1) {
      throw DecodedVariable.refusal(
          choices.name(),
          "needs units that were recorded in the same trials, but %s pools %d sessions; fit one of them"
              .formatted(training.path(), sessions.size()));
    }
    Session recording = training.description();
    TrainingTrials session = sessions.getFirst();
    SpikeTrains controls = session.readControlsAnd(List.of());
    double[] learned = session.select(Arrays.stream(session.part().storedRows(recording)).asDoubleStream().toArray());
    int[] rows = Arrays.stream(learned, 0, controls.trials().size()).mapToInt(row -> (int) row).toArray(); // stimulated ones come last
    return new DecoderTraining(variable(training, choices, ofSignal, controls, rows), controls, rows);
  }

  /** If a column and a signal have the name, the signal is meant, unless it only repeats the column. */
  private static DecodedVariable variable(
      TrainingSet training, DecoderChoices choices, DecoderChoices ofSignal, SpikeTrains trials, int[] rows) {
    Session recording = training.description();
    Optional<TrialSignals> signals = FitMethod.learnsMeanResponsesOf(recording) ? Optional.empty() : Optional.of(training.signals());
    List<String> names = signals.stream().flatMap(all -> all.layout().signals().stream()).map(SignalLayout.Signal::name).toList();
    boolean isColumn = recording.trials().has(choices.name());
    if (names.contains(choices.name())) {
      SignalVariable signal = new SignalVariable(ofSignal, signals.orElseThrow(), names.indexOf(choices.name()));
      if (!isColumn || !signal.isConstantIn(rows)) {
        return signal.variable();
      }
    } else if (!isColumn) {
      List<String> known = Stream.concat(names.stream(), recording.trials().columns().stream()).distinct().toList();
      throw DecodedVariable.refusal(
          choices.name(),
          "must be a signal or a column of the trials (" + SafeText.list(known, MAX_NAMES, SafeText::printable) + ")"
              + SimilarNames.hint(choices.name(), known));
    }
    Period trial = new Period(0, recording.timing().lengthS()).plus(recording.timing().startS());
    return new ColumnVariable(choices, ColumnVariable.labels(recording.trials().texts(choices.name())), trials, rows, trial).variable();
  }

  private void requireEnough() {
    int windows = variable.windows().getFirst().size();
    if ((long) units * windows > MAX_PREDICTORS) {
      throw DecodedVariable.refusal(
          variable.name(),
          "can read at most %d units in %s, but there are %d; convert fewer with `keep_units`"
              .formatted(MAX_PREDICTORS / windows, windows == 1 ? "a window" : windows + " windows", units));
    }
    for (int regression = 0; regression < variable.regressions(); regression++) {
      int[] times = variable.timesOf(regression);
      long observed = trials.stream().filter(trial -> Arrays.stream(times).anyMatch(time -> observes(trial, time))).count();
      if (observed < MIN_TRIALS) {
        String when = observed == trials.size() || variable.kind() == Kind.SIGNAL
            ? ""
            : " in which units were observed from " + variable.periods().get(regression).text();
        throw DecodedVariable
            .refusal(variable.name(), "needs at least %d training trials%s, but has %d".formatted(MIN_TRIALS, when, observed));
      }
    }
    float[] first = trials.getFirst().wanted()[0];
    if (trials.stream().flatMap(trial -> Arrays.stream(trial.wanted())).allMatch(values -> Arrays.equals(values, first))) {
      throw DecodedVariable.refusal(variable.name(), "does not vary in the training trials, so there is nothing to decode");
    }
  }

  private boolean observes(DecodedTrial trial, int time) {
    return DecodedTrial.observes(trial.spikes(), units, variable.windows().get(time));
  }

  public DecodedVariable variable() {
    return variable;
  }

  public int units() {
    return units;
  }

  /** The rows of the trials in their table. */
  public int[] rows() {
    return rows.clone();
  }

  /** The rows of the trials of a task. */
  public int[] rowsOf(int task) {
    return IntStream.range(0, rows.length).filter(i -> trials.get(i).spikes().task() == task).map(i -> rows[i]).toArray();
  }

  /** Among the counts from which outputs are computed, the share of those whose unit was not observed. */
  public double unobservedShare() {
    long all = 0;
    long unobserved = 0;
    for (DecodedTrial trial : trials) {
      for (int time : Indices.where(variable.timesMs().length, each -> observes(trial, each))) {
        for (Window window : variable.windows().get(time)) {
          all += units;
          for (int unit = 0; !trial.spikes().isComplete() && unit < units; unit++) {
            unobserved += trial.spikes().observes(unit, window.fromMs(), window.toMs()) ? 0 : 1;
          }
        }
      }
    }
    return (double) unobserved / all;
  }

  /** Fits a decoder that gives some units no weight. At least one unit must remain. */
  public Decoder fitWithout(BitSet omitted) {
    int[] used = Indices.where(units, unit -> !omitted.get(unit));
    int channels = variable.channels().size();
    int sets = variable.periods().size();
    double[][][] weights = new double[sets][units][channels];
    double[][] meanCounts = new double[sets][units];
    double[][] constants = new double[variable.timesMs().length][];
    for (int regression = 0; regression < variable.regressions(); regression++) {
      int[] times = variable.timesOf(regression);
      CrossValidatedRidge ridge = CrossValidatedRidge.of(balanced(samples(times, used)));
      int predictor = 0;
      for (Window window : variable.windows().get(times[0])) {
        for (int unit : used) {
          for (int channel = 0; channel < channels; channel++) {
            weights[window.set()][unit][channel] = ridge.weights()[channel][predictor];
          }
          meanCounts[window.set()][unit] = ridge.means()[predictor++];
        }
      }
      Arrays.stream(times).forEach(time -> constants[time] = ridge.constants());
    }
    return new Decoder(variable, new Counts(variable.windows().stream().flatMap(List::stream).toList(), weights, constants), meanCounts);
  }

  /** If the times of all trials are too many, each trial gives every n-th of them, beginning with another one than the trial before. */
  private List<Sample> samples(int[] times, int[] used) {
    int stride = Math.clamp(Math.ceilDiv((long) trials.size() * times.length, MAX_SAMPLES), 1, times.length);
    return Parallel.map(trials.size(), index -> {
      DecodedTrial trial = trials.get(index);
      int[] observed = Indices.where(times, time -> observes(trial, time));
      List<Sample> own = new ArrayList<>();
      for (int i = index % Math.clamp(observed.length, 1, stride); i < observed.length; i += stride) {
        own.add(new Sample(predictors(trial, observed[i], used), trial.wanted()[observed[i]], 1, split.partOf(index)));
      }
      return own;
    }).stream().flatMap(List::stream).toList();
  }

  private float[] predictors(DecodedTrial trial, int time, int[] used) {
    List<Window> windows = variable.windows().get(time);
    float[] predictors = new float[windows.size() * used.length];
    for (int i = 0; i < windows.size(); i++) {
      float[] counts = trial.counts(windows.get(i), units);
      for (int k = 0; k < used.length; k++) {
        predictors[i * used.length + k] = counts[used[k]];
      }
    }
    return predictors;
  }

  /** All classes get the same total weight, since a decoder would otherwise hardly ever choose a rare one. */
  private List<Sample> balanced(List<Sample> samples) {
    if (variable.kind() != Kind.CLASSES) {
      return samples;
    }
    int[] sizes = new int[variable.channels().size()];
    samples.forEach(sample -> sizes[DecodedVariable.largest(sample.targets())]++);
    return samples.stream()
        .map(each -> new Sample(each.predictors(), each.targets(), 1.0 / sizes[DecodedVariable.largest(each.targets())], each.part()))
        .toList();
  }
}
