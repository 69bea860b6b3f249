package io.entrain.job.export;

import io.entrain.config.TimeConfig;
import io.entrain.files.AtomicFile;
import io.entrain.files.TextFile;
import io.entrain.hdf5.ElementType;
import io.entrain.training.metrics.NpzWriter;
import io.entrain.training.output.FileKind;
import io.entrain.training.output.ResultFiles;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutWeights;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes the readout of a task beside an exported network, with a script that applies it to the spikes of a trial. */
public final class ReadoutArchive {
  private static final String FILE = "readout.npz";
  private static final String SCRIPT = "outputs.py";

  /** As in {@link ExportedFiles}, the script is known by the fingerprints of its versions. */
  public static final ResultFiles FILES =
      ResultFiles.of(FILE, FileKind.npz("weights", "constants", "tau")).file(SCRIPT, FileKind.unchanged("4eaa8575f6765e66"));

  private ReadoutArchive() {}

  /** Replaces these files of an earlier export, and returns the new ones. There are none unless the network has learned a task. */
  public static List<Path> write(Optional<Readout> stored, TimeConfig time, Path folder) {
    if (stored.isEmpty() || !(stored.get().weights() instanceof ReadoutWeights.Traces traces)) {
      FILES.removeFrom(folder, List.of());
      return List.of();
    }
    Readout readout = stored.get();
    AtomicFile.write(folder.resolve(FILE), channel -> {
      NpzWriter npz = new NpzWriter(channel);
      npz.begin("weights", ElementType.FLOAT64, traces.neurons(), readout.channels().size());
      for (double[] row : traces.weights()) {
        npz.put(row);
      }
      put(npz, "constants", traces.constants(), traces.constants().length);
      put(npz, "times", readout.timesMs(), readout.timesMs().length);
      put(npz, "tau", new double[] {traces.tauMs()});
      put(npz, "start", new double[] {time.stimOffMs()});
      npz.texts("channels", readout.channels());
      npz.finish();
    });
    AtomicFile.writeText(folder.resolve(SCRIPT), TextFile.resource(ReadoutArchive.class, SCRIPT));
    return List.of(folder.resolve(FILE), folder.resolve(SCRIPT));
  }

  private static void put(NpzWriter npz, String name, double[] values, long... shape) throws IOException {
    npz.begin(name, ElementType.FLOAT64, shape);
    npz.put(values);
  }
}
