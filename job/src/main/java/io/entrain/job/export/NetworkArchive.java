package io.entrain.job.export;

import io.entrain.attributes.NeuronRole;
import io.entrain.cell.GlifModel;
import io.entrain.cell.WhiteNoise;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.files.AtomicFile;
import io.entrain.hdf5.ElementType;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.training.metrics.NpzWriter;
import io.entrain.training.metrics.RecordedUnits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Writes a network as an archive of arrays for NumPy. docs/reference/files.md lists the arrays. */
final class NetworkArchive {
  static final String FILE = "network.npz";

  private final ExportedNetwork network;
  private final NpzWriter npz;

  private NetworkArchive(ExportedNetwork network, NpzWriter npz) {
    this.network = network;
    this.npz = npz;
  }

  static Path write(ExportedNetwork network, Path folder) {
    Path file = folder.resolve(FILE);
    AtomicFile.write(file, channel -> {
      NpzWriter npz = new NpzWriter(channel);
      NetworkArchive archive = new NetworkArchive(network, npz);
      archive.writeConstants();
      archive.writeSynapses();
      archive.writeInputs();
      npz.finish();
    });
    return file;
  }

  private void writeConstants() throws IOException {
    TimeConfig time = network.time();
    number("dt", time.dtMs());
    number("steps", time.steps());
    number("delay_steps", time.delaySteps());
    number("refractory_steps", network.constants().refractorySteps());
    number("tau_e", network.constants().synapses().tauBaleMs());
    number("tau_i", network.constants().synapses().tauBaliMs());
    int[] excitatory = IntStream.range(0, network.neurons()).map(i -> network.config().population().isExcitatory(i) ? 1 : 0).toArray();
    npz.begin("excitatory", ElementType.INT32, excitatory.length);
    npz.put(excitatory);
    Optional<List<String>> roles = RecordedUnits.of(network.config()).roles();
    if (roles.isPresent()) {
      npz.texts(NeuronRole.COLUMN, roles.get());
    }
    writeCells(network.cell());
    numbers("tau_plastic", network.constants().synapses().tauPlasMs());
    numbers("external", network.constantInput());
    for (Map.Entry<String, double[]> array : network.trialCurrents().entrySet()) {
      numbers(array.getKey(), array.getValue());
    }
    if (network.constants().noise().isPresent()) {
      WhiteNoise noise = network.constants().noise().get();
      numbers(noise.model().name().toLowerCase(Locale.ROOT) + "_noise", noise.amplitude());
    }
  }

  private void writeCells(GlifModel cell) throws IOException {
    numbers("capacitance", inverse(cell.membrane().inverseCapacitance()));
    numbers("resistance", inverse(cell.membrane().inverseResistance()));
    numbers("resting", cell.membrane().restingPotential());
    numbers("threshold", cell.threshold());
    numbers("reset", cell.reset().offset());
    numbers("reset_factor", cell.reset().factor());
    if (cell.spikeAdaptation().isPresent()) {
      numbers("spike_threshold_rate", cell.spikeAdaptation().get().rate());
      numbers("spike_threshold_jump", cell.spikeAdaptation().get().jump());
    }
    if (cell.voltageAdaptation().isPresent()) {
      numbers("voltage_threshold_rate", cell.voltageAdaptation().get().rate());
      numbers("voltage_threshold_coupling", cell.voltageAdaptation().get().coupling());
    }
    if (!cell.afterSpikeCurrents().isEmpty()) {
      rows("after_spike_rate", cell.afterSpikeCurrents().stream().map(GlifModel.AfterSpikeCurrent::rate).toList());
      rows("after_spike_factor", cell.afterSpikeCurrents().stream().map(GlifModel.AfterSpikeCurrent::factor).toList());
      rows("after_spike_jump", cell.afterSpikeCurrents().stream().map(GlifModel.AfterSpikeCurrent::jump).toList());
    }
  }

  /** 1 / x, element by element. */
  static double[] inverse(double[] values) {
    return Arrays.stream(values).map(value -> 1 / value).toArray();
  }

  private void rows(String name, List<double[]> rows) throws IOException {
    npz.begin(name, ElementType.FLOAT64, rows.size(), network.neurons());
    for (double[] row : rows) {
      npz.put(row);
    }
  }

  private void writeSynapses() throws IOException {
    NeuronRange sources = new NeuronRange(0, network.neurons() + network.feedForward());
    SynapseTable none = SynapseTable.empty(new NeuronRange(0, 0), network.config().numerics().state());
    SynapseTable staticSynapses = network.staticSynapses();
    writeSynapses("static", new SynapseColumns(staticSynapses == null ? none : staticSynapses, true, sources));
    writeSynapses("plastic", new SynapseColumns(network.plasticSynapses(), false, sources));
  }

  private void writeSynapses(String name, SynapseColumns synapses) throws IOException {
    npz.begin(name + "_source", ElementType.INT32, synapses.synapses());
    for (int row = 0; row < synapses.rows(); row++) {
      npz.put(synapses.sources(row));
    }
    npz.begin(name + "_target", ElementType.INT32, synapses.synapses());
    for (int row = 0; row < synapses.rows(); row++) {
      npz.put(synapses.targets(row));
    }
    npz.begin(name + "_weight", ElementType.FLOAT64, synapses.synapses());
    for (int row = 0; row < synapses.rows(); row++) {
      npz.put(synapses.weights(row));
    }
  }

  private void writeInputs() throws IOException {
    numbers("v0", network.initialPotentials());
    ExportedNetwork.Stimulus stimulus = network.stimulus();
    number("stim_on_step", stimulus.onStep());
    npz.begin("stimulus", ElementType.FLOAT64, stimulus.rows(), network.neurons());
    for (int row = 0; row < stimulus.rows(); row++) {
      npz.put(stimulus.row().apply(row));
    }
    ExportedNetwork.FeedForwardTrain spikes = network.feedForwardSpikes();
    npz.begin("feedforward_step", ElementType.INT32, spikes.steps().length);
    npz.put(spikes.steps());
    npz.begin("feedforward_neuron", ElementType.INT32, spikes.neurons().length);
    npz.put(spikes.neurons());
  }

  /** The numbers from {@code from} on. */
  static double[] values(RealArray row, int from, int count) {
    return IntStream.range(from, from + count).mapToDouble(row::get).toArray();
  }

  private void number(String name, double value) throws IOException {
    npz.begin(name, ElementType.FLOAT64);
    npz.put(new double[] {value});
  }

  private void number(String name, int value) throws IOException {
    npz.begin(name, ElementType.INT32);
    npz.put(new int[] {value});
  }

  private void numbers(String name, double[] values) throws IOException {
    npz.begin(name, ElementType.FLOAT64, values.length);
    npz.put(values);
  }
}
