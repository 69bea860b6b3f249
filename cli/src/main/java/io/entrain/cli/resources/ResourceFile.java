package io.entrain.cli.resources;

import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.OptionalDouble;
import java.util.StringJoiner;

/**
 * The measurements of a data directory, {@code resources.csv}: one row per measurement, beside the learning curve. The columns are the time
 * (UTC), the seconds that the network was trained while measurements were made, then the numbers of {@link ResourceSample}, with the sums
 * over all GPUs and the highest temperature. A field is empty if its quantity cannot be measured.
 */
public final class ResourceFile implements AutoCloseable {
  /** Name of the file in a data directory. */
  public static final String NAME = "resources.csv";

  private static final String HEADER =
      "time,trained_s,cores,machine_cores,processors,memory_gib,machine_memory_gib,installed_memory_gib,processor_w,gpus_busy,"
          + "gpu_memory_gib,gpu_w,gpu_celsius";
  private static final int COLUMNS = HEADER.split(",").length;
  private static final String LINE_END = "\r\n";
  /** The first numbers are measured on every machine. */
  private static final int NEEDED = 7;

  private final Path file;
  private final FileChannel channel;
  /** Seconds before this run. */
  private final double trainedBefore;

  private ResourceFile(Path file, FileChannel channel, double trainedBefore) {
    this.file = file;
    this.channel = channel;
    this.trainedBefore = trainedBefore;
  }

  /**
   * Opens the file to append measurements.
   *
   * @param continued whether the network is trained further, so that earlier measurements are kept
   * @throws DataFileException if the file cannot be written, or earlier measurements cannot be read
   */
  public static ResourceFile open(Path directory, boolean continued) {
    Path file = directory.resolve(NAME);
    OutputCheck.PLAIN.require(file, ResultFiles.RESOURCES);
    List<String> lines = continued && Files.exists(file) ? lines(file) : List.of(HEADER);
    double trained = lines.size() > 1 ? row(file, lines.size(), lines.getLast()).trainedSeconds() : 0;
    AtomicFile.writeText(file, String.join(LINE_END, lines) + LINE_END);
    try {
      return new ResourceFile(file, FileChannel.open(file, StandardOpenOption.APPEND), trained);
    } catch (IOException e) {
      throw IoFailures.writing(file, e);
    }
  }

  /**
   * Appends a measurement.
   *
   * @param trainedSeconds time since this run began
   * @throws DataFileException if it cannot be written
   */
  public void append(Instant time, double trainedSeconds, ResourceSample sample) {
    String line = line(time, trainedBefore + trainedSeconds, sample);
    try {
      AtomicFile.writeFully(channel, ByteBuffer.wrap(line.getBytes(StandardCharsets.US_ASCII)));
    } catch (IOException e) {
      throw IoFailures.writing(file, e);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw IoFailures.writing(file, e);
    }
  }

  /**
   * Reads all measurements of a data directory; an empty list if there are none.
   *
   * @throws DataFileException if the file is damaged; the message names the line
   */
  public static List<Row> read(Path directory) {
    Path file = directory.resolve(NAME);
    List<Row> rows = new ArrayList<>();
    if (Files.exists(file)) {
      List<String> lines = lines(file);
      for (int i = 1; i < lines.size(); i++) {
        rows.add(row(file, i + 1, lines.get(i)));
      }
    }
    return rows;
  }

  private static List<String> lines(Path file) {
    String text;
    try {
      text = Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new DataFileException(file, "measurements of resources", "cannot be read: " + e.getMessage(), e);
    }
    List<String> lines = AtomicFile.completeLines(text);
    if (lines.isEmpty()) {
      return List.of(HEADER);
    }
    if (!lines.getFirst().equals(HEADER)) {
      throw new DataFileException(file, "line 1", "must be " + HEADER + "; move the file away to start a new one");
    }
    return lines;
  }

  private static Row row(Path file, int number, String line) {
    String[] fields = line.split(",", -1);
    if (fields.length == COLUMNS) {
      try {
        return row(Arrays.stream(fields).skip(1).map(ResourceFile::number).toList());
      } catch (IllegalArgumentException | NoSuchElementException _) {
        // The message below also fits here.
      }
    }
    throw new DataFileException(file, "line " + number, "must have a time and " + (COLUMNS - 1) + " numbers");
  }

  private static Row row(List<OptionalDouble> numbers) {
    double[] needed = numbers.stream().limit(NEEDED).mapToDouble(OptionalDouble::orElseThrow).toArray();
    List<ResourceSample.Gpu> gpus =
        numbers.get(8).isEmpty()
            ? List.of()
            : List.of(
                new ResourceSample.Gpu(
                    numbers.get(8).getAsDouble(), bytes(numbers.get(9).orElseThrow()), numbers.get(10), numbers.get(11)));
    ResourceSample sample =
        new ResourceSample(
            needed[1], needed[2], (int) needed[3], bytes(needed[4]), bytes(needed[5]), bytes(needed[6]), numbers.get(7), gpus);
    return new Row(needed[0], sample);
  }

  private static String line(Instant time, double trainedSeconds, ResourceSample sample) {
    StringJoiner line = new StringJoiner(",", "", LINE_END);
    line.add(time.truncatedTo(ChronoUnit.SECONDS).toString());
    line.add(text(trainedSeconds)).add(text(sample.cores())).add(text(sample.machineCores())).add(Integer.toString(sample.processors()));
    line.add(gib(sample.memory())).add(gib(sample.machineMemory())).add(gib(sample.installedMemory())).add(text(sample.watts()));
    if (sample.gpus().isEmpty()) {
      return line.add("").add("").add("").add("").toString();
    }
    ResourceSample.Gpu all = sample.allGpus();
    return line.add(text(all.load())).add(gib(all.memory())).add(text(all.watts())).add(text(all.celsius())).toString();
  }

  private static OptionalDouble number(String field) {
    return field.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(Double.parseDouble(field));
  }

  private static String text(OptionalDouble value) {
    return value.isPresent() ? text(value.getAsDouble()) : "";
  }

  private static String text(double value) {
    return Float.toString((float) value);
  }

  private static String gib(long bytes) {
    return text(ResourceSample.gib(bytes));
  }

  private static long bytes(double gib) {
    return (long) (gib * (1L << 30));
  }

  /**
   * A row of the file.
   *
   * @param trainedSeconds time that the network was trained while measurements were made
   * @param sample the measurement; if the machine has several GPUs, they are summed up in one
   */
  public record Row(double trainedSeconds, ResourceSample sample) {}
}
