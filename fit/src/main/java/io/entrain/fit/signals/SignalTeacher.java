package io.entrain.fit.signals;

import static io.entrain.fit.teacher.StepSeries.floats;

import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.glm.SignalTrial;
import io.entrain.fit.teacher.CopiedWeights;
import io.entrain.fit.teacher.CountMixture;
import io.entrain.fit.teacher.PoissonLoss;
import io.entrain.fit.teacher.PoissonLoss.Counts;
import io.entrain.fit.teacher.Recurrence;
import io.entrain.fit.teacher.StepSeries;
import io.entrain.fit.teacher.Teacher;
import io.entrain.fit.teacher.TeacherDesign;
import io.entrain.input.SignalNeurons;
import io.entrain.input.SparseRates;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.TrialOverlap;
import io.entrain.recordings.TrialSplit;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalInputs;
import io.entrain.training.metrics.RecordedUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Completes a network that gets pulses and signals with the weights of a {@link Teacher}. Its units are the hidden neurons, and its outputs
 * the currents of the recorded ones. It first learns the counts of most training trials. The others then choose the {@link CountMixture}
 * of its predictions and those of the GLM, which it then learns in all of them.
 *
 * <p>Each phase has 1000 batches. The first has the penalty 0.02 on rates. The rates of the mixture have no noise, so only in the second
 * phase do the recorded neurons get the inputs directly, too; the factor 1.5 of the noise becomes 1, the penalty 0.002, and the learning
 * rate 0.003.
 */
public final class SignalTeacher {
  /** One of so many parts of the training trials chooses the mixture. */
  private static final int PARTS = 5;

  /** The noise of a prediction lowers its likelihood, but as a target it averages out over the trials. */
  private static final int VALIDATION_REPETITIONS = 16;
  private static final int TARGET_REPETITIONS = 4;

  /** The teacher learns fewer trials if their inputs and counts would be more numbers than this. */
  private static final double MAX_NUMBERS = 5e7;

  /** The mixture has no noise, so more trials would add little. */
  private static final int MAX_MIXED_TRIALS = 2000;

  private final Draft draft;
  private final ExperimentConfig config;
  private final SignalInputs inputs;
  private final int units;
  private final int hidden;
  private final int tonic;
  private final double tauMs;
  private final double rowMs;

  private final List<SignalTrial> trials = new ArrayList<>();
  private final List<Counts> counts = new ArrayList<>();
  private final List<TrialOverlap> overlaps = new ArrayList<>();

  private SignalTeacher(Draft draft, SignalCode code) {
    this.draft = draft;
    config = draft.network().config();
    TimeConfig time = config.time();
    inputs = new SignalInputs(code, SignalNeurons.of(config).first(), time);
    units = RecordedUnits.of(config).count();
    hidden = RecordedUnits.of(config).hiddenCount();
    tonic = config.population().feedForward() - 1;
    tauMs = draft.network().model().constants().synapses().tauPlasMs()[0];
    rowMs = time.feedForwardInterval() * time.dtMs();
  }

  /** Refuses parameters that the weights of a teacher do not suit. */
  public static void requireSuitable(ExperimentConfig config) {
    if (!config.dynamics().learning().rule().hasCopiedWeights()) {
      throw new ConfigException(
          "learning: must be teacher for a network with pulses and signals; set this, or let the fit choose the parameters");
    }
  }

  /** Completes a draft. {@code code}: what its input neurons get of the signals. {@code batches}: those of each of the two trainings. */
  public static Experiment complete(Draft draft, SignalModel model, SignalCode code, int batches, ProgressListener progress) {
    requireSuitable(draft.network().config());
    SignalStart.requireSuitable(draft.network().config(), code);
    SignalTeacher teacher = new SignalTeacher(draft, code);
    StoredTrials stored = StoredTrials.choose(draft.network(), teacher.inputs, model.trials());
    teacher.requireEqualHiddenNeurons();
    teacher.chooseTrials(model);
    return stored.addToNetwork(List.of()).withPlasticSynapses(teacher.synapses(teacher.train(model, batches, progress)));
  }

  private void requireEqualHiddenNeurons() {
    if (IntStream.range(units, units + hidden).mapToDouble(i -> draft.cells()[i].rate(draft.externalInput(i))).distinct().count() > 1) {
      throw new ConfigException(
          "the hidden neurons of a network with pulses and signals share the weights of a teacher, so each parameter of the cells, and "
              + "X_bali, must have one value for all of them");
    }
  }

  private void chooseTrials(SignalModel model) {
    Timing timing = inputs.code().layout().timing();
    double numbers = model.sessions().stream().mapToDouble(
        session -> session.trials().size()
            * (1.5 * tonic * inputs.time().feedForwardRows() + 3.0 * session.neurons().length * timing.rows()))
        .sum();
    for (SignalModel.SessionTrials session : model.sessions()) {
      int[] neurons = session.neurons();
      int count = (int) Math.ceil(session.trials().size() * Math.min(1, MAX_NUMBERS / numbers));
      List<SignalTrial> chosen =
          Arrays.stream(Vectors.evenlySpaced(session.trials().size(), count)).mapToObj(session.trials()::get).toList();
      trials.addAll(chosen);
      counts.addAll(Parallel.map(chosen, trial -> new Counts(neurons, floats(trial.counts(timing, 0, neurons.length, neurons.length)))));
      overlaps.add(SignalTrial.overlap(chosen, timing));
    }
  }

  private CopiedWeights train(SignalModel model, int batches, ProgressListener progress) {
    double binS = inputs.code().layout().timing().binWidthS();
    StepSeries inputHz = new StepSeries(tonic, rowMs, Parallel.map(trials, trial -> floats(inputRates(trial))));
    PoissonLoss loss = new PoissonLoss(counts, 1000 * binS, List.of(draft.cells()).subList(0, units), inputHz);
    int last = units + hidden - 1;
    TeacherDesign design = TeacherDesign.of(config.seed(), hidden, Recurrence.FREE).withBatches(batches)
        .withTimes(tauMs, config.time().leadInMs()).withExternalInput(draft.externalInput(last));
    Teacher teacher = new Teacher(design, draft.cells()[last], inputHz, loss);
    int[] tasks = trials.stream().mapToInt(SignalTrial::task).toArray();
    TrialSplit.Fold fold = TrialSplit.inBlocks(TrialOverlap.concatenate(overlaps), tasks, PARTS, false).fold(0);
    double share = 0;
    if (fold.training().length > 0 && fold.validation().length > 0) {
      teacher.learn(loss, fold.training(), (phase, done, total) -> progress.advanced(phase, done, 2 * total));
      share = shareOfTeacher(model, teacher, loss, fold.validation());
    }
    learnMixture(model, teacher, loss, share, (phase, done, total) -> progress.advanced(phase, total + done, 2 * total));
    return teacher.copy();
  }

  /** The optimism of the GLM is its effective number of weights, as in Akaike's criterion. */
  private double shareOfTeacher(SignalModel model, Teacher teacher, PoissonLoss loss, int[] validation) {
    IntFunction<int[]> recorded = trial -> counts.get(trial).neurons();
    return new CountMixture(
        IntStream.of(validation).mapToObj(trial -> counts.get(trial).values()).toList(),
        Parallel.map(validation.length, i -> floats(expected(model, validation[i], recorded.apply(validation[i])))),
        teacher.expectedCounts(loss, validation, recorded, VALIDATION_REPETITIONS), model.weightsPerTrial() * validation.length)
        .bestShare();
  }

  /** Both models predict all units in any trial, so the units of all sessions learn from each one. */
  private void learnMixture(SignalModel model, Teacher teacher, PoissonLoss loss, double share, ProgressListener progress) {
    int[] all = Indices.all(units);
    double affordable = MAX_NUMBERS / 2 / units / inputs.code().layout().timing().rows();
    int[] chosen = Vectors.evenlySpaced(trials.size(), Math.clamp((long) affordable, 1, MAX_MIXED_TRIALS));
    List<float[]> own = teacher.expectedCounts(loss, chosen, _ -> all, TARGET_REPETITIONS);
    List<float[]> mixed = Parallel.map(chosen.length, i -> CountMixture.mixed(floats(expected(model, chosen[i], all)), own.get(i), share));
    teacher.learn(loss.withExpected(chosen, mixed), chosen, progress);
  }

  /** The rates of all input neurons but the tonic one. */
  private double[] inputRates(SignalTrial trial) {
    SparseRates usual = draft.network().tasks().get(trial.task()).feedForwardRates();
    double[][] signals = inputs.ratesHz(trial.signals().values(), trial.task());
    return Vectors.of(signals.length * tonic, i -> {
      int neuron = i % tonic;
      return neuron < inputs.first() ? usual.get(i / tonic, neuron) : signals[i / tonic][neuron - inputs.first()];
    });
  }

  private double[] expected(SignalModel model, int trial, int[] neurons) {
    double binS = inputs.code().layout().timing().binWidthS();
    double[][] ratesHz = model.ratesHz(trials.get(trial), trials.get(trial).task());
    return Vectors.of(ratesHz.length * neurons.length, i -> binS * ratesHz[i / neurons.length][neurons[i % neurons.length]]);
  }

  /** Every neuron has synapses from all input neurons, and then from the hidden ones. */
  private SynapseTable synapses(CopiedWeights weights) {
    int neurons = units + hidden;
    int[] sources = IntStream.concat(IntStream.rangeClosed(neurons, neurons + tonic), IntStream.range(units, neurons)).toArray();
    SynapseTable plastic = SynapseTable.fromSources(sources, neurons, config.numerics().state());
    SparseRates rates = draft.network().tasks().getFirst().feedForwardRates();
    double tonicPerMs = rates.get(0, tonic) / 1000;
    double[] constant = constantTrace(tonicPerMs);
    for (int neuron = 0; neuron < neurons; neuron++) {
      int own = neuron < units ? neuron : neuron - units;
      double missing = neuron < units ? weights.constant(own) - draft.externalInput(neuron) : 0;
      for (int input = 0; input <= tonic; input++) {
        double weight = neuron < units ? weights.direct(own, input) : weights.input(own, input);
        double scale = input == tonic ? Teacher.TONIC_HZ / 1000 / tonicPerMs : 1;
        plastic.weights().set(plastic.begin(neuron) + input, scale * weight + missing * constant[input]);
      }
      for (int source = 0; source < hidden; source++) {
        double weight = neuron < units ? weights.readout(own, source) : weights.recurrent(own, source);
        plastic.weights().set(plastic.begin(neuron) + tonic + 1 + source, weight);
      }
    }
    return plastic;
  }

  /**
   * The weights of the input neurons whose traces add up to 1 throughout the window. That of the tonic neuron is still rising, and the
   * pulses that fill the lead-in decay just as fast.
   */
  private double[] constantTrace(double tonicPerMs) {
    double[] weights = new double[tonic + 1];
    weights[tonic] = 1 / tonicPerMs;
    double lacking = StrictMath.exp(-(config.time().leadInMs() + rowMs) / tauMs);
    for (int task = 0; task < draft.network().tasks().size(); task++) {
      SparseRates rates = draft.network().tasks().get(task).feedForwardRates();
      int[] first = Indices.where(inputs.first(), pulse -> rates.get(0, pulse) > 0);
      for (int pulse : first) {
        weights[pulse] = lacking / (1 - lacking) / tonicPerMs / first.length;
      }
    }
    return weights;
  }
}
