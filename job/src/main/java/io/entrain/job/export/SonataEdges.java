package io.entrain.job.export;

import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The synapses of a network as edges of SONATA. The type of an edge tells which of the three synaptic currents it increases, its weight by
 * how much. Blocks of the columns are computed while a file is written.
 */
final class SonataEdges {
  private static final int EXCITATORY = 1;
  private static final int INHIBITORY = 2;
  private static final int PLASTIC = 3;

  private final ExportedNetwork network;
  private final SynapseConstants constants;

  SonataEdges(ExportedNetwork network) {
    this.network = network;
    this.constants = network.constants().synapses();
  }

  /** The table of edge types from a population onto the network. */
  List<String> types(String source) {
    List<String> rows = new ArrayList<>(List.of("edge_type_id population model_template receptor_type delay"));
    for (int type = source.equals(SonataNetwork.NETWORK) ? EXCITATORY : PLASTIC; type <= PLASTIC; type++) {
      double delay = constants.delaySteps() * constants.dtMs();
      rows.add("%d %s_to_network static_synapse %d %s".formatted(type, source, type, delay));
    }
    return rows;
  }

  /** The synapses between neurons of the network: first the static ones, then the plastic ones. */
  Hdf5Writer recurrent() {
    List<Part> parts = new ArrayList<>();
    SynapseTable staticSynapses = network.staticSynapses();
    if (staticSynapses != null) {
      parts.add(new Part(new SynapseColumns(staticSynapses, true, network.range()), 0, false));
    }
    parts.add(new Part(new SynapseColumns(network.plasticSynapses(), false, network.range()), 0, true));
    return edges(SonataNetwork.NETWORK, parts);
  }

  /** The synapses from feed-forward neurons, which count from 0 here. */
  Hdf5Writer feedForward() {
    NeuronRange sources = new NeuronRange(network.neurons(), network.neurons() + network.feedForward());
    return edges(
        SonataNetwork.FEED_FORWARD, List.of(new Part(new SynapseColumns(network.plasticSynapses(), false, sources), sources.from(), true)));
  }

  /** Synapses of one kind. {@code first}: the first source. */
  private record Part(SynapseColumns synapses, int first, boolean plastic) {}

  private record Row(Part part, int row) {
    long[] sources() {
      return Arrays.stream(part.synapses.sources(row)).mapToLong(source -> source - part.first).toArray();
    }

    long[] targets() {
      return Arrays.stream(part.synapses.targets(row)).asLongStream().toArray();
    }

    int[] types() {
      return Arrays.stream(part.synapses.weights(row)).mapToInt(weight -> part.plastic ? PLASTIC : weight > 0 ? EXCITATORY : INHIBITORY)
          .toArray();
    }
  }

  private Hdf5Writer edges(String source, List<Part> parts) {
    List<Row> rows =
        parts.stream().flatMap(part -> IntStream.range(0, part.synapses.rows()).mapToObj(row -> new Row(part, row))).toList();
    long[] shape = {parts.stream().mapToLong(part -> part.synapses.synapses()).sum()};
    String group = "edges/" + source + "_to_network/";
    long[] next = {0};
    return SonataNetwork.file(network)
        .blocks(group + "source_node_id", ElementType.INT64, shape, rows.size(), i -> rows.get(i).sources())
        .attribute(group + "source_node_id", "node_population", source)
        .blocks(group + "target_node_id", ElementType.INT64, shape, rows.size(), i -> rows.get(i).targets())
        .attribute(group + "target_node_id", "node_population", SonataNetwork.NETWORK)
        .blocks(group + "edge_type_id", ElementType.INT32, shape, rows.size(), i -> rows.get(i).types())
        .blocks(group + "edge_group_id", ElementType.INT32, shape, rows.size(), i -> new int[rows.get(i).types().length])
        .blocks(group + "edge_group_index", ElementType.INT64, shape, rows.size(), i -> {
          long begin = next[0];
          next[0] += rows.get(i).types().length;
          return LongStream.range(begin, next[0]).toArray();
        })
        .blocks(group + "0/syn_weight", ElementType.FLOAT64, shape, rows.size(), i -> increases(rows.get(i)));
  }

  /** By how much a spike increases the current, for each synapse. */
  private double[] increases(Row row) {
    int[] types = row.types();
    int[] targets = row.part.synapses.targets(row.row);
    double[] weights = row.part.synapses.weights(row.row);
    for (int i = 0; i < weights.length; i++) {
      weights[i] /= switch (types[i]) {
        case EXCITATORY -> constants.tauBaleMs();
        case INHIBITORY -> constants.tauBaliMs();
        default -> constants.tauPlasMs()[targets[i]];
      };
    }
    return weights;
  }
}
