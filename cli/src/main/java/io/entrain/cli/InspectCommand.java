package io.entrain.cli;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.conversion.RecordingSource;
import io.entrain.experiment.ProgressListener;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.hdf5.FileContent;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.Stimulation;
import io.entrain.session.BinnedRecording;
import io.entrain.session.PlausibilityChecks;
import io.entrain.session.SpikeRecording;
import io.entrain.session.Trials;
import io.entrain.session.format.ReadingLog.Part;
import io.entrain.session.format.RecordingFormat;
import io.entrain.session.format.Role;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Says what a file or folder is, and what it contains. */
@Command(
    name = "inspect",
    description = {
      "Show what a file or folder is and what it contains.",
      "Reads recordings of all formats that 'entrain convert' knows, data directories and their files."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  entrain inspect session.nwb", "  entrain inspect my-data/test.h5"})
final class InspectCommand extends BaseCommand {
  private static final int MAX_VALUES = 8;

  @Parameters(paramLabel = "FILE", description = "A file or folder.")
  private Path path;

  @Mixin
  private SharedOptions.Output output;

  @ArgGroup(validate = false, heading = "%nWhat the files do not say:%n")
  private ReadingArguments reading = new ReadingArguments();

  @Override
  public Integer call() {
    PrintWriter out = out();
    if (output.json()) {
      InspectJson.print(path, ReadingArguments.Parser.options(reading, Optional.empty()), out);
    } else {
      new Report(path, reading, out).print();
    }
    return ExitCode.OK;
  }

  /** Prints the report. Separate from the command, because {@code --help} must not load classes of the engine. */
  private record Report(Path path, ReadingArguments reading, PrintWriter out) {
    void print() {
      if (Files.exists(path.resolve(ConfigLoader.FILE_NAME))) {
        directory();
        return;
      }
      Optional<FileContent> own = FileContent.ofEntrain(path);
      if (own.isPresent()) {
        out.println("file of Entrain");
        ConvertedRecording.session(path).ifPresent(
            session -> Stimulation.describe(session.stimulations(), session.timing().startS()).stream().map(SafeText::printable)
                .forEach(out::println));
        content(own.get());
        return;
      }
      try {
        recording(
            RecordingSource
                .read(path, Optional.empty(), ReadingArguments.Parser.options(reading, Optional.empty()), true, ProgressListener.NONE));
      } catch (ConfigException | DataFileException e) {
        Optional<FileContent> other = FileContent.of(path);
        if (RecordingFormat.isTable(path)) {
          table(AttributeCsv.read(path, note -> out.println("note: " + note)), e);
          return;
        } else if (other.isEmpty() && e instanceof ConfigException) {
          out.println(RecordingFormat.of(path).name() + "; 'entrain convert' needs more information: " + e.getMessage());
          out.println("'entrain inspect' needs it, too, to show what the file contains.");
          return;
        } else if (other.isEmpty()) {
          throw e;
        }
        out.println("HDF5 file, but not a complete recording: " + e.getMessage());
        content(other.get());
      }
    }

    /** Prints the columns of a table that is no recording. */
    private void table(AttributeTable table, RuntimeException reason) {
      Trials trials = Trials.of(table, 1);
      if (trials.table().has(Trials.START)) {
        out.println("table of trials, for 'entrain convert --trials'");
        columns("trials", trials.table());
      } else {
        out.println("table, but not a recording: " + reason.getMessage());
        columns("rows", table);
      }
    }

    private void directory() {
      out.println("data directory of an experiment; 'entrain param " + path + "' lists its parameters");
      try (Stream<Path> files = Files.list(path)) {
        TextTable table = new TextTable("file", "size");
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          String name = file.getFileName().toString();
          if (!name.startsWith(".")) {
            table.add(name, size(Files.size(file)));
          }
        }
        table.lines().forEach(out::println);
      } catch (IOException e) {
        throw IoFailures.reading(path, e);
      }
    }

    private static String size(long bytes) {
      return bytes < 1 << 20 ? Math.ceilDiv(bytes, 1024) + " KiB" : String.format(Locale.ROOT, "%.1f MiB", bytes / 1024.0 / 1024);
    }

    private void content(FileContent content) {
      content.attributes().forEach((name, value) -> out.println("  " + name + " = " + value));
      TextTable table = new TextTable("dataset", "size", "unit");
      content.datasets().forEach(dataset -> table.add(dataset.name(), dataset.shape(), dataset.unit()));
      table.lines().forEach(out::println);
    }

    private void recording(RecordingSource source) {
      out.println(source.format());
      switch (source.recording()) {
        case SpikeRecording spikes -> {
          boolean ofTrials = spikes.trials().clockS().length > 0;
          double lengthS = ofTrials ? lengthOfTrials(spikes.trials()) : spikes.lastS() - spikes.firstS();
          double[] rates = IntStream.range(0, spikes.units().rows()).mapToDouble(unit -> spikes.spikes(unit) / lengthS).sorted().toArray();
          out.printf(
              Locale.ROOT, "%d units, %d spikes %s%n", rates.length, spikes.times().length,
              ofTrials
                  ? "in trials with clocks of their own"
                  : String.format(Locale.ROOT, "from %.2f s to %.2f s", spikes.firstS(), spikes.lastS()));
          if (rates.length > 0) {
            out.printf(
                Locale.ROOT, "mean rate of a unit: %.2f Hz (median), %.2f to %.2f Hz%n", rates[rates.length / 2], rates[0],
                rates[rates.length - 1]);
          }
        }
        case BinnedRecording binned ->
            out.printf(
                Locale.ROOT, "%d units, %d x %d bins of %s ms%n", binned.units().rows(), binned.startS().length, binned.bins(),
                AttributeTable.cell(1000 * binned.binWidthS()));
      }
      columns("units", source.recording().units());
      columns("trials", source.recording().trials().table());
      parts(source.parts());
      PlausibilityChecks.timeUnit(source.recording()).ifPresent(finding -> out.println("note: " + finding));
      source.notes().forEach(note -> out.println("note: " + note));
    }

    /** Prints what the parts of the recording were read as. Those of one group that are not used for the same reason share a line. */
    private void parts(List<Part> parts) {
      Map<String, List<Part>> lines = new LinkedHashMap<>();
      for (Part part : parts) {
        String group = part.name().substring(0, part.name().lastIndexOf('/') + 1);
        lines.computeIfAbsent(part.role() == Role.NOT_USED ? group + "|" + part.reason() : part.name(), _ -> new ArrayList<>()).add(part);
      }
      TextTable table = new TextTable("part", "read as");
      lines.values().forEach(
          same -> table.add(
              SafeText.printable(same.getFirst().name()) + (same.size() > 1 ? " and " + (same.size() - 1) + " more" : ""),
              same.getFirst().role().text() + (same.getFirst().reason().isEmpty() ? "" : ": " + same.getFirst().reason())));
      if (!parts.isEmpty()) {
        table.lines().forEach(out::println);
      }
    }

    private static double lengthOfTrials(Trials trials) {
      double[] starts = trials.event(Trials.START);
      double[] stops = trials.event(Trials.STOP);
      return IntStream.range(0, starts.length).mapToDouble(trial -> stops[trial] - starts[trial]).sum();
    }

    private void columns(String what, AttributeTable table) {
      out.println(what + ": " + table.rows() + (table.columns().isEmpty() ? "" : ", with the columns"));
      for (String column : table.columns()) {
        out.println("  " + column + ": " + values(table, column));
      }
    }

    /** The range of numbers, or the most frequent texts. */
    private static String values(AttributeTable table, String column) {
      Map<String, Long> counts = IntStream.range(0, table.rows()).mapToObj(row -> table.text(column, row))
          .collect(Collectors.groupingBy(text -> text, LinkedHashMap::new, Collectors.counting()));
      double[] numbers = Arrays.stream(table.numbers(column)).filter(number -> !Double.isNaN(number)).sorted().toArray();
      if (numbers.length > 0 && (counts.size() > MAX_VALUES || counts.size() == table.rows())) {
        return Math.abs(numbers[numbers.length - 1]) < 1L << 53
            ? AttributeTable.cell(numbers[0]) + " to " + AttributeTable.cell(numbers[numbers.length - 1])
            : counts.keySet().stream().filter(text -> !Double.isNaN(Condition.number(text))).sorted(AttributeTable::compareCells)
                .collect(Collectors.collectingAndThen(Collectors.toList(), texts -> texts.getFirst() + " to " + texts.getLast()));
      }
      List<Map.Entry<String, Long>> frequent =
          counts.entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed()).toList();
      return SafeText.list(
          frequent, MAX_VALUES,
          entry -> (entry.getKey().isEmpty() ? "(empty)" : SafeText.printable(entry.getKey())) + " (" + entry.getValue() + ")");
    }
  }
}
