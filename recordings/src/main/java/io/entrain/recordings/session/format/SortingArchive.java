package io.entrain.recordings.session.format;

import io.entrain.files.DataFileException;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.spikes.Sorting;
import io.entrain.recordings.session.storage.NumpyArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Reads the {@code .npz} files of SpikeInterface: for each segment, the samples and the units of its spikes. */
final class SortingArchive {
  private static final int MAX_SEGMENTS = 100_000;

  private SortingArchive() {}

  static Sorting read(Path file, ReadingLog log) throws IOException {
    try (NumpyArchive archive = NumpyArchive.open(file)) {
      String[] ids = archive.texts("unit_ids");
      List<String> known = Arrays.asList(ids);
      int segments = (int) first(archive, "num_segment");
      if (segments < 0 || segments > MAX_SEGMENTS) {
        throw new DataFileException(file, "num_segment is " + segments, "must be the number of segments");
      }
      DoubleStream samples = DoubleStream.empty();
      IntStream units = IntStream.empty();
      IntStream segmentOfSpike = IntStream.empty();
      for (int segment = 0; segment < segments; segment++) {
        log.use("spike_indexes_seg" + segment, Role.SPIKE_TIMES);
        log.use("spike_labels_seg" + segment, Role.SPIKE_UNITS);
        double[] indices = archive.numbers("spike_indexes_seg" + segment);
        int[] labels = Arrays.stream(archive.texts("spike_labels_seg" + segment)).mapToInt(known::indexOf).toArray();
        if (labels.length != indices.length || Arrays.stream(labels).anyMatch(unit -> unit < 0)) {
          throw new DataFileException(file, "spike_labels_seg" + segment, "must have one of the unit_ids for each spike");
        }
        int current = segment;
        samples = DoubleStream.concat(samples, Arrays.stream(indices));
        units = IntStream.concat(units, Arrays.stream(labels));
        segmentOfSpike = IntStream.concat(segmentOfSpike, Arrays.stream(labels).map(_ -> current));
      }
      List.of("unit_ids", "num_segment", "sampling_frequency").forEach(name -> log.use(name, Role.SETTING));
      log.ignore(archive.names(), "SpikeInterface does not need it to describe spikes");
      return new Sorting(first(archive, "sampling_frequency"), ids, samples.toArray(), units.toArray(), segmentOfSpike.toArray(), segments);
    }
  }

  private static double first(NumpyArchive archive, String name) throws IOException {
    return Arrays.stream(archive.numbers(name)).findFirst().orElse(0);
  }
}
