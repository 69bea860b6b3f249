package io.entrain.job.fit;

import io.entrain.attributes.Indices;
import io.entrain.attributes.NeuronRole;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.glm.SignalTrial;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.signals.RateCurve;
import io.entrain.fit.signals.SignalScore;
import io.entrain.job.fit.HeldOutLikelihood.HeldOut;
import io.entrain.job.fit.HeldOutLikelihood.Scores;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SignalLayout;
import io.entrain.result.table.PredictedTrials;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.ChoosableNeurons;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SynapseCut;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.experiment.TransferFunctions;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.RecordedUnits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/**
 * Scores a network in the held-out trials, each with its own signals. A mean of simulated spikes would need a thousand repetitions of each
 * trial before its noise hid no gain. So the rate of a recorded neuron is that which its transfer function gives for its simulated current.
 */
final class SignalScoring {
  private static final String STREAM = "signals";

  /** Hidden neurons make the currents noisy, so each trial is repeated, as often as this number of simulated neuron seconds allows. */
  private static final double NEURON_SECONDS = 1.5e6;
  private static final int MIN_REPETITIONS = 4;
  private static final int MAX_REPETITIONS = 32;
  private static final int FEWER_WITHOUT_RECURRENCE = 4;

  /** So many trials have their inputs in memory at once. */
  private static final int BATCH = 32;

  /** The trials that are simulated together, at least. */
  static final int MIN_BATCH_TRIALS = BATCH * MIN_REPETITIONS;

  /** {@code score}: empty if no trials are held out. */
  record Result(Optional<SignalScore> score, PredictedTrials trials) {}

  /** The rates of a baseline in each condition, and their scores. */
  private record Psth(RateTable rates, Scores scores) {}

  private final TestedNetwork network;
  private final ExperimentFiles files;
  private final ExperimentConfig config;
  private final RecordedUnits units;
  private final TimeConfig time;
  private final Timing timing;
  private final HeldOutLikelihood likelihood;
  private final List<HeldOut> trials;
  private final List<RateCurve> curves;
  private final ProgressListener progress;

  /** The spikes of each neuron in the simulated trials of the intact network, per ms. */
  private final double[] ratesPerMs;

  private SignalScoring(
      TestedNetwork network, ExperimentFiles files, Estimates estimates, RecordingFile recording, ProgressListener progress) {
    this.network = network;
    this.files = files;
    this.progress = progress;
    config = network.experiment().config();
    units = RecordedUnits.of(config);
    time = config.time();
    timing = recording.session().timing();
    likelihood = new HeldOutLikelihood(recording, estimates);
    trials = likelihood.trials();
    curves = Parallel.map(List.of(TransferFunctions.stored(files)).subList(0, units.count()), RateCurve::new);
    ratesPerMs = new double[units.allNeurons() + config.population().feedForward()];
  }

  /** Predicts and scores the trials that these estimates have left out. */
  static Result score(
      TestedNetwork network, ExperimentFiles files, Estimates estimates, RecordingFile recording, ProgressListener progress) {
    return new SignalScoring(network, files, estimates, recording, progress).score(estimates);
  }

  private Result score(Estimates estimates) {
    SignalModel model = estimates.signals();
    Psth psth = bestPsth(estimates);
    Scores glm = likelihood.newScores();
    List<float[]> glmHz = Parallel.map(trials.size(), i -> glm.add(i, model.ratesHz(trials.get(i).trial(), trials.get(i).trial().task())));
    Scores intact = likelihood.newScores();
    List<PredictedTrials.Trial> predicted = new ArrayList<>();
    simulate(network, true, (ratesHz, i) -> predicted.add(likelihood.predicted(i, intact.add(i, ratesHz), glmHz.get(i))));
    PredictedTrials all = new PredictedTrials(
        likelihood.units(intact, glm, psth.scores), likelihood.scoredHz(psth.rates), predicted, likelihood.signals(), model.filters());
    if (trials.isEmpty()) {
      return new Result(Optional.empty(), all);
    }
    SignalScore score = new SignalScore(
        trials.size(), 1000 * timing.binWidthS(), psth.scores.bitsPerSpike(), glm.bitsPerSpike(), intact.bitsPerSpike(),
        units.hiddenCount() == 0 ? null : scoreWithoutRecurrence(), glm.minus(psth.scores), intact.minus(psth.scores), intact.minus(glm),
        all.signals().layout().signals().stream().map(SignalLayout.Signal::name).toList(), model.signalsAhead(), leads(model));
    return new Result(Optional.of(score), all);
  }

  private List<SignalScore.Lead> leads(SignalModel model) {
    SignalCode code = network.experiment().tasks().getFirst().signals().orElseThrow().inputs().code();
    List<String> names = code.layout().signals().stream().map(SignalLayout.Signal::name).toList();
    return model.signalsAhead().stream().mapToInt(names::indexOf).filter(model::measuresLead)
        .mapToObj(signal -> new SignalScore.Lead(names.get(signal), model.leadMs(signal), Math.rint(1000 * code.aheadS(signal)))).toList();
  }

  /** The denoised PSTH of a fit, the GLM without signals, or their mean. Choosing among them in these trials favours the baseline. */
  private Psth bestPsth(Estimates estimates) {
    RateTable table = estimates.rates().table();
    if (trials.isEmpty()) {
      return new Psth(table, likelihood.newScores());
    }
    SignalModel withoutSignals = new SignalModel(estimates.training(), false);
    SignalTrial any = trials.getFirst().trial();
    List<double[][]> smoothed = Parallel.map(table.conditions(), task -> withoutSignals.ratesHz(any, task));
    return Stream.of(0.0, 0.5, 1.0).map(share -> {
      RateTable mixed =
          table.withValues((task, bin, unit) -> share * smoothed.get(task)[bin][unit] + (1 - share) * table.hz(task, bin, unit));
      List<double[][]> ofTasks = Parallel.map(table.conditions(), task -> mixed.condition(task).toMatrix());
      Scores scores = likelihood.newScores();
      Parallel.forEach(trials.size(), i -> scores.add(i, ofTasks.get(trials.get(i).trial().task())));
      return new Psth(mixed, scores);
    }).max(Comparator.comparingDouble(psth -> psth.scores.bitsPerSpike())).orElseThrow();
  }

  private Double scoreWithoutRecurrence() {
    Scores cut = likelihood.newScores();
    simulate(withoutRecurrence(), false, (ratesHz, i) -> cut.add(i, ratesHz));
    return cut.bitsPerSpike();
  }

  /** Each hidden neuron gets the mean of the current that it has lost from the tonic input, so that it stays as active. */
  private TestedNetwork withoutRecurrence() {
    InputBalance lost = network.balancesAt(List.of(ratesPerMs)).getFirst();
    double tonicPerMs = network.experiment().tasks().getFirst().feedForwardRates().get(0, config.population().feedForward() - 1) / 1000;
    double[] tonicWeights =
        Vectors.of(units.allNeurons(), i -> units.isHidden(i) ? (lost.excitation()[i] + lost.inhibition()[i]) / tonicPerMs : 0);
    ChoosableNeurons neurons = new ChoosableNeurons(NeuronAttributes.read(files.path(""), units.allNeurons()), config.population());
    String amongHidden = "from.%1$s == '%2$s' && to.%1$s == '%2$s'".formatted(NeuronRole.COLUMN, NeuronRole.HIDDEN);
    return network.without(new SynapseCut(amongHidden, neurons, tonicWeights));
  }

  /** {@code predictions}: gets the rates in each trial, {@code [bin][unit]}, with its index, in order. */
  private void simulate(TestedNetwork simulated, boolean intact, ObjIntConsumer<double[][]> predictions) {
    int fewer = intact ? 1 : FEWER_WITHOUT_RECURRENCE;
    double affordable = units.hiddenCount() == 0 ? 0 : NEURON_SECONDS / trials.size() / units.allNeurons() / (time.trainTimeMs() / 1000);
    int repetitions = Math.clamp((long) (Math.min(affordable, MAX_REPETITIONS) / fewer), MIN_REPETITIONS, MAX_REPETITIONS);
    Probes.Sampling sampling = sampling();
    for (int first = 0; first < trials.size(); first += BATCH) {
      progress.advanced("held-out trials", first, trials.size());
      List<HeldOut> batch = trials.subList(first, Math.min(trials.size(), first + BATCH));
      TestedNetwork shown = simulated.withTasks(Parallel.map(batch, each -> {
        TaskTables means = network.experiment().tasks().get(each.trial().task());
        return means.signals().orElseThrow().inTrial(means, each.trial().signals().values());
      }));
      double[][][] ratesHz = new double[batch.size()][timing.rows()][curves.size()];
      TrialBatch repeated = TrialBatch.of(STREAM + " " + first, false, repetitions, batch.size()).with(Probes.SPIKES.with(sampling));
      shown.run(repeated, (_, trial) -> impliedRates(trial, sampling), (done, index) -> {
        for (int bin = 0; bin < timing.rows(); bin++) {
          Vectors.addScaled(ratesHz[index % batch.size()][bin], done.sumsHz[bin], 1.0 / repetitions / done.samples[bin]);
        }
        for (int neuron = 0; intact && neuron < done.counts.length; neuron++) {
          ratesPerMs[neuron] += done.counts[neuron] / time.trainTimeMs() / repetitions / trials.size();
        }
      });
      for (int i = 0; i < batch.size(); i++) {
        predictions.accept(ratesHz[i], first + i);
      }
    }
  }

  /** The plastic currents of the recorded neurons at several times in each bin. */
  private Probes.Sampling sampling() {
    int period = Math.max(1, (int) (1000 * Math.min(SignalLayout.STEP_S, timing.binWidthS()) / time.dtMs()));
    int first = time.stimOffStep() > 0 ? time.stimOffStep() : period;
    return new Probes.Sampling(
        List.of(Probes.Quantity.PLASTIC_CURRENT), Indices.all(curves.size()), first, period, Math.ceilDiv(time.steps() - first, period));
  }

  /** The rates that the currents of a trial imply, summed over the samples of each bin, and the number of spikes of each neuron. */
  private record ImpliedRates(double[][] sumsHz, int[] samples, int[] counts) {}

  private ImpliedRates impliedRates(SimulatedTrial trial, Probes.Sampling sampling) {
    double[] external = network.experiment().model().constants().synapses().externalInput();
    RealArray currents = trial.samples().getFirst();
    double[][] sumsHz = new double[timing.rows()][curves.size()];
    int[] samples = new int[timing.rows()];
    for (int sample = 0; sample < sampling.times(); sample++) {
      int bin = (int) ((long) (sampling.step(sample) - time.stimOffStep()) * timing.rows() / (time.steps() - time.stimOffStep()));
      samples[bin]++;
      for (int unit = 0; unit < curves.size(); unit++) {
        sumsHz[bin][unit] += curves.get(unit).rateHz(currents.get(sample * curves.size() + unit) + external[unit]);
      }
    }
    return new ImpliedRates(sumsHz, samples, trial.spikes().counts(units.allNeurons()));
  }
}
