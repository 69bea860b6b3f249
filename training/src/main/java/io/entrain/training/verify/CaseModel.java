package io.entrain.training.verify;

import io.entrain.cell.NeuronConstants;
import io.entrain.cell.WhiteNoise;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.NumericsConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.Precision;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import org.jspecify.annotations.Nullable;

/** Builds the network of a case, and the inputs of its trials, in a given precision. */
final class CaseModel {
  private final ExperimentConfig config;
  private final CaseInputs inputs;
  private final Precision precision;

  CaseModel(CaseParameters parameters, CaseInputs inputs, Precision precision) {
    this.config = parameters.config();
    this.inputs = inputs;
    this.precision = precision;
  }

  NetworkModel build() {
    @Nullable SynapseTable staticSynapses = config.dynamics().synapses().k() > 0 ? table(inputs.staticSynapses()) : null;
    return new NetworkModel(
        config.time(),
        constants(),
        new NumericsConfig(precision, covariance(), config.numerics().byRows()),
        config.dynamics().learning(),
        staticSynapses,
        table(withFeedForward(inputs.plasticSynapses())),
        new PopulationConfig(config.population().neurons(), config.population().excitatory(), inputs.feedForward().neurons()));
  }

  /** In single precision, P is not more precise than the state. */
  private CovarianceConfig covariance() {
    CovarianceConfig given = config.numerics().covariance();
    boolean narrower = precision == Precision.FLOAT32 && given.equals(new CovarianceConfig.Stored(CovarianceFormat.FLOAT64, 1));
    return narrower ? new CovarianceConfig.Stored(CovarianceFormat.FLOAT32, 1) : given;
  }

  /** The inputs of a trial, counted from 0. */
  TrialInputs trial(int trial) {
    int task = inputs.trials().tasks()[trial];
    NeuronTable stimulus = rows(inputs.stimulus(), task, config.time().stimulusRows());
    NeuronTable targets = rows(inputs.targets(), task, config.time().targetRows());
    return new FileInputs(inputs, trial, config.time(), stimulus, targets);
  }

  /** Inputs that all come from the file. */
  private record FileInputs(CaseInputs inputs, int trial, TimeConfig time, NeuronTable stimulus, NeuronTable targets)
      implements TrialInputs {
    @Override
    public StimulusRows stimulus(NeuronRange range) {
      return StimulusRows.of(stimulus, range);
    }

    @Override
    public void initialPotentials(NeuronRange range, double[] v0) {
      System.arraycopy(inputs.trials().initialVoltages(), trial * inputs.neurons() + range.from(), v0, 0, range.size());
    }

    @Override
    public NoiseSource noise(NeuronRange range) {
      return new NoiseSource() {
        @Override
        public void draw(int step, NeuronBlock block, double[] z) {
          System.arraycopy(inputs.trials().noise(), first(step, block), z, 0, size(block));
        }

        @Override
        public void draw(int step, NeuronBlock block, float[] z) {
          int first = first(step, block);
          for (int i = 0; i < size(block); i++) {
            z[i] = (float) inputs.trials().noise()[first + i];
          }
        }

        private int first(int step, NeuronBlock block) {
          return (trial * time.steps() + step - 1) * inputs.neurons() + range.from() + block.from();
        }

        private int size(NeuronBlock block) {
          return Math.min(block.to(), range.size()) - block.from();
        }
      };
    }

    @Override
    public void feedForwardSpikes(int step, SpikeList spikes) {
      for (int neuron = 0; neuron < inputs.feedForward().neurons(); neuron++) {
        if (inputs.feedForward().fires(trial, step - time.stimOffStep() - 1, neuron)) {
          spikes.add(inputs.neurons() + neuron);
        }
      }
    }
  }

  /** Returns the rows of one task from a table {@code [task][row][neuron]}, in the precision of the state. */
  private NeuronTable rows(double[] table, int task, int rows) {
    int n = inputs.neurons();
    return NeuronTable.of(precision, table.length == 0 ? 0 : rows, n, (row, neuron) -> table[(task * rows + row) * n + neuron]);
  }

  private NeuronConstants constants() {
    LifConfig cell = config.dynamics().cell().lif();
    TimeConfig time = config.time();
    SynapseConstants synapses =
        new SynapseConstants(
            time.dtMs(),
            time.delaySteps(),
            config.dynamics().synapses().tauBaleMs(),
            config.dynamics().synapses().tauBaliMs(),
            inputs.cells().tauPlasMs(),
            inputs.cells().externalInput());
    return new NeuronConstants(
        synapses,
        inputs.cells().model(),
        time.steps(cell.refracMs()),
        WhiteNoise.of(config.dynamics().noise().model(), inputs.cells().sig(), time.dtMs(), cell.tauMemeMs()));
  }

  /** Adds the synapses from feed-forward neurons, which come first in the row of each neuron. */
  private SynapseLists withFeedForward(SynapseLists lists) {
    int added = inputs.feedForward().neurons();
    int n = inputs.neurons();
    int[] offsets = new int[n + 1];
    int[] partners = new int[lists.partners().length + n * added];
    double[] weights = new double[partners.length];
    for (int i = 0; i < n; i++) {
      for (int c = 0; c < added; c++) {
        partners[offsets[i] + c] = n + c;
        weights[offsets[i] + c] = inputs.feedForward().weights()[i * added + c];
      }
      int from = lists.offsets()[i];
      System.arraycopy(lists.partners(), from, partners, offsets[i] + added, lists.degree(i));
      System.arraycopy(lists.weights(), from, weights, offsets[i] + added, lists.degree(i));
      offsets[i + 1] = offsets[i] + added + lists.degree(i);
    }
    return new SynapseLists(offsets, partners, weights);
  }

  private SynapseTable table(SynapseLists lists) {
    RealArray weights = RealArray.copyOf(precision, lists.weights(), lists.weights().length);
    return new SynapseTable(new NeuronRange(0, inputs.neurons()), lists.offsets(), lists.partners(), weights);
  }
}
