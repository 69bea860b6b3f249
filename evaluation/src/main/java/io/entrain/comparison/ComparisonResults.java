package io.entrain.comparison;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.NeuronRole;
import io.entrain.metrics.InputBalance;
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
    String baseline) {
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

  /** Whether the neurons hardly respond to anything but stimulations, so that the score says little about the network. */
  public boolean respondsOnlyToStimulations() {
    VarianceShare.Share explainable = score().explainable();
    return !stimulations.isEmpty() && explainable.value() - 2 * explainable.error() < MIN_EXPLAINABLE;
  }

  /** Whether the network has failed to reproduce responses that the recording has. */
  public boolean isPoorFit() {
    return score().isPoor() && !respondsOnlyToStimulations();
  }

  public List<StimulationScore> stimulationScores() {
    return stimulations.stream().map(StimulationEffect::score).toList();
  }

  /** The recorded trials in which single neurons are scored: {@code held out}, {@code all}, or {@code fold 2} and so on. */
  public String scoredTrials() {
    return shares.getLast().trials();
  }
}
