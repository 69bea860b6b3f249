package io.entrain.comparison;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.NeuronRole;
import io.entrain.engine.linalg.Vectors;
import io.entrain.training.metrics.InputBalance;
import java.util.List;
import java.util.Optional;

/**
 * A network compared with a recording.
 *
 * @param areas the shares of variance in each area; may be empty
 * @param sessions the shares of variance in each session; empty unless several are pooled
 * @param variability of single trials; empty if it cannot be measured in held-out trials
 * @param balance excitation and inhibition in the network
 * @param neurons what is known of the neurons
 * @param stimulations what stimulations change; may be empty
 * @param baseline name of what explains the responses without a network, such as the mean of other trials
 * @param drift that of the recording; empty unless trials are held out and it is evident
 */
public record ComparisonResults(
    Comparison comparison,
    List<VarianceShare> shares,
    List<VarianceShare> areas,
    List<VarianceShare> sessions,
    Optional<Variability> variability,
    InputBalance balance,
    AttributeTable neurons,
    List<StimulationEffect> stimulations,
    String baseline,
    Optional<Drift> drift) {
  /** Neurons hardly respond unless at least this fraction of the variance of their PSTHs is certainly not noise. */
  private static final double MIN_EXPLAINABLE = 0.1;

  public ComparisonResults {
    shares = List.copyOf(shares);
    areas = List.copyOf(areas);
    sessions = List.copyOf(sessions);
    stimulations = List.copyOf(stimulations);
  }

  /** The main result: the share of the trained neurons in the last group of trials, which are the held-out ones if there are any. */
  public VarianceShare score() {
    return shares.reversed().stream().filter(share -> share.neurons().equals(NeuronRole.TRAINED)).findFirst().orElse(shares.getLast());
  }

  /**
   * The same without the scores of trained neurons, for trials that the network has learned. It has also learned their noise, which the
   * noise correction takes for signal, so that such a score can be far above 100 %.
   */
  public ComparisonResults withoutScores() {
    NeuronVariances all = comparison.variances();
    double[] byNetwork = Vectors.of(
        all.byNetwork().length, i -> isTrained(neurons.textOr(NeuronRole.COLUMN, i, NeuronRole.TRAINED)) ? Double.NaN : all.byNetwork()[i]);
    Comparison unscored = new Comparison(
        comparison.model(), comparison.recorded(), comparison.correlation(), comparison.ceiling(), comparison.bitsPerSpike(),
        new NeuronVariances(all.total(), all.explainable(), byNetwork, all.byMean(), all.byBaseline()), Double.NaN);
    return new ComparisonResults(
        unscored, shares.stream().map(share -> isTrained(share.neurons()) ? withoutScore(share) : share).toList(),
        areas.stream().map(ComparisonResults::withoutScore).toList(), sessions.stream().map(ComparisonResults::withoutScore).toList(),
        variability, balance, neurons, stimulations, baseline, drift);
  }

  private static boolean isTrained(String role) {
    return !role.equals(NeuronRole.HELD_OUT) && !role.equals(NeuronRole.UNTRAINED);
  }

  private static VarianceShare withoutScore(VarianceShare share) {
    VarianceShare.Share none = VarianceShare.Share.UNKNOWN;
    return new VarianceShare(
        share.trials(), share.trialCount(), share.neurons(), share.neuronCount(), share.explainable(), none, none, none, none,
        new VarianceShare.OfTotal(Double.NaN, Double.NaN, Double.NaN));
  }

  /** Whether the neurons hardly respond to anything but stimulations, so that the score says little about the network. */
  public boolean respondsOnlyToStimulations() {
    VarianceShare.Share explainable = score().explainable();
    return !stimulations.isEmpty() && explainable.value() - 2 * explainable.error() < MIN_EXPLAINABLE;
  }

  /** Whether the network has failed to reproduce responses that the recording has. */
  public boolean isPoorFit() {
    return score().isPoor() && !respondsOnlyToStimulations();
  }

  /** Whether the held-out trials are a block of a recording that drifts, and the baseline scores much less in them for this reason. */
  public boolean isLimitedByDrift() {
    return drift.filter(evident -> evident.explains(score().baseline().value())).isPresent() && score().hasSignal() && !isPoorFit();
  }

  public List<StimulationScore> stimulationScores() {
    return stimulations.stream().map(StimulationEffect::score).toList();
  }

  /** The recorded trials in which single neurons are scored: {@code held out}, {@code all}, or {@code fold 2} and so on. */
  public String scoredTrials() {
    return shares.getLast().trials();
  }
}
