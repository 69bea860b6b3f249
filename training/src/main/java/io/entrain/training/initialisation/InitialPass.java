package io.entrain.training.initialisation;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NetworkPart;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.input.SparseRates;
import io.entrain.network.InitialActivity;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.TaskStimulus;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.CurrentStatistics;
import io.entrain.training.metrics.FiringRate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The initial pass: one trial of the network without plastic synapses, to measure its rates and currents. */
public final class InitialPass {
  private InitialPass() {}

  /** As the method with hardware, on processors. */
  public static InitialActivity run(
      ExperimentConfig config, NeuronConstants constants, @Nullable SynapseTable staticSynapses, int threads) {
    return run(config, constants, staticSynapses, PassHardware.PROCESSORS, threads);
  }

  /**
   * Runs the initial pass of a whole network in this process.
   *
   * @param staticSynapses null if there are none
   */
  public static InitialActivity run(
      ExperimentConfig config, NeuronConstants constants, @Nullable SynapseTable staticSynapses, PassHardware hardware, int threads) {
    NeuronRange all = new NeuronRange(0, constants.neurons());
    NetworkModel model = model(config, constants, staticSynapses, all);
    return hardware.run(new NetworkSize(config, 0, 0, false), backend -> {
      List<NeuronRange> ranges = all.split(backend.partitions(threads));
      LocalNetworkPart network = LocalNetworkPart.withoutLearning(backend, model, ranges, null);
      try {
        return run(network, model, inputs(config, constants, 0), config.population(), config.samples().initialPass());
      } finally {
        IntStream.range(0, ranges.size()).forEach(network::release);
      }
    });
  }

  /**
   * Runs the initial pass.
   *
   * @param network the network that was built from {@code model}
   * @param recorded number of neurons for which the standard deviation of the current is measured
   */
  public static InitialActivity run(
      NetworkPart network, NetworkModel model, TrialInputs inputs, PopulationConfig population, int recorded) {
    CurrentStatistics statistics =
        new CurrentStatistics(model.time().skippedSteps(), recorded, model.neurons());
    int[] counts = network.run(TrialKind.INITIAL, inputs, statistics);
    return activity(model.time(), population, counts, statistics);
  }

  /**
   * The model for the initial pass, with the synapses that a range of neurons needs.
   *
   * @param staticSynapses static synapses onto the range; null if there are none
   */
  static NetworkModel model(ExperimentConfig config, NeuronConstants constants, @Nullable SynapseTable staticSynapses, NeuronRange range) {
    SynapseTable none = SynapseTable.empty(range, config.numerics().state());
    PopulationConfig population = config.population().withoutFeedForward();
    return new NetworkModel(config.time(), constants, config.numerics(), config.dynamics().learning(), staticSynapses, none, population);
  }

  /** The initial potentials and the noise of the initial pass. There is no stimulus. */
  static TrialInputs inputs(ExperimentConfig config, NeuronConstants constants, int trial) {
    NeuronTable nothing = NeuronTable.empty(new NeuronRange(0, constants.neurons()));
    return new RandomTrialInputs(
        config, constants, "initial", trial, new TaskTables(new TaskStimulus.Stored(nothing), nothing, SparseRates.NONE));
  }

  /** Summarises the measurements of the whole network. The result does not depend on its division into shards. */
  static InitialActivity activity(TimeConfig time, PopulationConfig population, int[] spikeCounts, CurrentStatistics statistics) {
    double[] deviation = statistics.deviation();
    double sum = 0;
    double variances = 0;
    for (double value : deviation) {
      sum += value;
      variances += value * value;
    }
    double[] sums = statistics.populationSums();
    double mean = Arrays.stream(sums).sum() / sums.length;
    double squares = Arrays.stream(sums).map(value -> (value - mean) * (value - mean)).sum();
    double synchrony = squares / (sums.length - 1) / deviation.length / variances;
    return new InitialActivity(
        spikeCounts, statistics.mean(), sum / deviation.length, rate(time, population, spikeCounts, true),
        rate(time, population, spikeCounts, false), synchrony);
  }

  private static double rate(TimeConfig time, PopulationConfig population, int[] spikeCounts, boolean excitatory) {
    int[] counts =
        IntStream.range(0, spikeCounts.length).filter(neuron -> population.isExcitatory(neuron) == excitatory).map(i -> spikeCounts[i])
            .toArray();
    return FiringRate.hz(counts, 0, counts.length, time.dtMs(), time.steps());
  }
}
