package io.entrain.fit.calibration;

import io.entrain.fit.data.RateTable;
import io.entrain.input.TransferFunction;
import io.entrain.training.experiment.Experiment;

/**
 * A network before its calibration, whose targets come from transfer functions, and the rates that these targets stand for.
 *
 * @param cells the transfer function of each neuron
 * @param rates the rates to be learned; 0 where a neuron has no target
 * @param afterMs the time of these rates after the centres of their bins
 */
public record Draft(Experiment network, TransferFunction[] cells, RateTable rates, double afterMs) {
  public static Draft of(Experiment network, TransferFunction[] cells, double afterMs) {
    double[] external = network.model().constants().synapses().externalInput();
    RateTable rates = RateTable.of(network.tasks().size(), network.config().time().targetRows(), cells.length, (condition, bin, neuron) -> {
      double target = network.tasks().get(condition).targets().get(bin, neuron);
      return Double.isNaN(target) ? 0 : cells[neuron].rate(target + external[neuron]);
    });
    return new Draft(network, cells, rates, afterMs);
  }

  /** The rates to be learned in the conditions without a stimulation. */
  public RateTable controlRates() {
    return rates.firstConditions(network.undisturbed().tasks().size());
  }

  /** Whether the network is trained in tasks with a stimulation. */
  boolean trainsStimulations() {
    return network.trainedTasks().stream().anyMatch(task -> task.stimulation().isPresent());
  }

  public double binMs() {
    return network.config().time().learnEveryMs();
  }

  public double externalInput(int neuron) {
    return network.model().constants().synapses().externalInput()[neuron];
  }

  /** The total input that a neuron needs for its rate: its target and its external input. */
  public double neededInput(int condition, int bin, int neuron) {
    return network.tasks().get(condition).targets().get(bin, neuron) + externalInput(neuron);
  }
}
