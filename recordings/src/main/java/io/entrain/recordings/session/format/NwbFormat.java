package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.bins.ImagingTraces;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.spikes.SpikesOfUnits;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A file of Neurodata Without Borders 2: spike times and attributes in {@code /units} or another table of units, trials in {@code
 * /intervals}.
 */
final class NwbFormat implements RecordingFormat {
  private static final String TIMES = "spike_times";
  private static final String INDEX = "_index";

  /** Where files of version 1 have their version. */
  private static final String VERSION_1 = "/nwb_version";

  @Override
  public String name() {
    return "NWB file";
  }

  @Override
  public boolean recognises(Path source) {
    return Hdf5Arrays.isFileWith(
        source, file -> file.exists("/units/" + TIMES) && file.exists("/units/" + TIMES + INDEX) || source.toString().endsWith(".nwb"));
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    try (Hdf5File file = Hdf5File.open(log.read(source))) {
      Hdf5Arrays arrays = Hdf5Arrays.of(file, log);
      Optional<String> series = series(arrays, options, log);
      if (series.isPresent()) {
        return NwbObservation
            .withoutInvalidTimes(ArrayFiles.recording(arrays, options.withDataset(series.get()), log), arrays, options, log);
      }
      options.expectSeconds(log);
      NwbTable table = new NwbTable(arrays, group(arrays, options, log));
      options.dataset().ifPresent(_ -> log.markDatasetFound());
      double[] times = table.numbers(TIMES);
      log.use(table.group() + TIMES, Role.SPIKE_TIMES);
      log.use(table.group() + TIMES + INDEX, Role.SPIKE_UNITS);
      options.toSeconds(times, log);
      int[] offsets = table.offsets(TIMES, times.length);
      AttributeTable units = NwbAreas.added(table, table.columns(offsets.length - 1, Role.UNIT_COLUMN, log), log);
      Optional<Trials> trials = NwbIntervals.find(arrays, options, log);
      List<String> intervals = NwbIntervals.tables(arrays);
      if (trials.isEmpty() && !intervals.isEmpty() && options.trials().separate().isEmpty()) {
        log.note(
            "the file has no trials, but other intervals; choose them with --trials " + source + ":" + intervals.getFirst()
                + (intervals.size() > 1 ? ", or others of " + intervals : ""));
      }
      SpikeRecording recording = SpikesOfUnits.sorted(times, offsets, units, trials.orElseGet(Trials::none), log);
      Recording observed = NwbObservation.restrict(recording, table, options, log);
      Set<Object> used = arrays.names().stream().filter(log::knows).map(arrays::identity).collect(Collectors.toSet());
      for (String name : arrays.names()) {
        log.ignore(
            List.of(name),
            used.contains(arrays.identity(name)) ? "is another name of a column that is used" : "it is no column of the units or trials");
      }
      return observed;
    }
  }

  /** The array that the user names; or, if the file has no spike times, the deconvolved traces of calcium imaging. */
  private static Optional<String> series(Hdf5Arrays arrays, ReadingOptions options, ReadingLog log) {
    Set<String> names = new LinkedHashSet<>(arrays.names());
    List<String> imaged = names.stream().filter(name -> ImagingTraces.isSeries(name, names)).toList();
    if (options.dataset().isPresent()) {
      String wanted = "/" + options.dataset().get().replaceFirst("^/", "");
      if (arrays.has(wanted) && !wanted.endsWith(TIMES)) {
        return options.dataset();
      }
      imaged = imaged.stream().filter(name -> name.endsWith(wanted + "/data")).toList();
    } else if (names.stream().anyMatch(name -> name.endsWith("/" + TIMES))) {
      return Optional.empty();
    }
    List<String> deconvolved = imaged.stream().filter(name -> ImagingTraces.isDeconvolved(name, names)).toList();
    List<String> candidates = deconvolved.isEmpty() ? imaged : deconvolved;
    if (candidates.size() > 1 && (!deconvolved.isEmpty() || options.values().isPresent())) {
      throw new DataFileException(arrays.path(), "has several series of calcium imaging", "choose one with --dataset: " + candidates);
    }
    candidates.stream().limit(1).forEach(name -> log.note("the activity is that of calcium imaging in " + name));
    return candidates.stream().findFirst();
  }

  /** The table of units, with a slash at its end. */
  private static String group(Hdf5Arrays arrays, ReadingOptions options, ReadingLog log) {
    List<String> tables = arrays.names().stream().filter(name -> name.endsWith("/" + TIMES) && arrays.has(name + INDEX))
        .map(name -> name.substring(0, name.length() - TIMES.length())).toList();
    if (options.dataset().isPresent()) {
      String wanted = ("/" + options.dataset().get() + "/").replaceAll("/+", "/").replaceFirst(TIMES + "/$", "");
      if (!tables.contains(wanted)) {
        throw new DataFileException(arrays.path(), "no table of units " + options.dataset().get(), "the file has " + tables);
      }
      return wanted;
    } else if (tables.contains("/units/")) {
      return "/units/";
    } else if (tables.stream().map(name -> arrays.identity(name + TIMES)).distinct().count() == 1) {
      log.note("the units are " + tables.getFirst() + ", the only table of units");
      return tables.getFirst();
    } else if (!tables.isEmpty()) {
      throw new DataFileException(arrays.path(), "has several tables of units", "choose one with --dataset: " + tables);
    } else if (arrays.has(VERSION_1)) {
      throw new DataFileException(
          arrays.path(), "is an NWB file of version 1, which is not read",
          "save its spikes as a CSV file with the columns spike_time and unit, or convert it to NWB 2");
    }
    throw new DataFileException(
        arrays.path(), "has no spike times",
        "must have the dataset /units/spike_times; are the spikes sorted? An array with other activity can be named with --dataset");
  }
}
