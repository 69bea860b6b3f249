package io.entrain.comparison;

import io.entrain.engine.linalg.Vectors;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.training.checkpoint.WeightsId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Unsmoothed PSTHs of a network, of the held-out trials, and of two halves of the training trials. With the halves, a figure can choose its
 * neurons, their order and its smoothing without looking at the held-out trials. Rates are in Hz, {@code [task][row][neuron]}, and NaN
 * where a neuron was not observed.
 *
 * @param oddHz the first, third and further odd training trials of each task
 */
public record SplitPsths(float[][][] modelHz, float[][][] heldOutHz, float[][][] oddHz, float[][][] evenHz) {
  /** Name of the file in the data directory. */
  public static final String FILE = "comparison-psths.h5";

  private static final List<String> DATASETS = List.of("model_hz", "held_out_hz", "odd_training_hz", "even_training_hz");

  /** {@code heldOutFold}: from 1. The smoothing of the bins is not applied. */
  static SplitPsths of(SpikeTrains model, SpikeTrains recorded, int heldOutFold, ComparedRates.Bins bins) {
    SpikeTrains training = recorded.withoutFold(heldOutFold);
    List<SpikeTrains> groups = List.of(model, recorded.ofFold(heldOutFold), training.half(0), training.half(1));
    ComparedRates.Bins raw = new ComparedRates.Bins(bins.rows(), bins.rowMs(), SmoothingKernel.NONE);
    return ofTables(table -> ComparedRates.psths(groups.get(table), model.tasks(), raw));
  }

  /** The PSTHs of a whole recording, from those of its sessions. */
  static SplitPsths join(List<SessionPart> sessions, List<SplitPsths> parts) {
    return parts.size() == 1
        ? parts.getFirst()
        : ofTables(table -> ComparedRates.joinTables(sessions, parts.stream().map(part -> part.tables().get(table)).toList()));
  }

  private static SplitPsths ofTables(IntFunction<float[][][]> table) {
    return new SplitPsths(table.apply(0), table.apply(1), table.apply(2), table.apply(3));
  }

  private List<float[][][]> tables() {
    return List.of(modelHz, heldOutHz, oddHz, evenHz);
  }

  /** Replaces the file in a data directory, and returns it. */
  public Path write(Path directory, String parametersDigest, WeightsId weights) {
    Hdf5Writer writer = weights.addTo(new Hdf5Writer(FileHeader.current(parametersDigest)).compressed());
    for (int table = 0; table < DATASETS.size(); table++) {
      writer.array(DATASETS.get(table), tables().get(table)).unit(DATASETS.get(table), "Hz");
    }
    writer.write(directory.resolve(FILE));
    return directory.resolve(FILE);
  }

  /** Reads the PSTHs of these weights; empty if they were not scored on held-out trials, or if the file does not have them. */
  public static Optional<SplitPsths> read(Path directory, WeightsId weights) {
    if (!Files.exists(directory.resolve(FILE))) {
      return Optional.empty();
    }
    try (Hdf5File file = Hdf5File.open(directory.resolve(FILE))) {
      return Optional.of(WeightsId.read(file)).filter(weights::matches)
          .map(_ -> ofTables(table -> ComparedRates.rates(file, DATASETS.get(table))));
    }
  }

  /** The rate of one neuron over time, in the table of a task. */
  public static double[] course(float[][] hz, int neuron) {
    return Vectors.of(hz.length, row -> hz[row][neuron]);
  }
}
