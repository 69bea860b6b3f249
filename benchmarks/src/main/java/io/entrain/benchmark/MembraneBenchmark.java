package io.entrain.benchmark;

import io.entrain.cell.Cell;
import io.entrain.cell.CellModel;
import io.entrain.cell.FloatCells;
import io.entrain.cell.GlifModel;
import io.entrain.cell.LifModel;
import io.entrain.cell.NeuronConstants;
import io.entrain.cell.ScalarCellModel;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Measures one step of the synaptic currents and membrane potentials of one thread. No neuron fires. */
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class MembraneBenchmark extends KernelBenchmark {
  /** Number of neurons of the thread. */
  @Param({"2048", "5000"})
  public int neurons;

  /** Cell model. With {@code -varied}, one neuron has other constants. {@code plugin} is a model in scalar Java, as users write them. */
  @Param({"lif", "lif-varied", "glif1", "glif1-varied", "glif5", "glif5-varied", "plugin"})
  public String model = "";

  private FloatCells cells;
  private FloatSynapticCurrents currents;
  private NeuronBlock[] blocks;
  private int[] fired;
  private int step;

  @Setup
  public void fill() {
    double[] tauPlas = filled(150);
    if (model.endsWith("-varied")) {
      tauPlas[0] = 100;
    }
    SynapseConstants synapses = new SynapseConstants(0.1, 1, 3, 3, tauPlas, filled(0.5));
    NeuronRange range = new NeuronRange(0, neurons);
    currents = new FloatSynapticCurrents(synapses, range, false);
    currents.balanced = true;
    cells = FloatCells.of(new NeuronConstants(synapses, cellModel(), 1, Optional.empty()), range);
    cells.begin(new double[neurons]);
    blocks = NeuronBlock.of(range);
    fired = new int[currents.size];
  }

  private CellModel cellModel() {
    return switch (model.replace("-varied", "")) {
      case "glif1" -> glif(Optional.empty(), Optional.empty(), List.of());
      case "glif5" -> glif(
          Optional.of(new GlifModel.SpikeAdaptation(filled(0.05), filled(0.2))),
          Optional.of(new GlifModel.VoltageAdaptation(filled(0.002), filled(0.1))),
          List.of(
              new GlifModel.AfterSpikeCurrent(filled(0.1), filled(0.9), filled(-0.3)),
              new GlifModel.AfterSpikeCurrent(filled(0.02), filled(0.9), filled(-0.3))));
      case "plugin" -> new ScalarLif();
      default -> new LifModel(0, filled(1), filled(0.1));
    };
  }

  private GlifModel glif(
      Optional<GlifModel.SpikeAdaptation> spikes, Optional<GlifModel.VoltageAdaptation> voltage,
      List<GlifModel.AfterSpikeCurrent> currents) {
    GlifModel.Membrane membrane = new GlifModel.Membrane(filled(0.1), filled(1), filled(0));
    return new GlifModel(filled(1), membrane, new GlifModel.Reset(filled(0), filled(0), filled(0)), spikes, voltage, currents);
  }

  /** Leaky integrate-and-fire neurons, one at a time. */
  private record ScalarLif() implements ScalarCellModel {
    @Override
    public double initialPotential(int neuron, double z) {
      return z;
    }

    @Override
    public Cell cell(int neuron) {
      return new Cell() {
        @Override
        public void begin() {}

        @Override
        public double advance(double potential, double input) {
          return potential + 0.01 * (input - potential);
        }

        @Override
        public boolean fires(double potential) {
          return potential > 1;
        }

        @Override
        public double reset(double potential) {
          return 0;
        }
      };
    }
  }

  private double[] filled(double value) {
    double[] values = new double[neurons];
    Arrays.fill(values, value);
    return values;
  }

  @Benchmark
  public int advance() {
    int count = 0;
    step++;
    for (NeuronBlock block : blocks) {
      count = cells.advance(currents, block, currents.external, step, fired, count);
    }
    return count;
  }
}
