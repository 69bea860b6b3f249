package io.entrain.cell;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.synapse.SynapseConstants;
import java.util.Arrays;

/** Makes the constants of a network that consists of some neurons of another one. */
public final class SelectedNeurons {
  private final int[] neurons;

  private SelectedNeurons(int[] neurons) {
    this.neurons = neurons;
  }

  /** {@code neurons}: for each neuron of the result, the one whose constants it has. They may repeat. */
  public static NeuronConstants of(NeuronConstants whole, int[] neurons) {
    SelectedNeurons selected = new SelectedNeurons(neurons);
    SynapseConstants synapses = whole.synapses();
    return new NeuronConstants(
        new SynapseConstants(
            synapses.dtMs(), synapses.delaySteps(), synapses.tauBaleMs(), synapses.tauBaliMs(), selected.own(synapses.tauPlasMs()),
            selected.own(synapses.externalInput())),
        selected.cell(whole.cell()), whole.refractorySteps(),
        whole.noise().map(noise -> new WhiteNoise(noise.model(), selected.own(noise.amplitude()))));
  }

  private CellModel cell(CellModel whole) {
    return switch (whole) {
      case LifModel lif -> new LifModel(lif.vre(), own(lif.threshold()), own(lif.membraneRate()));
      case GlifModel glif -> glif(glif);
      case EquationModel written ->
          new EquationModel(written.equations(), Arrays.stream(written.parameters()).map(this::own).toArray(double[][]::new));
      case ScalarCellModel scalar -> new Renumbered(scalar, neurons);
    };
  }

  private GlifModel glif(GlifModel whole) {
    GlifModel.Membrane membrane = whole.membrane();
    return new GlifModel(
        own(whole.threshold()),
        new GlifModel.Membrane(own(membrane.inverseCapacitance()), own(membrane.inverseResistance()), own(membrane.restingPotential())),
        new GlifModel.Reset(own(whole.reset().offset()), own(whole.reset().factor()), own(whole.reset().initial())),
        whole.spikeAdaptation().map(spikes -> new GlifModel.SpikeAdaptation(own(spikes.rate()), own(spikes.jump()))),
        whole.voltageAdaptation().map(voltage -> new GlifModel.VoltageAdaptation(own(voltage.coupling()), own(voltage.rate()))),
        whole.afterSpikeCurrents().stream()
            .map(current -> new GlifModel.AfterSpikeCurrent(own(current.rate()), own(current.factor()), own(current.jump()))).toList());
  }

  private double[] own(double[] values) {
    return Vectors.select(values, neurons);
  }

  private record Renumbered(ScalarCellModel whole, int[] neurons) implements ScalarCellModel {
    @Override
    public double initialPotential(int neuron, double z) {
      return whole.initialPotential(neurons[neuron], z);
    }

    @Override
    public Cell cell(int neuron) {
      return whole.cell(neurons[neuron]);
    }
  }
}
