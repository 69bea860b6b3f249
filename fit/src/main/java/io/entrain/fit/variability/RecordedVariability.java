package io.entrain.fit.variability;

import io.entrain.comparison.CountResiduals;
import io.entrain.comparison.FactorAnalysis;
import io.entrain.comparison.SpikeTrains;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.experiment.TrialCurrentsFile;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.hdf5.Hdf5File;
import io.entrain.input.TimeCourse;
import io.entrain.linalg.Vectors;
import io.entrain.recording.SessionPart;
import java.nio.file.Files;
import java.nio.file.Path;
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

  private static final double MIN_RATE_HZ = 0.5;
  private static final int MIN_DEGREES_OF_FREEDOM = 10;

  /** Measures the control trials of all sessions. Empty if none has enough of them. */
  public static Optional<RecordedVariability> of(List<TrainingTrials> sessions) {
    if (sessions.isEmpty()) {
      return Optional.empty();
    }
    int neurons = sessions.stream().mapToInt(session -> session.part().neurons().length).sum();
    SpikeTrains first = sessions.getFirst().read();
    double[] windowsMs = FanoCurve.windowsMs(first);
    RecordedVariability all = new RecordedVariability(
        CountResiduals.windowMs(first), new int[neurons], new double[neurons], new double[neurons], new double[neurons][FACTORS],
        TimeCourse.CONSTANT, MeanFanoFactors.unknown(first, neurons));
    List<List<double[]>> fanoFactors = SessionPart.map(IntStream.range(0, sessions.size()).boxed().toList(), session -> {
      SpikeTrains trials = sessions.get(session).readControlsAnd(List.of());
      boolean measured = all.measure(session, sessions.get(session).part().neurons(), trials);
      return measured ? FanoCurve.measure(trials, windowsMs) : List.<double[]>of();
    }).stream().filter(own -> !own.isEmpty()).toList();
    return fanoFactors.isEmpty() ? Optional.empty() : Optional.of(all.with(FanoCurve.of(windowsMs, fanoFactors).timeCourse()));
  }

  private RecordedVariability with(TimeCourse course) {
    return new RecordedVariability(windowMs, sessions, means, variances, loadings, course, fano);
  }

  /** Fills in the neurons of a session, and returns whether any could be measured. */
  private boolean measure(int session, int[] neurons, SpikeTrains trials) {
    Arrays.stream(neurons).forEach(neuron -> sessions[neuron] = session);
    CountResiduals counts = count(trials);
    if (counts.degreesOfFreedom() < MIN_DEGREES_OF_FREEDOM) {
      return false;
    }
    int[] active = IntStream.range(0, neurons.length).filter(i -> 1000 * counts.means()[i] > MIN_RATE_HZ * windowMs).toArray();
    double[][] rows = Arrays.stream(active).mapToObj(i -> counts.residuals().standardised()[i]).toArray(double[][]::new);
    double[][] factors = new FactorAnalysis(rows).loadings(counts.degreesOfFreedom());
    double[] fanoFactors = fano.measure(trials);
    for (int i = 0; i < active.length; i++) {
      int neuron = neurons[active[i]];
      fano.values()[neuron] = fanoFactors[active[i]];
      means[neuron] = counts.means()[active[i]];
      variances[neuron] = counts.variances()[active[i]];
      for (int factor = 0; factor < factors.length; factor++) {
        loadings[neuron][factor] = factors[factor][i] * Math.sqrt(variances[neuron]);
      }
    }
    return active.length > 0;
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
    double sum = Arrays.stream(terms).sum();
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
      MeanFanoFactors fano = file.exists("fano") // release 0.6.0 has matched a single window
          ? new MeanFanoFactors(file.doubles("fano_windows_ms"), file.array(double[].class, "fano", sessions.length))
          : new MeanFanoFactors(
              new double[] {windowMs}, IntStream.range(0, means.length).mapToDouble(i -> variances[i] / means[i]).toArray());
      TimeCourse course = TrialCurrentsFile.timeCourse(file, path);
      return Optional.of(new RecordedVariability(windowMs, sessions, means, variances, loadings, course, fano));
    }
  }
}
