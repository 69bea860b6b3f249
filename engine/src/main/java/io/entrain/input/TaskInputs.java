package io.entrain.input;

import io.entrain.config.ExperimentConfig;
import java.util.Arrays;

/** The feed-forward neurons of a network that has learned a task. The last one is tonic, and the others are {@link SignalNeurons}. */
public final class TaskInputs implements FeedForwardRates {
  /** The rate of the tonic neuron, and that of the others for the largest input that the network has learned. */
  public static final double PEAK_HZ = 1000;

  private final int tonicNeuron;

  public TaskInputs(ExperimentConfig experiment) {
    tonicNeuron = experiment.population().feedForward() - 1;
  }

  /** Whether a network has these inputs. */
  public static boolean areInputsOf(ExperimentConfig config) {
    return config.generators().feedForwardRates().plugin().equals(TaskInputs.class.getName());
  }

  @Override
  public void draw(int neuron, double[] rows) {
    Arrays.fill(rows, neuron == tonicNeuron ? PEAK_HZ : 0);
  }
}
