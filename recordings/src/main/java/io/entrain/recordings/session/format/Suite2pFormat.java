package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.bins.BinLayout;
import io.entrain.recordings.session.bins.BinnedTable;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.ArrayFile;
import io.entrain.recordings.session.storage.NumpyArray;
import io.entrain.recordings.session.storage.PickledNumber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A folder of suite2p with the results of one plane, or of all: {@code spks.npy}, deconvolved traces (cells, frames), and {@code
 * iscell.npy}. The frame rate is in {@code ops.npy}, or since suite2p 1 in {@code settings.npy}. The file {@code Fall.mat} has the same for
 * MATLAB.
 */
final class Suite2pFormat implements RecordingFormat {
  private static final String TRACES = "spks.npy";
  private static final String CELLS = "iscell.npy";
  private static final List<String> SETTINGS = List.of("ops.npy", "settings.npy");
  /** The folder with the cells of all planes beside it. */
  private static final String COMBINED = "combined";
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

  /** Whether the cells of a plane are also in one of these folders. */
  private static boolean isRepeated(Path plane, List<Path> folders) {
    return String.valueOf(plane.getFileName()).matches("plane\\d+") && folders.contains(plane.resolveSibling(COMBINED));
  }

  /** Refuses sources that have a plane both by itself and among the combined ones. */
  static void requireEachPlaneOnce(List<Path> sources) {
    sources.stream().filter(plane -> isRepeated(plane, sources) && Files.exists(plane.resolve(TRACES))).findFirst().ifPresent(plane -> {
      throw new DataFileException(
          plane.resolveSibling(COMBINED), "repeats the cells of " + plane.getFileName(), "give either this folder or the single planes");
    });
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    List<Path> all = planes(source);
    List<Path> planes = all.stream().filter(plane -> !isRepeated(plane, all)).toList();
    if (planes.size() > 1) {
      throw new DataFileException(source, "contains several planes", "give the folder of one, or several with --simultaneous: " + planes);
    }
    Path folder = planes.getFirst();
    if (all.size() > 1) {
      log.note("the recording is " + folder + ", which has the cells of all planes");
    }
    log.ignore(
        SessionFolder.fileNames(folder).stream().filter(name -> !name.equals(TRACES) && !name.equals(CELLS)).toList(),
        "activity is read from " + TRACES + ", and what suite2p thinks of the cells from " + CELLS);
    NumpyArray traces = NumpyArray.read(log.read(folder.resolve(TRACES)));
    if (traces.shape().length != 2) {
      throw new DataFileException(folder.resolve(TRACES), "has " + traces.shape().length + " dimensions", "must have 2: cells and frames");
    }
    Path cells = folder.resolve(CELLS);
    Optional<double[]> decisions = Files.exists(cells) ? Optional.of(NumpyArray.read(log.read(cells)).numbers()) : Optional.empty();
    Optional<Double> hz = frameRate(folder, log);
    log.use(TRACES, Role.ACTIVITY);
    decisions.ifPresent(_ -> log.use(CELLS, Role.UNIT_COLUMN));
    AttributeTable units = cells(cells, decisions, (int) traces.shape()[0]);
    return recording(new BinnedTable(TRACES, traces.shape(), traces.numbers()), units, hz, options, log);
  }

  private static Optional<Double> frameRate(Path folder, ReadingLog log) throws IOException {
    for (String name : SETTINGS) {
      Optional<Double> hz = PickledNumber.find(folder.resolve(name), "fs");
      if (hz.isPresent()) {
        log.use(name, Role.SETTING);
        return hz;
      }
    }
    return Optional.empty();
  }

  /** Reads {@code Fall.mat}; empty if the file is another one, or if the user names another array. */
  static Optional<Recording> readMatlab(ArrayFile file, ReadingOptions options, ReadingLog log) throws IOException {
    String root = file.names().contains("/spks") ? "/" : "";
    String traces = root + "spks";
    String rate = root + "ops/fs";
    String cells = root + "iscell";
    if (!file.names().containsAll(List.of(traces, rate)) || !options.dataset().orElse(traces).matches("/?spks")
        || file.shape(traces).length != 2 || file.names().stream().anyMatch(name -> name.matches("(?i)/?trial.*"))) {
      return Optional.empty();
    }
    Optional<double[]> decisions = file.names().contains(cells) ? Optional.of(file.numbers(cells)) : Optional.empty();
    log.use(traces, Role.ACTIVITY);
    log.use(rate, Role.SETTING);
    decisions.ifPresent(_ -> log.use(cells, Role.UNIT_COLUMN));
    log.ignore(file.names(), "activity is read from " + traces);
    BinnedTable table = new BinnedTable(traces, file.shape(traces), file.numbers(traces));
    AttributeTable units = cells(file.path(), decisions, (int) table.shape()[0]);
    return Optional.of(recording(table, units, Arrays.stream(file.numbers(rate)).boxed().findFirst(), options, log));
  }

  private static Recording recording(
      BinnedTable traces, AttributeTable cells, Optional<Double> fs, ReadingOptions options, ReadingLog log) {
    Optional<Double> hz = fs.filter(rate -> rate > 0 && Double.isFinite(rate));
    if (hz.isPresent() && options.samplingHz().isEmpty() && options.binWidthS().isEmpty()) {
      log.note(
          "the frame rate is the " + AttributeTable.cell(hz.get()) + " Hz that suite2p was told; --sampling-rate gives a measured one");
    }
    return BinLayout.of(traces, cells, Trials.none(), Optional.empty(), options.forTraces(hz, traces.shape()[1], log)).read(log);
  }

  private static AttributeTable cells(Path file, Optional<double[]> decisions, int count) {
    AttributeTable units = AttributeTable.ofRows(count).withNumbers("id", cell -> cell);
    if (decisions.isEmpty()) {
      return units;
    }
    double[] values = decisions.get();
    if (values.length != 2 * count) {
      throw new DataFileException(file, "has " + values.length + " values", "must have 2 for each of " + count + " cells");
    }
    return units.withNumbers("iscell", cell -> values[2 * cell]).withNumbers("cell_probability", cell -> values[2 * cell + 1]);
  }
}
