package io.entrain.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.network.NeuronRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlifCellsTest {
  private static final int GLIF1 = 1;
  private static final int GLIF5 = 5;

  /** Draws constants of neurons. */
  private interface Draw {
    double[] between(double min, double max);
  }

  private static GlifModel varied(int level, int neurons, int currents) {
    Random random = new Random(level);
    return model(level, neurons, currents, (min, max) -> random.doubles(neurons, min, max).toArray());
  }

  private static GlifModel uniform(int level, int neurons, int currents) {
    Random random = new Random(level);
    return model(level, neurons, currents, (min, max) -> CellDriver.filled(neurons, random.nextDouble(min, max)));
  }

  private static GlifModel model(int level, int neurons, int currents, Draw draw) {
    List<GlifModel.AfterSpikeCurrent> afterSpike = new ArrayList<>();
    for (int j = 0; j < currents; j++) {
      afterSpike.add(
          new GlifModel.AfterSpikeCurrent(
              draw.between(0.02, 0.1), draw.between(0.8, 1), draw.between(-0.3, 0.1)));
    }
    return new GlifModel(
        draw.between(0.8, 1),
        new GlifModel.Membrane(draw.between(0.08, 0.12), draw.between(0.9, 1.1), draw.between(-0.1, 0.1)),
        new GlifModel.Reset(draw.between(-0.1, 0), draw.between(0, 0.2), new double[neurons]),
        level == GLIF1
            ? Optional.empty()
            : Optional.of(new GlifModel.SpikeAdaptation(draw.between(0.01, 0.1), draw.between(0, 0.2))),
        level == GLIF5
            ? Optional.of(new GlifModel.VoltageAdaptation(draw.between(0, 0.002), draw.between(0.05, 0.1)))
            : Optional.empty(),
        afterSpike);
  }

  private static FloatGlifCells cells(NeuronConstants constants, FloatGlifKernel kernel) {
    NeuronRange all = new NeuronRange(0, constants.neurons());
    return new FloatGlifCells((GlifModel) constants.cell(), constants, all, kernel, new CellFaults(constants, 0, neuron -> neuron));
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 0", "1, 207, 0", "2, 58, 0", "3, 17, 1", "4, 33, 2", "5, 1, 2", "5, 207, 3"})
  void shouldGiveTheSameBitsAsTheScalarKernel(int level, int neurons, int currents) {
    requireSameBits(CellDriver.constants(varied(level, neurons, currents), 4, CellDriver.filled(neurons, 100)));
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 0", "1, 207, 0", "2, 58, 0", "3, 17, 1", "3, 58, 2", "4, 33, 2", "5, 1, 2", "5, 207, 2", "5, 207, 3"})
  void shouldGiveTheSameBitsAsTheScalarKernelIfAllNeuronsHaveTheSameConstants(int level, int neurons, int currents) {
    requireSameBits(CellDriver.constants(uniform(level, neurons, currents), 3, CellDriver.filled(neurons, 100)));
  }

  private static void requireSameBits(NeuronConstants constants) {
    FloatGlifCells expected = cells(constants, new FloatScalarGlifKernel());
    FloatGlifCells actual = cells(constants, new FloatVectorGlifKernel());
    assertThat(CellDriver.requireSameBits(expected, actual, constants, false)).isPositive();
    assertThat(actual.afterSpike).isDeepEqualTo(expected.afterSpike);
    assertThat(actual.spikeThreshold).isEqualTo(expected.spikeThreshold);
    assertThat(actual.voltageThreshold).isEqualTo(expected.voltageThreshold);
  }

  @Test
  void shouldRaiseTheThresholdWithEachSpike() {
    GlifModel model = varied(2, 1, 0);
    NeuronConstants constants = CellDriver.constants(model, 4, new double[] {100});
    FloatGlifCells cells = cells(constants, new FloatScalarGlifKernel());
    cells.begin(new double[] {2});
    cells.reset(1, new int[] {0}, 1);
    cells.reset(5, new int[] {0}, 1);
    float jump = (float) model.spikeAdaptation().orElseThrow().jump()[0];
    assertThat(cells.spikeThreshold[io.entrain.engine.synapse.FloatNeuronArrays.BEGIN]).isCloseTo(2 * jump, within(1e-6f));
  }
}
