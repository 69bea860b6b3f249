package io.entrain.training;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.NoiseGenerator;
import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkSize;
import java.math.BigDecimal;
import java.math.MathContext;

/**
 * A rough estimate of the duration of a trial on processors and on GPUs, by which the hardware is chosen. Times are in seconds.
 *
 * @param oneThread the duration on one thread
 * @param maxThreads the number of threads above which a trial becomes no faster
 * @param latency the time that GPUs need in addition to their share of {@code oneThread}
 * @param latencyAcrossNodes the same if the network is divided among nodes
 * @param exchanges how often the nodes of a cluster exchange spikes in a trial
 */
public record SpeedEstimate(double oneThread, int maxThreads, double latency, double latencyAcrossNodes, int exchanges) {
  /** The number of threads that compute about as fast as a GPU, unless the settings of a node say otherwise. */
  public static final int THREADS_PER_GPU = 50;

  /** Seconds for a step of a neuron, and for an element of P or a weight in an update; fitted to the benchmark of scaling. */
  private static final double NEURON_STEP = 4e-9;

  private static final double ELEMENT_UPDATE = 0.6e-9;

  /** Seconds for a step of a neuron in the benchmark of whole fits: a LIF cell without static synapses, with noise from a table. */
  private static final double FITTED_NEURON_STEP = 1.2e-9;
  /** Seconds that each further node adds to an exchange of spikes; the time between two nodes on one machine. */
  private static final double EXCHANGE_PER_NODE = 25e-6;

  /** For a network whose exchanges of spikes take no time. */
  public SpeedEstimate(double oneThread, int maxThreads, double latency, double latencyAcrossNodes) {
    this(oneThread, maxThreads, latency, latencyAcrossNodes, 0);
  }

  public static SpeedEstimate of(NetworkSize network, Backend gpus) {
    TimeConfig time = network.config().time();
    long elements = network.inputLists() * network.covarianceLength() + (long) network.neurons() * network.plasticInputs();
    double learning = network.learns() ? ELEMENT_UPDATE * time.targetRows() * elements : 0;
    return new SpeedEstimate(
        neuronStep(network.config()) * time.steps() * network.neurons() + learning, NetworkTrainer.maxThreads(network.config()),
        gpus.latencySeconds(network, false), gpus.latencySeconds(network, true), exchanges(time));
  }

  /** Spikes are exchanged once in every synaptic delay, and before every update of the weights. */
  static int exchanges(TimeConfig time) {
    int exchanges = 0;
    for (int step = 1; step <= time.steps(); step = Math.min(step + time.delaySteps(), time.nextUpdate(step))) {
      exchanges++;
    }
    return exchanges;
  }

  /** The number of equal nodes, up to {@code maxNodes}, on which a trial is fastest that takes {@code secondsOnOne} on one of them. */
  public int usefulNodes(double secondsOnOne, int maxNodes) {
    int nodes = 1;
    while (nodes < maxNodes && secondsOnOne / nodes - secondsOnOne / (nodes + 1) > EXCHANGE_PER_NODE * exchanges) {
      nodes++;
    }
    return nodes;
  }

  private static double neuronStep(ExperimentConfig config) {
    boolean likeFitted =
        config.dynamics().cell() instanceof LifConfig && config.dynamics().synapses().k() == 0
            && config.dynamics().noise().generator() == NoiseGenerator.TABLE;
    return likeFitted ? FITTED_NEURON_STEP : NEURON_STEP;
  }

  /** The duration if these threads simulate a trial together. */
  public double onProcessors(double threads) {
    return oneThread / Math.min(threads, maxThreads);
  }

  /** The duration on GPUs that compute as fast as this number of threads. */
  public double onGpus(double threads, boolean acrossNodes) {
    return oneThread / threads + (acrossNodes ? latencyAcrossNodes : latency);
  }

  /** Both durations, as a part of a sentence. */
  public static String comparison(double onProcessors, double onGpus) {
    return "an estimated %s ms on processors and %s ms on GPUs".formatted(milliseconds(onProcessors), milliseconds(onGpus));
  }

  private static String milliseconds(double seconds) {
    return BigDecimal.valueOf(1000 * seconds).round(new MathContext(2)).toPlainString();
  }
}
