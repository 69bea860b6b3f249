package io.entrain.cli.output;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import io.entrain.hdf5.FileContent;
import io.entrain.job.convert.InspectJob;
import io.entrain.job.migration.OriginalDirectory;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.reading.ReadingLog.Part;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.signal.SignalOffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints what a file or folder contains. */
public final class InspectOutput extends JobConsole {
  private static final int MAX_VALUES = 8;

  public InspectOutput(Screen screen) {
    super(screen);
  }

  public void print(Path path, InspectJob.Result result) {
    if (!screen.isRead()) {
      screen.result(InspectJson.of(path, result));
      return;
    }
    switch (result.content()) {
      case InspectJob.DataDirectory(Map<String, Long> files) -> {
        screen.line("data directory of an experiment; 'entrain param " + path + "' lists its parameters");
        TextTable table = new TextTable("file", "size");
        files.forEach((name, bytes) -> table.add(name, size(bytes)));
        table.lines().forEach(screen::line);
      }
      case InspectJob.Importable(Path directory, OriginalDirectory original) -> {
        screen.line("data directory of " + original.version().description());
        String checkpoints = original.checkpoints().isEmpty() ? "none" : SafeText.printable(String.join(", ", original.checkpoints()));
        screen.line(original.initialised() ? "checkpoints: " + checkpoints : "it has parameters, but no network yet");
        screen.line("to use it: " + importCommand(directory));
      }
      case InspectJob.EntrainFile(FileContent datasets, Optional<Session> session) -> {
        screen.line("file of Entrain");
        session.stream().flatMap(known -> Stimulation.describe(known.stimulations(), known.timing().startS()).stream())
            .map(SafeText::printable).forEach(screen::line);
        content(datasets);
      }
      case InspectJob.RecordedSession(RecordingSource source, double[] ratesHz) -> recording(source, ratesHz, result.signals());
      case InspectJob.Table(AttributeTable table, boolean trials, RuntimeException problem) -> {
        (trials ? "table of trials, for 'entrain convert --trials'" : "table, but not a recording: " + problem.getMessage()).lines()
            .forEach(screen::line);
        columns(trials ? "trials" : "rows", table);
      }
      case InspectJob.OtherFile(FileContent datasets, RuntimeException problem) -> {
        ("HDF5 file, but not a complete recording: " + problem.getMessage()).lines().forEach(screen::line);
        content(datasets);
      }
      case InspectJob.HintNeeded(String format, List<FileContent.Dataset> arrays, RuntimeException problem) -> {
        screen.line(format);
        if (!arrays.isEmpty()) {
          content(new FileContent(Map.of(), arrays));
        }
        ("To read it as a recording, 'inspect' and 'convert' need more information: " + problem.getMessage()).lines().forEach(screen::text);
      }
    }
    if (!result.signals().isEmpty()) {
      TextTable table = new TextTable("signal, for 'entrain convert --signals'", "kind");
      result.signals().forEach(
          signal -> table.add(SafeText.printable(source(path, result, signal)), signal.kind().map(SignalKind::text).orElse("not stated")));
      table.lines().forEach(screen::line);
    }
  }

  /** The value of the option that reads a signal. That of a recording needs no file. */
  static String source(Path path, InspectJob.Result result, SignalOffer signal) {
    return result.content() instanceof InspectJob.RecordedSession
        ? signal.part()
        : path + (signal.part().isEmpty() ? "" : ":") + signal.part();
  }

  private void recording(RecordingSource source, double[] ratesHz, List<SignalOffer> signals) {
    screen.line(source.format());
    switch (source.recording()) {
      case SpikeRecording spikes -> {
        String times = spikes.trials().clockS().length > 0
            ? "in trials with clocks of their own"
            : String.format(Locale.ROOT, "from %.2f s to %.2f s", spikes.firstS(), spikes.lastS());
        screen.line(ratesHz.length + " units, " + spikes.times().length + " spikes " + times);
        if (ratesHz.length > 0) {
          screen.line(
              String.format(
                  Locale.ROOT, "mean rate of a unit: %.2f Hz (median), %.2f to %.2f Hz", ratesHz[ratesHz.length / 2], ratesHz[0],
                  ratesHz[ratesHz.length - 1]));
        }
      }
      case BinnedRecording binned -> screen.line(
          "%d units, %d x %d bins of %s ms%s".formatted(
              binned.units().rows(), binned.zeroS().length, binned.bins(), AttributeTable.cell(1000 * binned.binWidthS()),
              binned.firstS() == 0 ? "" : String.format(Locale.ROOT, ", from %.2f s to %.2f s", binned.firstS(), binned.lastS())));
    }
    columns("units", source.recording().units());
    columns("trials", source.recording().trials().table());
    Set<String> ofSignals = signals.stream().flatMap(signal -> signal.arrays().stream()).collect(Collectors.toSet());
    parts(source.parts().stream().filter(part -> !ofSignals.contains(part.name())).toList());
  }

  private static String size(long bytes) {
    return bytes < 1 << 20 ? Math.ceilDiv(bytes, 1024) + " KiB" : String.format(Locale.ROOT, "%.1f MiB", bytes / 1024.0 / 1024);
  }

  private void content(FileContent content) {
    content.attributes().forEach((name, value) -> screen.line("  " + name + " = " + value));
    TextTable table = new TextTable("dataset", "size", "unit");
    content.datasets().forEach(dataset -> table.add(SafeText.printable(dataset.name()), dataset.shape(), dataset.unit()));
    table.lines().forEach(screen::line);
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
      table.lines().forEach(screen::line);
    }
  }

  private void columns(String what, AttributeTable table) {
    screen.line(what + ": " + table.rows() + (table.columns().isEmpty() ? "" : ", with the columns"));
    for (String column : table.columns()) {
      screen.line("  " + column + ": " + values(table, column));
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

  public static String importCommand(Path directory) {
    return Screen.program() + " import " + SafeText.shellWord(directory) + " my-data";
  }
}
