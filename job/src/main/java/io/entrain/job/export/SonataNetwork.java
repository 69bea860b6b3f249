package io.entrain.job.export;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.NeuronRole;
import io.entrain.cell.GlifModel;
import io.entrain.config.NoiseModel;
import io.entrain.config.PopulationConfig;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.Json;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.metrics.RecordedUnits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes a network in the SONATA data format. The constants of the cells have the names and units of the model {@value #MODEL} of NEST,
 * with potentials in mV, currents in pA, and a capacitance that makes one pA a current of 1.
 */
final class SonataNetwork {
  static final String NETWORK = "network";
  static final String FEED_FORWARD = "feedforward";
  private static final String MODEL = "nest:iaf_psc_exp_multisynapse";
  private static final List<String> TYPES = List.of("excitatory", "inhibitory");
  /** Group of the attributes of the nodes. */
  private static final String ATTRIBUTES = "nodes/network/0/";
  private static final String DYNAMICS = "dynamics_params";
  private static final String STIMULUS = "inputs/stimulus.h5";

  private final ExportedNetwork network;
  private final AttributeTable attributes;
  private final Path folder;
  private final List<Path> files = new ArrayList<>();

  /** {@code attributes}: what is known of the neurons. */
  SonataNetwork(ExportedNetwork network, AttributeTable attributes, Path folder) {
    this.network = network;
    this.attributes = attributes;
    this.folder = folder;
  }

  /** Writes all files and returns them. */
  List<Path> write() {
    for (String part : List.of(NETWORK, "components", "inputs")) {
      Directories.create(folder.resolve(part));
    }
    writeNodes();
    SonataEdges edges = new SonataEdges(network);
    table("network/network_edge_types.csv", edges.types(NETWORK));
    write("network/network_edges.h5", edges.recurrent());
    writeStimulus();
    if (network.feedForward() > 0) {
      writeFeedForward(edges);
    }
    writeConfiguration();
    return files;
  }

  private void writeNodes() {
    PopulationConfig population = network.config().population();
    List<String> rows = new ArrayList<>(List.of("node_type_id population model_type model_template dynamics_params ei"));
    for (int type = 1; type <= TYPES.size(); type++) {
      boolean excitatory = type == 1;
      OptionalInt first = IntStream.range(0, network.neurons()).filter(i -> population.isExcitatory(i) == excitatory).findFirst();
      if (first.isPresent()) {
        String name = RecordedUnits.of(network.config()).isHidden(first.getAsInt()) ? NeuronRole.HIDDEN : TYPES.get(type - 1);
        json("components/" + name + ".json", constants(first.getAsInt()));
        rows.add("%d %s point_neuron %s %s.json %s".formatted(type, NETWORK, MODEL, name, name.charAt(0)));
      }
    }
    table("network/node_types.csv", rows);
    int[] types = IntStream.range(0, network.neurons()).map(i -> population.isExcitatory(i) ? 1 : 2).toArray();
    Hdf5Writer writer = nodes(NETWORK, types);
    AttributeTable described = attributes.without("neuron").without(DYNAMICS);
    Map<String, double[]> trialCurrents = network.trialCurrents();
    trialCurrents.forEach((name, values) -> writer.doubles(ATTRIBUTES + name, values));
    for (String column : described.columns().stream().filter(name -> !trialCurrents.containsKey(name)).toList()) {
      double[] numbers = described.numbers(column);
      if (Arrays.stream(numbers).noneMatch(Double::isNaN)) {
        writer.doubles(ATTRIBUTES + column, numbers);
      } else {
        writer.variableLengthTexts(ATTRIBUTES + column, described.texts(column));
      }
    }
    writer.doubles(ATTRIBUTES + DYNAMICS + "/V_m", network.initialPotentials());
    new TreeMap<>(cells()).forEach((name, values) -> {
      if (differ(values)) {
        writer.doubles(ATTRIBUTES + DYNAMICS + "/" + name, values);
      }
    });
    double[] tauPlastic = network.constants().synapses().tauPlasMs();
    if (differ(tauPlastic)) {
      double[][] tau = Arrays.stream(tauPlastic).mapToObj(this::tauSyn).toArray(double[][]::new);
      writer.array(ATTRIBUTES + DYNAMICS + "/tau_syn", tau);
    }
    network.constants().noise().ifPresent(noise -> writer.doubles(ATTRIBUTES + nameOf(noise.model()), noise.amplitude()));
    write("network/nodes.h5", writer);
  }

  private static String nameOf(NoiseModel noise) {
    return noise.name().toLowerCase(Locale.ROOT) + "_noise";
  }

  /** Says what the reader of a simulator leaves out, and how to add it. */
  static String missingParts(ExportedNetwork network) {
    String noise = network.constants().noise().map(
        each -> " Give each neuron its own Gaussian current, drawn anew in each time step, with the standard deviation "
            + nameOf(each.model()) + (each.model() == NoiseModel.VOLTAGE ? " * C_m * (1 / dt - 1 / tau_m)." : "."))
        .orElse("");
    return "in another simulator, the network may stay silent until you add what its SONATA reader leaves out; run.py adds all of it. "
        + "Inject the currents of " + STIMULUS + ", which has a row for each time step from start_ms on, and a column for each neuron."
        + noise + " Set the values of single neurons in " + ATTRIBUTES + DYNAMICS + " of network/nodes.h5, which NEST does not read";
  }

  /** Constants that may differ from neuron to neuron. */
  private Map<String, double[]> cells() {
    GlifModel cell = network.cell();
    double[] capacitance = NetworkArchive.inverse(cell.membrane().inverseCapacitance());
    double[] tau = capacitance.clone();
    Arrays.setAll(tau, neuron -> capacitance[neuron] / cell.membrane().inverseResistance()[neuron]);
    return Map.of(
        "C_m", capacitance, "tau_m", tau, "E_L", cell.membrane().restingPotential(), "V_th", cell.threshold(), "V_reset",
        cell.reset().offset(), "I_e", network.constantInput());
  }

  /** Constants of all neurons of the type of this one. */
  private Map<String, Object> constants(int neuron) {
    SynapseConstants synapses = network.constants().synapses();
    Map<String, Object> constants = new TreeMap<>();
    cells().forEach((name, values) -> constants.put(name, values[neuron]));
    constants.put("t_ref", network.constants().refractorySteps() * synapses.dtMs());
    constants.put("tau_syn", tauSyn(synapses.tauPlasMs()[neuron]));
    return constants;
  }

  /** Whether neurons of the same type have different values. */
  private boolean differ(double[] values) {
    PopulationConfig population = network.config().population();
    return Stream.of(true, false).anyMatch(
        excitatory -> IntStream.range(0, network.neurons()).filter(neuron -> population.isExcitatory(neuron) == excitatory)
            .mapToDouble(neuron -> values[neuron]).distinct().count() > 1);
  }

  private double[] tauSyn(double tauPlastic) {
    SynapseConstants synapses = network.constants().synapses();
    return new double[] {synapses.tauBaleMs(), synapses.tauBaliMs(), tauPlastic};
  }

  /** The datasets that every population of nodes has. */
  private Hdf5Writer nodes(String population, int[] types) {
    String group = "nodes/" + population + "/";
    long[] numbers = IntStream.range(0, types.length).asLongStream().toArray();
    return file(network)
        .longs(group + "node_id", numbers)
        .ints(group + "node_type_id", types)
        .ints(group + "node_group_id", new int[types.length])
        .longs(group + "node_group_index", numbers);
  }

  private void writeStimulus() {
    ExportedNetwork.Stimulus stimulus = network.stimulus();
    long[] shape = {stimulus.rows(), network.neurons()};
    Hdf5Writer writer = file(network).blocks("stimulus", ElementType.FLOAT64, shape, stimulus.rows(), stimulus.row()::apply)
        .attribute("stimulus", "start_ms", stimulus.onMs()).attribute("stimulus", "dt_ms", network.time().dtMs())
        .attribute("stimulus", "units", "pA");
    write(STIMULUS, writer);
  }

  private void writeFeedForward(SonataEdges edges) {
    table("network/feedforward_node_types.csv", List.of("node_type_id population model_type model_template", "1 feedforward virtual NULL"));
    int[] types = new int[network.feedForward()];
    Arrays.fill(types, 1);
    write("network/feedforward_nodes.h5", nodes(FEED_FORWARD, types));
    table("network/feedforward_edge_types.csv", edges.types(FEED_FORWARD));
    write("network/feedforward_edges.h5", edges.feedForward());
    ExportedNetwork.FeedForwardTrain spikes = network.feedForwardSpikes();
    String group = "spikes/" + FEED_FORWARD;
    write(
        "inputs/feedforward_spikes.h5",
        file(network)
            .doubles(group + "/timestamps", Arrays.stream(spikes.steps()).mapToDouble(step -> step * network.time().dtMs()).toArray())
            .attribute(group + "/timestamps", "units", "ms")
            .longs(group + "/node_ids", Arrays.stream(spikes.neurons()).asLongStream().toArray())
            .enumAttribute(group, "sorting", List.of("none", "by_id", "by_time"), "by_time"));
  }

  private void writeConfiguration() {
    List<Object> nodes = new ArrayList<>(List.of(pair("nodes", "nodes.h5", "node_types.csv")));
    List<Object> edges = new ArrayList<>(List.of(pair("edges", "network_edges.h5", "network_edge_types.csv")));
    Map<String, Object> inputs = new TreeMap<>();
    inputs.put(
        "stimulus", Map.of("input_type", "current_clamp", "module", "h5", "input_file", "$BASE_DIR/" + STIMULUS, "node_set", NETWORK));
    if (network.feedForward() > 0) {
      nodes.add(pair("nodes", "feedforward_nodes.h5", "feedforward_node_types.csv"));
      edges.add(pair("edges", "feedforward_edges.h5", "feedforward_edge_types.csv"));
      inputs.put(
          FEED_FORWARD,
          Map.of(
              "input_type", "spikes", "module", "sonata", "input_file", "$BASE_DIR/inputs/feedforward_spikes.h5", "node_set",
              FEED_FORWARD));
    }
    Map<String, Object> manifest = Map.of("$BASE_DIR", ".");
    json(
        "circuit_config.json",
        Map.of(
            "target_simulator", "NEST", "manifest", manifest, "components",
            Map.of("point_neuron_models_dir", "$BASE_DIR/components", "synaptic_models_dir", "$BASE_DIR/components"), "networks",
            Map.of("nodes", nodes, "edges", edges)));
    double dt = network.time().dtMs();
    json(
        "simulation_config.json",
        Map.of(
            "manifest", manifest, "network", "$BASE_DIR/circuit_config.json", "run", Map.of("tstop", network.time().steps() * dt, "dt", dt),
            "inputs", inputs, "output", Map.of("output_dir", "$BASE_DIR/output", "spikes_file", "spikes.h5")));
  }

  private static Map<String, String> pair(String kind, String table, String types) {
    return Map.of(
        kind + "_file", "$BASE_DIR/network/" + table, kind.substring(0, kind.length() - 1) + "_types_file", "$BASE_DIR/network/" + types);
  }

  /** A file with the attributes that SONATA asks for. */
  static Hdf5Writer file(ExportedNetwork network) {
    return new Hdf5Writer(FileHeader.current(network.config().digest()))
        .attribute("/", "magic", 0x0A7A)
        .attribute("/", "version", new int[] {0, 1});
  }

  private void write(String name, Hdf5Writer writer) {
    writer.write(folder.resolve(name));
    files.add(folder.resolve(name));
  }

  private void table(String name, List<String> rows) {
    text(name, String.join("\n", rows) + "\n");
  }

  private void json(String name, Map<String, Object> content) {
    text(name, Json.pretty(new JsonMapper().valueToTree(new TreeMap<>(content))) + "\n");
  }

  private void text(String name, String text) {
    AtomicFile.writeText(folder.resolve(name), text);
    files.add(folder.resolve(name));
  }
}
