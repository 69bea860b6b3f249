package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.SynapseTable;

/** The weights of a table of plastic synapses, as rows that a checkpoint can fill. Setting a row changes the table. */
public record TableWeights(SynapseTable table) implements LearnedRows {
  /** The same synapses with a copy of their weights. */
  public static TableWeights copyOf(SynapseTable synapses) {
    TableWeights original = new TableWeights(synapses);
    TableWeights copy = original.allocateCopy();
    original.copyTo(copy);
    return copy;
  }

  @Override
  public Precision precision() {
    return table.weights().precision();
  }

  @Override
  public int length(int neuron) {
    return table.end(neuron) - table.begin(neuron);
  }

  @Override
  public void copy(int neuron, RealArray target, int at) {
    System.arraycopy(table.weights().array(), table.begin(neuron), target.array(), at, length(neuron));
  }

  @Override
  public void set(int neuron, RealArray source, int at, int length) {
    System.arraycopy(source.array(), at, table.weights().array(), table.begin(neuron), length);
  }

  @Override
  public long bytes() {
    return table.weights().segment().byteSize();
  }

  @Override
  public TableWeights allocateCopy() {
    RealArray blank = RealArray.allocate(precision(), table.synapses());
    return new TableWeights(new SynapseTable(table.rows(), table.offsets(), table.partners(), blank));
  }

  @Override
  public void copyTo(LearnedRows blank) {
    ((TableWeights) blank).table.weights().copyFrom(table.weights(), 0);
  }
}
