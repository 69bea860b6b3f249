package io.entrain.fit.variability;

import io.entrain.comparison.CountResiduals;
import io.entrain.comparison.FactorAnalysis;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.data.SessionEstimator;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.hdf5.Hdf5File;
import io.entrain.input.TimeCourse;
import io.entrain.network.NeuronRange;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.TrialCurrentsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How the spike counts of the training trials vary, as a factor model for each session.
 *
 * @param windowMs the time in which spikes are counted
 * @param sessions the session of each neuron, from 0
 * @param means the mean count of each neuron
 * @param variances the variance of its counts; 0 if it fires too seldom to tell
 * @param loadings the change of its count with each factor of its session, {@code [neuron][factor]}; 0 for factors that the session lacks
 * @param timeCourse how long the fluctuations of the rates last
 * @param fano what pilot runs are compared with
 */
public record RecordedVariability(
    double windowMs, int[] sessions, double[] means, double[] variances, double[][] loadings, TimeCourse timeCourse, MeanFanoFactors fano) {
  static final int FACTORS = FactorAnalysis.MAX_FACTORS;

  /** Measures the control trials of all sessions. Empty if none has enough of them. */
  public static Optional<RecordedVariability> of(TrainingSet training) {
    List<TrainingTrials> sessions = training.sessions();
    if (sessions.isEmpty()) {
      return Optional.empty();
    }
    int neurons = sessions.stream().mapToInt(session -> session.part().neurons().length).sum();
    SpikeTrains first = sessions.getFirst().outline();
    double[] windowsMs = FanoCurve.windowsMs(first);
    RecordedVariability all = new RecordedVariability(
        CountResiduals.windowMs(first), new int[neurons], new double[neurons], new double[neurons], new double[neurons][],
        TimeCourse.CONSTANT, MeanFanoFactors.unknown(first, neurons));
    List<SessionEstimator<SessionVariabilityEstimator.Result>> estimators = new ArrayList<>();
    for (TrainingTrials session : sessions) {
      estimators.add(new SessionVariabilityEstimator(session.part().name(), all.windowMs, all.fano.windowsMs(), windowsMs));
    }
    List<SessionVariabilityEstimator.Result> results = training.estimate(estimators, "measuring the variability", ProgressListener.NONE);
    for (int session = 0; session < results.size(); session++) {
      all.fillIn(session, sessions.get(session).part().neurons(), results.get(session));
    }
    List<List<double[]>> fanoFactors =
        results.stream().map(SessionVariabilityEstimator.Result::curve).filter(own -> !own.isEmpty()).toList();
    return fanoFactors.isEmpty() ? Optional.empty() : Optional.of(all.with(FanoCurve.of(windowsMs, fanoFactors).timeCourse()));
  }

  private RecordedVariability with(TimeCourse course) {
    return new RecordedVariability(windowMs, sessions, means, variances, loadings, course, fano);
  }

  /** That of a range of neurons that consists of whole sessions. These and their neurons are numbered from 0. */
  public RecordedVariability select(NeuronRange range) {
    int from = range.from();
    int to = range.to();
    return new RecordedVariability(
        windowMs, Arrays.stream(sessions, from, to).map(session -> session - sessions[from]).toArray(), Arrays.copyOfRange(means, from, to),
        Arrays.copyOfRange(variances, from, to), Arrays.copyOfRange(loadings, from, to), timeCourse,
        new MeanFanoFactors(fano.windowsMs(), Arrays.copyOfRange(fano.values(), from, to)));
  }

  private void fillIn(int session, int[] neurons, SessionVariabilityEstimator.Result measured) {
    for (int i = 0; i < neurons.length; i++) {
      sessions[neurons[i]] = session;
      means[neurons[i]] = measured.means()[i];
      variances[neurons[i]] = measured.variances()[i];
      loadings[neurons[i]] = measured.loadings()[i];
      fano.values()[neurons[i]] = measured.fano()[i];
    }
  }

  CountResiduals count(SpikeTrains trials) {
    return CountResiduals.of(trials, IntStream.range(0, trials.neurons()).toArray(), trials.periodMs(), windowMs);
  }

  int neurons() {
    return sessions.length;
  }

  List<int[]> neuronsOfSessions() {
    return IntStream.range(0, neurons()).boxed().collect(Collectors.groupingBy(i -> sessions[i], TreeMap::new, Collectors.toList()))
        .values().stream().map(own -> own.stream().mapToInt(Integer::intValue).toArray()).toList();
  }

  /** The weight of a neuron in the sum of counts that measures a factor. */
  double readout(int neuron, int factor) {
    return variances[neuron] > 0 ? loadings[neuron][factor] / variances[neuron] : 0;
  }

  /** Divides a shared variance of the readout of a factor by the recorded one. It is 1 for a factor that these neurons lack. */
  double relativeToFactor(double sharedVariance, int[] neurons, int factor) {
    double[] terms = Arrays.stream(neurons).mapToDouble(i -> readout(i, factor) * loadings[i][factor]).toArray();
    double sum = Vectors.sum(terms);
    double recorded = sum * sum - Vectors.dot(terms, terms);
    return recorded > 0 ? sharedVariance / recorded : 1;
  }

  /** Stores it with a network, so that sweeps do not need the recording. */
  public void write(ExperimentFiles files) {
    TrialCurrentsFile.writer(files, timeCourse).attribute("/", "window_ms", windowMs).ints("session", sessions)
        .doubles("mean", means).doubles("variance", variances).array("loadings", loadings)
        .doubles("fano_windows_ms", fano.windowsMs()).doubles("fano", fano.values())
        .write(files.path(ExperimentFiles.RECORDED_VARIABILITY));
  }

  /** Reads what a data directory has stored; empty if its network was fitted without variability. */
  public static Optional<RecordedVariability> read(Path directory) {
    Path path = directory.resolve(ExperimentFiles.RECORDED_VARIABILITY);
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    try (Hdf5File file = Hdf5File.open(path)) {
      int[] sessions = file.ints("session");
      double windowMs = file.number("/", "window_ms");
      double[] means = file.array(double[].class, "mean", sessions.length);
      double[] variances = file.array(double[].class, "variance", sessions.length);
      double[][] loadings = file.array(double[][].class, "loadings", sessions.length, FACTORS);
      MeanFanoFactors fano = file.exists("fano") // otherwise a single window was matched
          ? new MeanFanoFactors(file.doubles("fano_windows_ms"), file.array(double[].class, "fano", sessions.length))
          : new MeanFanoFactors(
              new double[] {windowMs}, Vectors.of(means.length, i -> variances[i] / means[i]));
      TimeCourse course = TrialCurrentsFile.timeCourse(file, path);
      return Optional.of(new RecordedVariability(windowMs, sessions, means, variances, loadings, course, fano));
    }
  }
}
