package io.entrain.job.export;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.TextFile;
import io.entrain.training.experiment.NeuronAttributes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes a network and the script that runs it. */
public final class NetworkExport {
  static final String SCRIPT = "run.py";

  private NetworkExport() {}

  /**
   * Writes all files. Existing ones are replaced.
   *
   * @param neurons what is known of the neurons
   * @return the files; the first one is the script that runs the network
   */
  public static List<Path> write(ExportedNetwork network, AttributeTable neurons, ExportFormat format, Path folder) {
    Directories.create(folder);
    List<Path> files = new ArrayList<>();
    for (String script : format.scripts()) {
      Path file = folder.resolve(files.isEmpty() ? SCRIPT : script);
      AtomicFile.writeText(file, TextFile.resource(NetworkExport.class, script));
      files.add(file);
    }
    switch (format) {
      case SONATA -> files.addAll(new SonataNetwork(network, neurons, folder).write());
      case BRIAN2, NPZ -> {
        files.add(NetworkArchive.write(network, folder));
        if (!neurons.columns().isEmpty()) {
          NeuronAttributes.write(folder, neurons);
          files.add(folder.resolve(NeuronAttributes.FILE));
        }
      }
    }
    return files;
  }

  /** What the user must add so that the network fires in another simulator; empty if the format has everything. */
  public static Optional<String> missingParts(ExportedNetwork network, ExportFormat format) {
    return format == ExportFormat.SONATA ? Optional.of(SonataNetwork.missingParts(network)) : Optional.empty();
  }
}
