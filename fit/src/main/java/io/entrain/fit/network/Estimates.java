package io.entrain.fit.network;

import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.coupling.CouplingEstimate;
import io.entrain.fit.data.SessionEstimator;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.rates.EstimatedRates;
import io.entrain.fit.variability.RecordedVariability;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The estimates from a training set. They do not depend on the seed, so each is computed once for all networks and stages that ask for it.
 * Thread-safe.
 */
public final class Estimates {
  private final TrainingSet training;
  private final Lazy<EstimatedRates> rates;
  private final Lazy<Optional<RecordedVariability>> variability;
  private final Lazy<SignalModel> signals;
  private final Map<SessionEstimator<CouplingEstimate>, CouplingEstimate> couplings = new HashMap<>();

  public Estimates(TrainingSet training) {
    this.training = training;
    rates = new Lazy<>(() -> EstimatedRates.of(training));
    variability = new Lazy<>(() -> RecordedVariability.of(training));
    signals = new Lazy<>(() -> new SignalModel(training, true));
  }

  /** The GLM of a recording that has signals. */
  public SignalModel signals() {
    return signals.get();
  }

  public TrainingSet training() {
    return training;
  }

  /** How the trials without stimulation vary; empty if there are too few single trials. */
  public Optional<RecordedVariability> variability() {
    return variability.get();
  }

  /** The rates in the rows of the recording. */
  public EstimatedRates rates() {
    return rates.get();
  }

  /** The couplings that these estimators give, in order. */
  public synchronized List<CouplingEstimate> couplings(List<SessionCouplingEstimator> estimators, ProgressListener progress) {
    List<SessionEstimator<CouplingEstimate>> missing =
        List.copyOf(estimators.stream().filter(each -> !couplings.containsKey(each)).toList());
    List<CouplingEstimate> results = training.estimate(missing, "estimating couplings between neurons", progress);
    IntStream.range(0, missing.size()).forEach(i -> couplings.put(missing.get(i), results.get(i)));
    return estimators.stream().map(couplings::get).toList();
  }
}
