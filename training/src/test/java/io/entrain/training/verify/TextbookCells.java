package io.entrain.training.verify;

import io.entrain.cell.CellModel;
import io.entrain.cell.GlifModel;
import io.entrain.cell.LifModel;

/** The cell models, one neuron at a time, with the state that they have besides the membrane potential. An instance serves one trial. */
final class TextbookCells {
  private final CellModel model;
  private final double dt;
  private final double[] spikeThreshold;
  private final double[] voltageThreshold;
  private final double[][] afterSpikeCurrents;

  TextbookCells(CellModel model, int neurons, double dt) {
    this.model = model;
    this.dt = dt;
    spikeThreshold = new double[neurons];
    voltageThreshold = new double[neurons];
    afterSpikeCurrents = new double[model instanceof GlifModel glif ? glif.afterSpikeCurrents().size() : 0][neurons];
  }

  /** Returns the potential of neuron {@code i} one step later; {@code current} is the sum of its external and synaptic current. */
  double advance(int i, double v, double current) {
    return switch (model) {
      case LifModel lif -> v + dt * lif.membraneRate()[i] * (current - v);
      case GlifModel glif -> advance(glif, i, v, current);
      default -> throw new IllegalArgumentException("no equations for " + model);
    };
  }

  private double advance(GlifModel glif, int i, double v, double current) {
    double sum = current;
    for (int j = 0; j < afterSpikeCurrents.length; j++) {
      afterSpikeCurrents[j][i] -= dt * glif.afterSpikeCurrents().get(j).rate()[i] * afterSpikeCurrents[j][i];
      sum += afterSpikeCurrents[j][i];
    }
    GlifModel.Membrane membrane = glif.membrane();
    double leak = membrane.inverseResistance()[i] * (v - membrane.restingPotential()[i]);
    double next = v + dt * membrane.inverseCapacitance()[i] * (sum - leak);
    glif.spikeAdaptation().ifPresent(spikes -> spikeThreshold[i] -= dt * spikes.rate()[i] * spikeThreshold[i]);
    glif.voltageAdaptation()
        .ifPresent(
            voltage -> voltageThreshold[i] += voltage.coupling()[i] * next - dt * voltage.rate()[i] * voltageThreshold[i]);
    return next;
  }

  boolean isAboveThreshold(int i, double v) {
    return v > (model instanceof GlifModel glif ? glif.threshold() : ((LifModel) model).threshold())[i]
        + spikeThreshold[i] + voltageThreshold[i];
  }

  /** Returns the potential after a spike at {@code v}. */
  double reset(int i, double v) {
    return switch (model) {
      case LifModel lif -> lif.vre();
      case GlifModel glif -> {
        glif.spikeAdaptation().ifPresent(spikes -> spikeThreshold[i] += spikes.jump()[i]);
        for (int j = 0; j < afterSpikeCurrents.length; j++) {
          GlifModel.AfterSpikeCurrent current = glif.afterSpikeCurrents().get(j);
          afterSpikeCurrents[j][i] = current.factor()[i] * afterSpikeCurrents[j][i] + current.jump()[i];
        }
        yield glif.reset().offset()[i] + glif.reset().factor()[i] * v;
      }
      default -> throw new IllegalArgumentException("no equations for " + model);
    };
  }
}
