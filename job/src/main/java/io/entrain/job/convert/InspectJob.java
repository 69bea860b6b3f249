package io.entrain.job.convert;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.hdf5.FileContent;
import io.entrain.job.JobContext;
import io.entrain.job.Reporter;
import io.entrain.job.Warning;
import io.entrain.job.migration.OriginalDirectory;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.conversion.Readings;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.format.RecordingFormat;
import io.entrain.recordings.session.reading.ReadingLog.Part;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.signal.SignalOffer;
import io.entrain.request.InspectRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds out what a file or folder is, and what it contains. */
public final class InspectJob {
  /** What was found. {@code signals}: those that the file offers to a conversion. */
  public record Result(Content content, List<SignalOffer> signals, List<Warning> warnings) {}

  /** What a file or folder is. */
  public sealed interface Content {}

  /** A data directory, with the size of each file in bytes. */
  public record DataDirectory(SortedMap<String, Long> files) implements Content {}

  /** A directory of TrainSpikingNet.jl. */
  public record Importable(Path directory, OriginalDirectory original) implements Content {}

  /** A file that Entrain wrote. {@code session}: its description, if it is a converted recording. */
  public record EntrainFile(FileContent datasets, Optional<Session> session) implements Content {}

  /** A recording. {@code ratesHz}: the mean rate of each unit, ascending; none if the activity is binned. */
  public record RecordedSession(RecordingSource source, double[] ratesHz) implements Content {}

  /** A table that is no recording, for the reason {@code problem}. {@code trials}: whether it is a table of trials. */
  public record Table(AttributeTable table, boolean trials, RuntimeException problem) implements Content {}

  /** An HDF5 file that is no complete recording, for the reason {@code problem}. */
  public record OtherFile(FileContent datasets, RuntimeException problem) implements Content {}

  /** A recording that cannot be read without the hint that {@code problem} names. {@code arrays}: those of its file, if any. */
  public record HintNeeded(String format, List<FileContent.Dataset> arrays, RuntimeException problem) implements Content {}

  private InspectJob() {}

  public static Result run(InspectRequest request, JobContext context) {
    return context.run(reporter -> {
      Content content = content(request.path, new ReadingHints(request.reading), reporter);
      return new Result(content, signals(request.path, content), reporter.warnings());
    });
  }

  private static List<SignalOffer> signals(Path path, Content content) {
    return switch (content) {
      case RecordedSession session -> SignalOffer.in(
          path, session.source.parts().stream().filter(part -> part.role() != Role.NOT_USED).map(Part::name).collect(Collectors.toSet()));
      case HintNeeded _ when RecordingFormat.isTable(path) -> SignalOffer.in(AttributeCsv.read(path));
      case OtherFile _, HintNeeded _ -> SignalOffer.in(path, Set.of());
      case Table table when !table.trials -> SignalOffer.in(table.table);
      default -> List.of();
    };
  }

  private static Content content(Path path, ReadingHints hints, Reporter reporter) {
    if (Files.exists(path.resolve(ConfigLoader.FILE_NAME))) {
      return directory(path);
    }
    if (OriginalDirectory.isAt(path)) {
      return new Importable(OriginalDirectory.of(path), OriginalDirectory.read(path));
    }
    Optional<FileContent> datasets = FileContent.ofEntrain(path);
    if (datasets.isPresent()) {
      return new EntrainFile(datasets.get(), ConvertedRecording.session(path));
    }
    ReadingOptions options = hints.resolve();
    Consumer<String> note = text -> reporter.warn(Warning.Kind.RECORDING, text);
    try {
      RecordingSource source = RecordingSource.inspect(path, options, hints.givesUnit(), reporter);
      source.notes().stream().map(ConvertJob::warning).forEach(reporter::warn);
      return new RecordedSession(source, source.recording() instanceof SpikeRecording spikes ? ratesHz(spikes) : new double[0]);
    } catch (ConfigException | DataFileException refusal) {
      RuntimeException e = Readings.listedIn(refusal, answers -> summary(path, hints.with(answers)));
      if (RecordingFormat.isTable(path)) {
        AttributeTable table = tableOr(e, path, note);
        if (Trials.areIn(table)) {
          return new Table(Trials.of(table, 1).table(), true, e);
        } else if (Readings.in(e).filter(readings -> !readings.possible().isEmpty()).isEmpty()) {
          return new Table(table, false, e);
        }
      }
      Optional<FileContent> other = FileContent.of(path);
      if (other.isEmpty() && e instanceof DataFileException) {
        throw e;
      }
      return other.isPresent()
          ? new OtherFile(other.get(), e)
          : new HintNeeded(RecordingFormat.of(path).nameOf(path), RecordingFormat.arrays(path), e);
    }
  }

  private static Readings.Summary summary(Path path, ReadingHints hints) {
    Recording recording = RecordingSource.inspect(path, hints.resolve(), hints.givesUnit(), ProgressListener.NONE).recording();
    int trials = Math.max(1, recording.trials().count());
    boolean byTrial = recording instanceof SpikeRecording && !recording.hasOneClock();
    double[] ratesHz = switch (recording) {
      case SpikeRecording spikes -> ratesHz(spikes);
      case BinnedRecording binned -> binned.meanHz((_, _) -> true);
    };
    return new Readings.Summary(
        ratesHz.length, trials, byTrial ? durationS(recording.trials()) / trials : recording.lastS() - recording.firstS(),
        Arrays.stream(ratesHz).filter(Double::isFinite).average().orElse(0), hints);
  }

  /** If a table cannot be read as one of attributes either, the first problem is the one that counts. */
  private static AttributeTable tableOr(RuntimeException problem, Path path, Consumer<String> notes) {
    try {
      return AttributeCsv.read(path, notes);
    } catch (DataFileException _) {
      throw problem;
    }
  }

  private static DataDirectory directory(Path path) {
    SortedMap<String, Long> sizes = new TreeMap<>();
    for (String name : Directories.names(path)) {
      if (!name.startsWith(".") && Files.isRegularFile(path.resolve(name))) {
        sizes.put(name, path.resolve(name).toFile().length());
      }
    }
    return new DataDirectory(sizes);
  }

  private static double[] ratesHz(SpikeRecording spikes) {
    Trials trials = spikes.trials();
    double firstS = spikes.firstS();
    double lastS = spikes.lastS();
    IntToDoubleFunction durationS = unit -> spikes.hasOneClock() ? spikes.observed().durationS(unit, firstS, lastS) : durationS(trials);
    return IntStream.range(0, spikes.units().rows())
        .mapToDouble(unit -> spikes.spikes(unit) == 0 ? 0 : spikes.spikes(unit) / durationS.applyAsDouble(unit)).sorted().toArray();
  }

  private static double durationS(Trials trials) {
    double[] starts = trials.event(Trials.START);
    double[] stops = trials.event(Trials.STOP);
    return IntStream.range(0, starts.length).mapToDouble(trial -> stops[trial] - starts[trial]).sum();
  }
}
