package io.entrain.recordings.session.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.spikes.Sorting;
import io.entrain.recordings.session.storage.NumpyArchive;
import io.entrain.recordings.session.storage.NumpyArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A sorting that SpikeInterface saved: a file {@code .npz}, or a folder with such a file or with {@code spikes.npy}. A folder also has
 * {@code properties} of the units. If there are several segments, each becomes a trial with its own clock.
 */
final class SpikeInterfaceFormat implements RecordingFormat {
  private static final String INFO = "numpysorting_info.json";
  private static final String CACHED = "sorting_cached.npz";

  @Override
  public String name() {
    return "sorting of SpikeInterface";
  }

  @Override
  public boolean recognises(Path source) throws IOException {
    if (Files.isDirectory(source)) {
      return folder(source).isPresent();
    } else if (!source.toString().endsWith(".npz")) {
      return false;
    }
    try (NumpyArchive archive = NumpyArchive.open(source)) {
      return archive.names().containsAll(List.of("unit_ids", "sampling_frequency", "num_segment"));
    } catch (DataFileException _) {
      return false; // a damaged archive, which ArrayFiles reports
    }
  }

  /** The folder itself, or that of the sorting in a folder of a SortingAnalyzer. */
  private static Optional<Path> folder(Path source) {
    return Stream.of(source, source.resolve("sorting"))
        .filter(folder -> Files.exists(folder.resolve(INFO)) || Files.exists(folder.resolve(CACHED))).findFirst();
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    if (Files.isRegularFile(source)) {
      return SortingArchive.read(log.read(source), log).recording(AttributeTable.ofRows(0), options, log);
    }
    Path folder = folder(source).orElse(source);
    Sorting sorting =
        Files.exists(folder.resolve(INFO)) ? spikes(folder, log) : SortingArchive.read(log.read(folder.resolve(CACHED)), log);
    return sorting.recording(properties(folder.resolve("properties"), sorting.ids().length, log), options, log);
  }

  private static Sorting spikes(Path folder, ReadingLog log) throws IOException {
    Path file = log.read(folder.resolve(INFO));
    JsonNode info = new ObjectMapper().readTree(file.toFile());
    double hz = info.path("sampling_frequency").asDouble();
    String[] ids = info.path("unit_ids").valueStream().map(JsonNode::asText).toArray(String[]::new);
    Path spikes = log.read(folder.resolve("spikes.npy"));
    log.use(INFO, Role.SETTING);
    log.use("spikes.npy", Role.SPIKE_TIMES);
    int[] units = Arrays.stream(NumpyArray.read(spikes, "unit_index").numbers()).mapToInt(index -> (int) index).toArray();
    int[] segments = Arrays.stream(NumpyArray.read(spikes, "segment_index").numbers()).mapToInt(index -> (int) index).toArray();
    double[] samples = NumpyArray.read(spikes, "sample_index").numbers();
    if (Arrays.stream(units).anyMatch(unit -> unit < 0 || unit >= ids.length)) {
      throw new DataFileException(folder, "spikes.npy", "must have sample_index, unit_index and segment_index of the units in " + INFO);
    }
    return new Sorting(hz, ids, samples, units, segments, info.path("num_segments").asInt(1));
  }

  /** The properties with one value for each unit. */
  private static AttributeTable properties(Path folder, int units, ReadingLog log) {
    AttributeTable table = AttributeTable.ofRows(units);
    for (String name : Directories.names(folder).stream().filter(file -> file.endsWith(".npy")).toList()) {
      try {
        NumpyArray array = NumpyArray.read(log.read(folder.resolve(name)));
        if (array.length() == units) {
          table = table.with(name.replace(".npy", ""), array.texts());
          log.use("properties/" + name, Role.UNIT_COLUMN);
        } else {
          log.ignore(List.of("properties/" + name), "it has several values for each unit");
        }
      } catch (DataFileException e) {
        log.leaveOut("property " + name, e.rule());
      }
    }
    return table;
  }
}
