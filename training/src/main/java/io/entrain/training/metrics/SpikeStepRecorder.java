package io.entrain.training.metrics;

import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.SpikeObserver;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Records the spike times of chosen neurons in one trial, in a network that has a single partition. */
public final class SpikeStepRecorder implements SpikeObserver {
  /** The position of each neuron among the chosen ones; -1 for the others. */
  private final int[] positions;
  private final int[][] steps;
  private final int[] counts;

  /** {@code chosen}: distinct ones of this number of neurons, in any order. */
  public SpikeStepRecorder(int neurons, int[] chosen) {
    positions = new int[neurons];
    Arrays.fill(positions, -1);
    for (int position = 0; position < chosen.length; position++) {
      positions[chosen[position]] = position;
    }
    steps = new int[chosen.length][16];
    counts = new int[chosen.length];
  }

  @Override
  public void stepped(int step, RangeView view) {
    for (int spike = 0; spike < view.spikeCount(); spike++) {
      int position = positions[view.spikingNeuron(spike)];
      if (position >= 0) {
        if (counts[position] == steps[position].length) {
          steps[position] = Arrays.copyOf(steps[position], 2 * counts[position]);
        }
        steps[position][counts[position]++] = step;
      }
    }
  }

  /** Spike times as 1-based steps, [chosen neuron][spike]; to be called after the trial. */
  public int[][] spikeSteps() {
    return IntStream.range(0, steps.length).mapToObj(position -> Arrays.copyOf(steps[position], counts[position])).toArray(int[][]::new);
  }
}
