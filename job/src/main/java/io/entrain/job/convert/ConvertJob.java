package io.entrain.job.convert;

import io.entrain.comparison.RecordingNotes;
import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.DataFileException;
import io.entrain.files.HeldResults;
import io.entrain.files.SpillFile;
import io.entrain.fit.coupling.CouplingEstimator;
import io.entrain.job.JobContext;
import io.entrain.job.RecordingUsers;
import io.entrain.job.Reporter;
import io.entrain.job.Warning;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.SmoothingKernel.Shape;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.FoldRule;
import io.entrain.recordings.conversion.Readings;
import io.entrain.recordings.conversion.RecordingIdentity;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.conversion.SessionPool;
import io.entrain.recordings.conversion.StimulatedTrials;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.format.RecordingFormat;
import io.entrain.recordings.signal.SignalReader;
import io.entrain.request.ConvertRequest;
import io.entrain.request.OptionConverters.Seconds;
import io.entrain.result.provenance.Release;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Cuts recordings into trials, and writes their spikes and mean rates to a file that networks can learn. */
public final class ConvertJob {
  /**
   * What was kept and dropped.
   *
   * @param format name of the format of the first source
   * @param file the file that was written
   */
  public record Result(String format, Conversion conversion, Optional<Path> file, List<Warning> warnings) {}

  private ConvertJob() {}

  public static Result run(ConvertRequest request, JobContext context) {
    request.check();
    return context.run(reporter -> run(request, reporter));
  }

  /** A conversion that has no signals yet, and is not written. {@code notes}: those on the reading of its files. */
  private record Converted(String format, Conversion conversion, List<Note> notes, StudyReader study) {}

  private static Result run(ConvertRequest request, Reporter reporter) {
    SignalReader signals = new SignalReader(request.signals, request.signalKind);
    try {
      return convert(
          request, new ReadingHints(request.reading), reporter, reporter::warn, converted -> write(request, converted, signals, reporter));
    } catch (ConfigException | DataFileException e) {
      throw Readings.listedIn(e, answers -> {
        reporter.advanced("reading", 0, 1);
        return convert(
            request, new ReadingHints(request.reading).with(answers), ProgressListener.NONE, _ -> {},
            each -> Readings.Summary.of(each.conversion));
      });
    }
  }

  /** {@code use}: receives the conversion while its temporary files exist. */
  private static <T> T convert(
      ConvertRequest request, ReadingHints hints, ProgressListener progress, Consumer<Warning> warnings, Function<Converted, T> use) {
    List<StimulatedTrials> stimulations = request.stimulations == null ? List.of() : StimulatedTrials.read(request.stimulations);
    ConversionSettings settings = new ConversionSettings(
        request.align, Optional.ofNullable(request.window).map(ConvertJob::window), request.bin, kernel(request.smooth),
        Optional.ofNullable(request.keepUnits), Optional.ofNullable(request.keepTrials), request.by,
        new FoldRule(request.folds, request.contiguous, request.foldColumn), stimulations,
        hints.silence());
    StudyReader study = new StudyReader(request, hints, settings);
    study.notes().stream().map(ConvertJob::warning).forEach(warnings);
    List<SessionSource> sessions = study.sessions();
    String format;
    List<SessionPool.Input> inputs;
    if (sessions.size() > 1) {
      Path first = sessions.getFirst().files().getFirst().path();
      format = RecordingFormat.of(first).nameOf(first);
      inputs = sessions.stream().map(each -> new SessionPool.Input(each.name(), () -> study.read(each, ProgressListener.NONE))).toList();
    } else {
      RecordingSource recording = study.read(sessions.getFirst(), progress);
      format = recording.format();
      if (!recording.hasSessions()) {
        Conversion conversion = recording.convert(Release.signature(), settings, progress);
        return use.apply(new Converted(format, conversion, recording.notes(), study));
      }
      inputs = List.of(new SessionPool.Input("", () -> recording));
    }
    Path beside = Objects.requireNonNullElse(request.target(), Path.of(System.getProperty("java.io.tmpdir"), "converted sessions"));
    try (SpillFile spill = new SpillFile(beside)) {
      SessionPool pool = new SessionPool(Release.signature(), settings, request.imputeConditions, spill, progress);
      return use.apply(new Converted(format, pool.convert(inputs), List.of(), study));
    }
  }

  private static Result write(ConvertRequest request, Converted converted, SignalReader signals, Reporter reporter) {
    Conversion conversion =
        signals.read(converted.conversion.result().description(), converted.study.ownFiles(), each -> reporter.warn(warning(each)))
            .map(read -> RecordingIdentity.with(read, converted.conversion)).orElse(converted.conversion);
    Consumer<String> note = text -> reporter.warn(warning(Note.finding(text)));
    conversion.omissions().forEach(note);
    Stream.concat(converted.notes.stream(), conversion.notes().stream()).map(ConvertJob::warning).forEach(reporter::warn);
    Path target = request.target();
    if (target != null) {
      reporter.advanced("writing", 0, 1);
      reporter.hold(List.of(HeldResults.Name.of(target)));
      if (!request.replace) {
        RecordingUsers.requireNone(target, conversion.result().description(), "give another file, or `replace` to replace it all the same");
      }
      conversion.result().write(target);
      RecordingNotes.of(conversion.result(), target, CouplingEstimator::whyTooCoarse).forEach(note);
    }
    return new Result(converted.format, conversion, Optional.ofNullable(target), reporter.warnings());
  }

  /** A note on a recording as a warning. */
  static Warning warning(Note note) {
    return new Warning(note.kind() == Note.Kind.DOUBT ? Warning.Kind.AMBIGUOUS_RECORDING : Warning.Kind.RECORDING, note.text());
  }

  private static Window window(String text) {
    String[] ends = text.split(":", -1);
    if (ends.length != 2) {
      throw new ConfigException("`window` " + text + ": must be beginning and end, such as -1s:2s");
    }
    return new Window(Seconds.parse("`window`: ", ends[0]), Seconds.parse("`window`: ", ends[1]));
  }

  private static SmoothingKernel kernel(String text) {
    if (text.equals("none")) {
      return SmoothingKernel.NONE;
    }
    String[] parts = (text.matches("[0-9.].*") ? "gauss:" + text : text).split(":", -1);
    for (Shape shape : Shape.values()) {
      if (parts.length == 2 && parts[0].equals(shape.name().toLowerCase(Locale.ROOT))) {
        double width = Seconds.parse("`smooth`: ", parts[1]);
        ReadingHints.requirePositive("`smooth` " + text, width);
        return new SmoothingKernel(shape, width);
      }
    }
    throw new ConfigException("`smooth` " + text + ": must be none, or gauss, box or exp with a time, such as gauss:50ms");
  }
}
