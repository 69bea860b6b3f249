package io.entrain.engine.simulation;

import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import io.entrain.random.NoiseCounter;
import io.entrain.random.NormalTable;
import io.entrain.random.RandomStream;
import java.util.Optional;

/** The white noise of a range of neurons in one trial, from the {@link NormalTable}. Partitions read the table themselves. */
public final class TableNoise implements TrialInputs.NoiseSource {
  private final NormalTable table;
  private final int firstNeuron;

  public TableNoise(RandomStream stream, int trial, NeuronRange range) {
    firstNeuron = range.from();
    table = new NormalTable(stream, trial, firstNeuron, firstNeuron + range.paddedSize());
  }

  NormalTable table() {
    return table;
  }

  @Override
  public void draw(int step, NeuronBlock block, double[] z) {
    for (int i = 0; i < block.size(); i++) {
      z[i] = number(step, firstNeuron + block.from() + i);
    }
  }

  @Override
  public void draw(int step, NeuronBlock block, float[] z) {
    for (int i = 0; i < block.size(); i++) {
      z[i] = number(step, firstNeuron + block.from() + i);
    }
  }

  private float number(int step, int neuron) {
    return table.sign(neuron) * NormalTable.floatNumbers()[table.place(step, neuron)];
  }

  @Override
  public Optional<NoiseCounter> counter() {
    return Optional.of(table.counter());
  }
}
