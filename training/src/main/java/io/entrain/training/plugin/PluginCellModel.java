package io.entrain.training.plugin;

import io.entrain.cell.Cell;
import io.entrain.cell.ScalarCellModel;
import io.entrain.config.ConfigException;
import java.util.Objects;

/** Forwards calls to a cell model that is a plugin. Its cells are called in every step, so they are called without reflection. */
record PluginCellModel(ScalarCellModel model, PluginFailures failures) implements ScalarCellModel {
  @Override
  public double initialPotential(int neuron, double z) {
    try {
      return model.initialPotential(neuron, z);
    } catch (RuntimeException | Error e) {
      throw failures.in("initialPotential", e);
    }
  }

  @Override
  public Cell cell(int neuron) {
    try {
      return new PluginCell(neuron, Objects.requireNonNull(model.cell(neuron), "the cell is null"), failures);
    } catch (RuntimeException | Error e) {
      throw failures.in("cell", e);
    }
  }

  private record PluginCell(int neuron, Cell cell, PluginFailures failures) implements Cell {
    @Override
    public void begin() {
      try {
        cell.begin();
      } catch (RuntimeException | Error e) {
        throw failures.in("begin", e);
      }
    }

    @Override
    public double advance(double potential, double input) {
      try {
        return requireNumber(cell.advance(potential, input));
      } catch (RuntimeException | Error e) {
        throw failures.in("advance", e);
      }
    }

    @Override
    public boolean fires(double potential) {
      try {
        return cell.fires(potential);
      } catch (RuntimeException | Error e) {
        throw failures.in("fires", e);
      }
    }

    @Override
    public double reset(double potential) {
      try {
        return requireNumber(cell.reset(potential));
      } catch (RuntimeException | Error e) {
        throw failures.in("reset", e);
      }
    }

    /** A neuron whose potential is not a number would never fire again. */
    private double requireNumber(double potential) {
      if (Double.isNaN(potential)) {
        throw new ConfigException("the potential of neuron " + (neuron + 1) + " is not a number");
      }
      return potential;
    }
  }
}
