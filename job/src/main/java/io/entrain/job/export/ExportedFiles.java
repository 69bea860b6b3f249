package io.entrain.job.export;

import static io.entrain.training.output.FileKind.beginning;
import static io.entrain.training.output.FileKind.json;
import static io.entrain.training.output.FileKind.unchanged;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.output.FileKind;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.util.List;

/**
 * The files of an export, and what those of an earlier one look like. Users edit the scripts, so each is known by the fingerprints of all
 * its versions. Add one whenever a script changes.
 */
public final class ExportedFiles {
  private static final FileKind SIMULATION = unchanged("27451e7d376f20df", "2922fa85cd747b97");

  private ExportedFiles() {}

  public static ResultFiles of(ExportFormat format) {
    return switch (format) {
      case BRIAN2 -> archive(unchanged("1d6e01b15a8222ad", "436244414431b4ad", "7a538c82712ccb63", "e610f9ba777f3fc4"));
      case NPZ -> archive(unchanged("7f4953669caa9ffa")).file("simulation.py", SIMULATION);
      case SONATA -> sonata(unchanged("6ef5a437802e45b8", "c588c2e40c091977", "d8efb6ef4c39863b", "ea47f953dd33e41d"));
    };
  }

  /** The table of the neurons may have any columns. In a data directory, it is an input. */
  private static ResultFiles archive(FileKind script) {
    FileKind neurons = file -> FileKind.table("neuron").includes(file) && Files.exists(file.resolveSibling(NetworkArchive.FILE))
        && !Files.exists(file.resolveSibling(ConfigLoader.FILE_NAME));
    return ResultFiles.of(NetworkExport.SCRIPT, script).file(NetworkArchive.FILE, FileKind.npz("stim_on_step", "plastic_weight"))
        .file(NeuronAttributes.FILE, neurons);
  }

  private static ResultFiles sonata(FileKind script) {
    FileKind arrays = FileKind.hdf5("magic");
    FileKind nodeTypes = beginning("node_type_id population model_type model_template( dynamics_params ei)?\n");
    FileKind edgeTypes = beginning("edge_type_id population model_template receptor_type delay\n");
    ResultFiles files = ResultFiles.of(NetworkExport.SCRIPT, script).file("simulation.py", SIMULATION)
        .file("circuit_config.json", json("$BASE_DIR/network/network_edges.h5"))
        .file("simulation_config.json", json("$BASE_DIR/circuit_config.json", "$BASE_DIR/output"))
        .file("network/node_types.csv", nodeTypes).file("network/feedforward_node_types.csv", nodeTypes)
        .file("network/network_edge_types.csv", edgeTypes).file("network/feedforward_edge_types.csv", edgeTypes);
    for (String name : List.of("nodes", "network_edges", "feedforward_nodes", "feedforward_edges")) {
      files = files.file("network/" + name + ".h5", arrays);
    }
    for (String name : List.of("excitatory", "inhibitory", "hidden")) {
      files = files.file("components/" + name + ".json", json("t_ref", "tau_syn"));
    }
    return files.file("inputs/stimulus.h5", arrays).file("inputs/feedforward_spikes.h5", arrays);
  }
}
