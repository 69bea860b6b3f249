package io.entrain.training.experiment;

import io.entrain.engine.linalg.Vectors;
import io.entrain.input.SparseRates;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronTable;
import io.entrain.recordings.Stimulation;
import java.util.Optional;

/**
 * Inputs of one task, in the precision of the state.
 *
 * @param targets target currents, one row for each weight update
 * @param feedForwardRates rates of the feed-forward neurons in Hz, with the rows of {@link io.entrain.config.TimeConfig#feedForwardRow}
 * @param stimulation neurons that were stimulated in the recording, and are held at their targets or get a current; empty: none
 * @param trialCurrents the currents that vary between trials, of all neurons and in double precision; empty: none
 * @param signals recorded trials with their own inputs and targets, of which the tables above are the means; empty: all trials are alike
 */
public record TaskTables(
    TaskStimulus stimulus, NeuronTable targets, SparseRates feedForwardRates, Optional<Stimulation> stimulation,
    Optional<TrialCurrents> trialCurrents, Optional<SignalTrials> signals) {
  /** A task without trial currents. */
  public TaskTables(TaskStimulus stimulus, NeuronTable targets, SparseRates feedForwardRates, Optional<Stimulation> stimulation) {
    this(stimulus, targets, feedForwardRates, stimulation, Optional.empty(), Optional.empty());
  }

  /** A task in which no neurons are held. */
  public TaskTables(TaskStimulus stimulus, NeuronTable targets, SparseRates feedForwardRates) {
    this(stimulus, targets, feedForwardRates, Optional.empty());
  }

  /** The same task with other rates of the feed-forward neurons. */
  public TaskTables with(SparseRates rates) {
    return new TaskTables(stimulus, targets, rates, stimulation, trialCurrents, signals);
  }

  /** The same task with trial currents. */
  public TaskTables with(TrialCurrents currents) {
    return new TaskTables(stimulus, targets, feedForwardRates, stimulation, Optional.of(currents), signals);
  }

  /** The same task with another description of its stimulation. */
  public TaskTables with(Stimulation other) {
    return new TaskTables(stimulus, targets, feedForwardRates, Optional.of(other), trialCurrents, signals);
  }

  /** The same task with single trials. */
  public TaskTables with(SignalTrials trials) {
    return new TaskTables(stimulus, targets, feedForwardRates, stimulation, trialCurrents, Optional.of(trials));
  }

  /** The same task with other targets. */
  public TaskTables withTargets(NeuronTable others) {
    return new TaskTables(stimulus, others, feedForwardRates, stimulation, trialCurrents, signals);
  }

  /** Whether a neuron is held at its target or driven for a part of the trial, so that its own synaptic current need not follow it. */
  public boolean isHeld(int neuron) {
    return stimulation.filter(held -> held.stimulates(neuron)).isPresent();
  }

  /** Measures of all neurons, with NaN for those that are held. */
  public double[] withoutHeld(double[] ofNeurons) {
    return stimulation.isEmpty()
        ? ofNeurons
        : Vectors.of(ofNeurons.length, neuron -> isHeld(neuron) ? Double.NaN : ofNeurons[neuron]);
  }
}
