package io.entrain.cell;

import static io.entrain.cell.CellDriver.filled;

import io.entrain.config.EquationCellConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.synapse.DoubleNeuronArrays;
import io.entrain.engine.synapse.DoubleSynapticCurrents;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One neuron without synapses, whose input is a function of the step. */
record SingleCell(NeuronConstants constants) {
  private static final NeuronRange RANGE = new NeuronRange(0, 1);

  /** The steps of the spikes, and the potential after each step, before the reset. */
  record Trace(List<Integer> spikes, double[] potentials) {
    List<Integer> crossings(double threshold) {
      return IntStream.range(1, potentials.length).filter(i -> potentials[i] > threshold && potentials[i - 1] <= threshold)
          .mapToObj(i -> i + 1).toList();
    }
  }

  static SingleCell of(CellModel model, double dtMs, int refractorySteps) {
    SynapseConstants synapses = new SynapseConstants(dtMs, 1, 3, 3, filled(1, 150), filled(1, 0));
    return new SingleCell(new NeuronConstants(synapses, model, refractorySteps, Optional.empty()));
  }

  static EquationModel equations(String model, double dtMs, double[]... parameters) {
    String text = "seed = 1, dt = %s ms, refrac = dt, cell_model { %s }".formatted(dtMs, model);
    return new EquationModel(
        ((EquationCellConfig) ConfigLoader.parse(text, Path.of("")).experiment().dynamics().cell()).equations(), parameters);
  }

  /** A cell with steps of 0.5 ms. Unless the model replaces them, it has a potential that begins at 0, and its threshold and reset. */
  static SingleCell of(String model) {
    return of(equations("state.v = 0, threshold = \"v > 1\", reset = \"v = 0\", " + model, 0.5), 0.5, 1);
  }

  static ScalarCellModel plugin(Supplier<Cell> cells) {
    return new ScalarCellModel() {
      @Override
      public double initialPotential(int neuron, double z) {
        return z;
      }

      @Override
      public Cell cell(int neuron) {
        return cells.get();
      }
    };
  }

  /** A cell in Java with the threshold 1, which has no reset unless a subclass adds one. */
  static class JavaCell implements Cell {
    private final DoubleBinaryOperator step;

    JavaCell(DoubleBinaryOperator step) {
      this.step = step;
    }

    @Override
    public void begin() {}

    @Override
    public double advance(double potential, double input) {
      return step.applyAsDouble(potential, input);
    }

    @Override
    public boolean fires(double potential) {
      return potential > 1;
    }
  }

  Trace inSinglePrecision(int steps, IntToDoubleFunction input) {
    FloatCells cells = FloatCells.of(constants, RANGE);
    FloatSynapticCurrents currents = new FloatSynapticCurrents(constants.synapses(), RANGE, false);
    Trace trace = new Trace(new ArrayList<>(), new double[steps]);
    int[] fired = new int[RANGE.paddedSize()];
    cells.begin(new double[] {constants.cell().initialPotential(0, 0)});
    for (int step = 1; step <= steps; step++) {
      currents.external[FloatNeuronArrays.BEGIN] = (float) input.applyAsDouble(step);
      int count = cells.advance(currents, NeuronBlock.of(RANGE)[0], currents.external, step, fired, 0);
      note(trace, step, count, cells.potentials()[FloatNeuronArrays.BEGIN]);
      cells.reset(step, fired, count);
    }
    return trace;
  }

  Trace inDoublePrecision(int steps, IntToDoubleFunction input) {
    DoubleCells cells = DoubleCells.of(constants, RANGE);
    DoubleSynapticCurrents currents = new DoubleSynapticCurrents(constants.synapses(), RANGE, false);
    Trace trace = new Trace(new ArrayList<>(), new double[steps]);
    int[] fired = new int[RANGE.paddedSize()];
    cells.begin(new double[] {constants.cell().initialPotential(0, 0)});
    for (int step = 1; step <= steps; step++) {
      currents.external[DoubleNeuronArrays.BEGIN] = input.applyAsDouble(step);
      int count = cells.advance(currents, NeuronBlock.of(RANGE)[0], currents.external, step, fired, 0);
      note(trace, step, count, cells.potentials()[DoubleNeuronArrays.BEGIN]);
      cells.reset(step, fired, count);
    }
    return trace;
  }

  private static void note(Trace trace, int step, int count, double potential) {
    trace.potentials[step - 1] = potential;
    if (count > 0) {
      trace.spikes.add(step);
    }
  }
}
