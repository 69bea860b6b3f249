package io.entrain.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.session.Recording;
import io.entrain.session.Trials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A folder of suite2p with the results of one plane: {@code spks.npy}, deconvolved traces (cells, frames), and {@code iscell.npy}. The
 * frame rate is in {@code ops.npy}, a file of Python objects, which is not read.
 */
final class Suite2pFormat implements RecordingFormat {
  private static final String TRACES = "spks.npy";
  private static final String CELLS = "iscell.npy";
  private static final int MAX_DEPTH = 3;

  @Override
  public String name() {
    return "suite2p folder";
  }

  @Override
  public boolean recognises(Path source) throws IOException {
    return Files.isDirectory(source) && !planes(source).isEmpty();
  }

  private static List<Path> planes(Path source) throws IOException {
    try (Stream<Path> files = Files.find(source, MAX_DEPTH, (path, _) -> path.endsWith(TRACES))) {
      return files.map(Path::getParent).sorted().toList();
    }
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    List<Path> planes = planes(source);
    if (planes.size() > 1) {
      throw new DataFileException(source, "contains several planes", "give the folder of one: " + planes);
    }
    Path folder = planes.getFirst();
    log.ignore(
        SessionFolder.fileNames(folder).stream().filter(name -> !name.equals(TRACES) && !name.equals(CELLS)).toList(),
        "activity is read from " + TRACES + ", and what suite2p thinks of the cells from " + CELLS);
    NumpyArray traces = NumpyArray.read(log.read(folder.resolve(TRACES)));
    if (traces.shape().length != 2) {
      throw new DataFileException(folder.resolve(TRACES), "has " + traces.shape().length + " dimensions", "must have 2: cells and frames");
    }
    log.use(TRACES, Role.ACTIVITY);
    return new BinnedTable(TRACES, traces.shape(), traces.numbers())
        .recording(cells(folder, (int) traces.shape()[0], log), Trials.none(), options.forTraces(Optional.empty()), log);
  }

  private static AttributeTable cells(Path folder, int count, ReadingLog log) {
    double[] numbers = new double[count];
    Arrays.setAll(numbers, cell -> cell);
    AttributeTable units = AttributeTable.ofRows(count).with("id", numbers);
    Path file = folder.resolve(CELLS);
    if (!Files.exists(file)) {
      return units;
    }
    NumpyArray decisions = NumpyArray.read(log.read(file));
    if (decisions.length() != 2 * count) {
      throw new DataFileException(file, "has " + decisions.length() + " values", "must have 2 for each of " + count + " cells");
    }
    double[] values = decisions.numbers();
    double[] cell = new double[count];
    double[] probability = new double[count];
    Arrays.setAll(cell, unit -> values[2 * unit]);
    Arrays.setAll(probability, unit -> values[2 * unit + 1]);
    log.note("some regions may be no cells; --keep-units \"iscell == 1\" leaves those out that suite2p rejected");
    log.use(CELLS, Role.UNIT_COLUMN);
    return units.with("iscell", cell).with("cell_probability", probability);
  }
}
