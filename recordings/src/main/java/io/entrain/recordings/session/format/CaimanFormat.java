package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.NumericDataset;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.bins.BinLayout;
import io.entrain.recordings.session.bins.BinnedTable;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Results that CaImAn saved as HDF5: deconvolved traces (cells, frames) in {@code estimates/S}, the numbers of accepted cells in {@code
 * estimates/idx_components}, the frame rate in {@code params/data/fr}.
 */
final class CaimanFormat implements RecordingFormat {
  private static final String TRACES = "/estimates/S";
  private static final String ACCEPTED = "/estimates/idx_components";
  private static final String FRAME_RATE = "/params/data/fr";

  @Override
  public String name() {
    return "result of CaImAn";
  }

  @Override
  public boolean recognises(Path source) {
    return Hdf5Arrays.isFileWith(source, file -> file.exists(TRACES) && file.numeric(TRACES).isPresent());
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    try (Hdf5File file = Hdf5File.open(log.read(source))) {
      if (options.dataset().isPresent()) {
        Recording other = ArrayFiles.recording(Hdf5Arrays.of(file, log), options, log);
        return other.units().rows() == file.shape(TRACES)[0] ? other.withUnits(withDecisions(other.units(), file, log)) : other;
      }
      log.use(TRACES, Role.ACTIVITY);
      log.use(FRAME_RATE, Role.SETTING);
      log.ignore(file.datasets(), "activity is read from " + TRACES);
      NumericDataset traces = file.dataset(TRACES);
      BinnedTable table = new BinnedTable(TRACES, traces.shape(), traces.doubles());
      ReadingOptions known =
          options.forTraces(numbers(file, FRAME_RATE).map(rate -> rate[0]), traces.shape()[traces.shape().length - 1], log);
      AttributeTable units = AttributeTable.ofRows(table.units(known)).withNumbers("id", cell -> cell);
      return BinLayout.of(table, withDecisions(units, file, log), Trials.none(), Optional.empty(), known).read(log);
    }
  }

  private static AttributeTable withDecisions(AttributeTable units, Hdf5File file, ReadingLog log) {
    return numbers(file, ACCEPTED).map(indices -> {
      log.use(ACCEPTED, Role.UNIT_COLUMN);
      Set<Double> accepted = Arrays.stream(indices).boxed().collect(Collectors.toSet());
      return units.withNumbers("accepted", cell -> accepted.contains((double) cell) ? 1 : 0);
    }).orElse(units);
  }

  /** The numbers of a dataset; empty if there is none, or a text that says so. */
  private static Optional<double[]> numbers(Hdf5File file, String name) {
    return file.exists(name) ? file.numeric(name).map(NumericDataset::doubles).filter(numbers -> numbers.length > 0) : Optional.empty();
  }
}
