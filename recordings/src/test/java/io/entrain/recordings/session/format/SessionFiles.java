package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import us.hebi.matlab.mat.format.Mat5;
import us.hebi.matlab.mat.format.Mat5File;
import us.hebi.matlab.mat.types.Array;
import us.hebi.matlab.mat.types.Cell;
import us.hebi.matlab.mat.types.Matrix;

/** Writes a session as the programs do that use a format. */
final class SessionFiles {
  private SessionFiles() {}

  /** A row for each spike. */
  static Path csv(RandomSession session, UsualNames names, Path folder) throws IOException {
    String rows = session.spikes().stream()
        .map(spike -> spike[0] / RandomSession.HZ + ";" + session.ids()[(int) spike[1]] + ";" + session.areas()[(int) spike[1]] + "\n")
        .collect(Collectors.joining());
    return Files.writeString(
        folder.resolve("spikes.csv"),
        names.of("spike_time") + ";" + names.of("unit") + ";" + names.of("area") + "\n" + rows.replace('.', ','));
  }

  /** As Phy: numbers of samples, and a table of the clusters in another order. */
  static Path phy(RandomSession session, UsualNames names, Path folder) throws IOException {
    List<long[]> spikes = session.spikes();
    Files.write(folder.resolve("spike_times.npy"), npy(spikes.stream().mapToLong(spike -> spike[0]).toArray()));
    Files.write(folder.resolve("spike_clusters.npy"), npy(spikes.stream().mapToLong(spike -> session.ids()[(int) spike[1]]).toArray()));
    Files.writeString(
        folder.resolve("params.py"), names.either("sample_rate = 20000.\n", "sample_rate = 20_000.0\n", "sample_rate=2e4 # Hz\n"));
    String areas = IntStream.range(0, session.ids().length).mapToObj(unit -> session.ids()[unit] + "\t" + session.areas()[unit] + "\n")
        .collect(Collectors.joining());
    Files.writeString(folder.resolve("cluster_area.tsv"), names.either("cluster_id", "id") + "\t" + names.of("area") + "\n" + areas);
    return folder;
  }

  /** A text with a line for each neuron, which begins with its name. There is no place for areas. */
  static Path lines(RandomSession session, UsualNames names, Path folder) throws IOException {
    String separator = names.either(": ", ":\t");
    String lines = IntStream.range(0, session.ids().length)
        .mapToObj(unit -> session.ids()[unit] + separator + Arrays.toString(session.times(unit)).replaceAll("[\\[\\],]", "") + "\n")
        .collect(Collectors.joining());
    return Files.writeString(folder.resolve("spikes.txt"), lines);
  }

  /** As IBL publishes recordings. */
  static Path alf(RandomSession session, UsualNames names, Path folder) throws IOException {
    List<long[]> spikes = session.spikes();
    String object = names.either("spikes", "_ks2_spikes");
    int[] parts = names.either(new int[] {0, spikes.size()}, new int[] {0, spikes.size() / 2, spikes.size()});
    for (int part = 1; part < parts.length; part++) {
      List<long[]> own = spikes.subList(parts[part - 1], parts[part]);
      String end = (parts.length == 2 ? "" : ".part" + part) + ".npy";
      Files.write(folder.resolve(object + ".times" + end), npy(own.stream().mapToDouble(spike -> spike[0] / RandomSession.HZ).toArray()));
      Files
          .write(folder.resolve(object + ".clusters" + end), npy(own.stream().mapToLong(spike -> session.ids()[(int) spike[1]]).toArray()));
    }
    AttributeTable clusters =
        AttributeTable.ofRows(session.ids().length).with("cluster_id", session.unitNumbers()).with("area", session.areas());
    AttributeCsv.write(folder.resolve("clusters.metrics.csv"), clusters);
    double[] intervals = IntStream.range(0, 2 * session.starts().length)
        .mapToDouble(i -> (i % 2 == 0 ? session.starts() : session.stops())[i / 2]).toArray();
    Files.write(folder.resolve("_ibl_trials.intervals.npy"), npy("<f8", session.starts().length + ", 2", bytes(intervals)));
    Files.write(folder.resolve("_ibl_trials.side.npy"), npy(session.sides()));
    return folder;
  }

  static Path npz(RandomSession session, UsualNames names, Path folder) throws IOException {
    List<long[]> spikes = session.spikes();
    Map<String, byte[]> arrays = new LinkedHashMap<>();
    arrays.put("spike_times", npy(spikes.stream().mapToDouble(spike -> spike[0] / RandomSession.HZ).toArray()));
    long[] units = spikes.stream().mapToLong(spike -> session.ids()[(int) spike[1]]).toArray();
    arrays.put("spike_clusters", names.either(npy(units), npy(Arrays.stream(units).asDoubleStream().toArray())));
    arrays.put("unit_id", npy(session.unitNumbers()));
    arrays.put("unit_area", npy(session.areas()));
    arrays.put("trial_start_time", npy(session.starts()));
    arrays.put("trial_stop_time", npy(session.stops()));
    arrays.put("trial_side", npy(session.sides()));
    return zip(names.renamed(arrays), folder.resolve("session.npz"));
  }

  /** As SpikeInterface saves a sorting with its properties. */
  static Path sorting(RandomSession session, UsualNames names, Path folder) throws IOException {
    List<long[]> spikes = session.spikes();
    Map<String, byte[]> arrays = new LinkedHashMap<>();
    arrays.put("unit_ids", npy(Arrays.stream(session.ids()).asLongStream().toArray()));
    arrays.put("num_segment", npy(new long[] {1}));
    arrays.put("sampling_frequency", npy(new double[] {RandomSession.HZ}));
    arrays.put("spike_indexes_seg0", npy(spikes.stream().mapToLong(spike -> spike[0]).toArray()));
    arrays.put("spike_labels_seg0", npy(spikes.stream().mapToLong(spike -> session.ids()[(int) spike[1]]).toArray()));
    zip(arrays, folder.resolve("sorting_cached.npz"));
    Files.write(
        Files.createDirectory(folder.resolve("properties")).resolve(names.either("area", "brain_area", "location") + ".npy"),
        npy(session.areas()));
    return folder;
  }

  /** Arrays by name; the extension is that of HDF5 or of Julia. */
  static Path hdf5(RandomSession session, UsualNames names, Path file) {
    List<long[]> spikes = session.spikes();
    String group = names.either("", "probe00/", "sorted/");
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(""))
        .doubles(
            group + names.of("spike_times"), spikes.stream().mapToDouble(spike -> spike[0] / RandomSession.HZ).toArray(), spikes.size())
        .longs(
            group + names.of("spike_clusters"), spikes.stream().mapToLong(spike -> session.ids()[(int) spike[1]]).toArray(), spikes.size());
    table(writer, names.either("units", "clusters", "neurons"), session);
    AttributeTable trials = session.trials();
    AttributeTable renamed = AttributeTable.ofRows(trials.rows());
    for (String column : trials.columns()) {
      renamed = renamed
          .with(names.of(column), IntStream.range(0, trials.rows()).mapToObj(row -> trials.text(column, row)).toArray(String[]::new));
    }
    table(writer, "trials", renamed);
    writer.write(file);
    return file;
  }

  /** The tables of NWB 2. */
  static Path nwb(RandomSession session, UsualNames names, Path folder) {
    double[] times = IntStream.range(0, session.ids().length).boxed().flatMapToDouble(unit -> Arrays.stream(session.times(unit))).toArray();
    int[] ends = Arrays.stream(session.samples()).mapToInt(samples -> samples.length).toArray();
    Arrays.parallelPrefix(ends, Integer::sum);
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current("")).doubles("units/spike_times", times, times.length)
        .ints("units/spike_times_index", ends, ends.length);
    table(writer, "units", session);
    table(writer, names.either("intervals/trials", "intervals/epochs", "processing/behavior/trials"), session.trials());
    writer.write(folder.resolve("session.nwb"));
    return folder.resolve("session.nwb");
  }

  private static void table(Hdf5Writer writer, String group, RandomSession session) {
    table(writer, group, AttributeTable.ofRows(session.ids().length).with("id", session.unitNumbers()).with("area", session.areas()));
  }

  static void table(Hdf5Writer writer, String group, AttributeTable table) {
    for (String column : table.columns()) {
      if (Double.isNaN(table.number(column, 0))) {
        writer.texts(group + "/" + column, IntStream.range(0, table.rows()).mapToObj(row -> table.text(column, row)).toList());
      } else {
        writer.doubles(group + "/" + column, table.numbers(column), table.rows());
      }
    }
  }

  /** A cell array of spike times, and structures of units and trials. */
  static Path matlab(RandomSession session, UsualNames names, Path folder) throws IOException {
    Cell trains = Mat5.newCell(1, session.ids().length);
    for (int unit = 0; unit < session.ids().length; unit++) {
      trains.set(unit, row(session.times(unit)));
    }
    try (Mat5File file = Mat5.newMatFile()) {
      if (names.either(true, false)) {
        Map<String, Array> variables = new LinkedHashMap<>();
        variables.put("spike_times", trains);
        variables.put("unit_id", row(session.unitNumbers()));
        variables.put("unit_area", cells(session.areas()));
        variables.put("trial_start_time", row(session.starts()));
        variables.put("trial_stop_time", row(session.stops()));
        variables.put("trial_side", cells(session.sides()));
        names.renamed(variables).forEach(file::addArray);
        return Mat5.writeToFile(file, folder.resolve("session.mat").toFile()).toPath();
      }
      file.addArray("spike_times", trains)
          .addArray("units", Mat5.newStruct().set("id", row(session.unitNumbers())).set("area", cells(session.areas())))
          .addArray(
              "trials",
              Mat5.newStruct().set("start_time", row(session.starts())).set("stop_time", row(session.stops()))
                  .set("side", cells(session.sides())));
      return Mat5.writeToFile(file, folder.resolve("session.mat").toFile()).toPath();
    }
  }

  static Matrix row(double[] values) {
    Matrix row = Mat5.newMatrix(1, values.length);
    for (int i = 0; i < values.length; i++) {
      row.setDouble(i, values[i]);
    }
    return row;
  }

  private static Cell cells(String[] texts) {
    Cell cells = Mat5.newCell(1, texts.length);
    for (int i = 0; i < texts.length; i++) {
      cells.set(i, Mat5.newString(texts[i]));
    }
    return cells;
  }

  /** The table of trials for a format without them. */
  static Path trials(RandomSession session, Path folder) {
    AttributeCsv.write(folder.resolve("trials.csv"), session.trials());
    return folder.resolve("trials.csv");
  }

  static Path zip(Map<String, byte[]> arrays, Path file) throws IOException {
    try (OutputStream out = Files.newOutputStream(file); ZipOutputStream zip = new ZipOutputStream(out)) {
      for (Map.Entry<String, byte[]> array : arrays.entrySet()) {
        zip.putNextEntry(new ZipEntry(array.getKey() + ".npy"));
        zip.write(array.getValue());
      }
    }
    return file;
  }

  static byte[] npy(double[] values) {
    return npy("<f8", values.length + ",", bytes(values));
  }

  static byte[] bytes(double[] values) {
    ByteBuffer bytes = ByteBuffer.allocate(8 * values.length).order(ByteOrder.LITTLE_ENDIAN);
    bytes.asDoubleBuffer().put(values);
    return bytes.array();
  }

  static byte[] npy(long[] values) {
    ByteBuffer bytes = ByteBuffer.allocate(8 * values.length).order(ByteOrder.LITTLE_ENDIAN);
    bytes.asLongBuffer().put(values);
    return npy("<i8", values.length + ",", bytes.array());
  }

  static byte[] npy(String[] values) {
    int length = Arrays.stream(values).mapToInt(String::length).max().orElse(1);
    ByteBuffer bytes = ByteBuffer.allocate(4 * length * values.length).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < values.length; i++) {
      bytes.position(4 * length * i);
      values[i].chars().forEach(bytes::putInt);
    }
    return npy("<U" + length, values.length + ",", bytes.array());
  }

  /** Version 1.0 of the format: the header fills a multiple of 64 bytes. */
  static byte[] npy(String type, String shape, byte[] values) {
    String header = "{'descr': '" + type + "', 'fortran_order': False, 'shape': (" + shape + "), }";
    String padded = header + " ".repeat(63 - (10 + header.length()) % 64) + "\n";
    return ByteBuffer.allocate(10 + padded.length() + values.length).order(ByteOrder.LITTLE_ENDIAN).put((byte) 0x93)
        .put("NUMPY\1\0".getBytes(StandardCharsets.US_ASCII)).putShort((short) padded.length())
        .put(padded.getBytes(StandardCharsets.US_ASCII)).put(values).array();
  }
}
