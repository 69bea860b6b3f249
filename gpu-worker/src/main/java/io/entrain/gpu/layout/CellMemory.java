package io.entrain.gpu.layout;

import io.entrain.config.EquationCellConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.GlifConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.PluginCellConfig;

/**
 * The memory of a device that the cell of a neuron needs.
 *
 * @param constantBytes bytes that all trials share
 * @param stateBytes bytes for each trial, without the potential
 */
public record CellMemory(long constantBytes, long stateBytes) {
  private static final int LIF_CONSTANTS = 2;
  private static final int GLIF_CONSTANTS = 10;
  private static final int GLIF_THRESHOLDS = 2;
  private static final int AFTER_SPIKE_CONSTANTS = 3;

  public static CellMemory of(ExperimentConfig config) {
    long real = config.numerics().state().bytes();
    return switch (config.dynamics().cell()) {
      case LifConfig _, PluginCellConfig _ -> new CellMemory(LIF_CONSTANTS * real, 0);
      case GlifConfig glif -> {
        long currents = glif.afterSpikeCurrents().size();
        yield new CellMemory((GLIF_CONSTANTS + AFTER_SPIKE_CONSTANTS * currents) * real, (GLIF_THRESHOLDS + currents) * real);
      }
      case EquationCellConfig cell ->
          new CellMemory(cell.parameters().size() * real + Double.BYTES, new EquationLayout(cell.equations()).numbers() * real);
    };
  }
}
