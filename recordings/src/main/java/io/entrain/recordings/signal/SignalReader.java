package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.attributes.TableFiles;
import io.entrain.files.IoFailures;
import io.entrain.files.JsonFields;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.SignalLayout.Reading;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.TrialSignals;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.signal.SignalCutter.Cut;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Reads the signals that a user names for the trials of a recording. */
public final class SignalReader {
  /** Each channel gets dozens of input neurons. */
  public static final int MAX_CHANNELS = 24;

  private final List<SignalSource> sources;
  private final KindChoice kinds;

  /** A source of the recording. {@code offsetS}: what is added to the times of its signals to put them on the clock of the trials. */
  public record OwnFile(Path path, double offsetS) {}

  /** The arguments are the values of the options {@code signals} and {@code signal_kind}. */
  public SignalReader(List<String> signals, List<String> signalKinds) {
    sources = SignalSource.parseAll(signals);
    kinds = new KindChoice(signalKinds, sources.stream().map(SignalSource::name).toList());
  }

  /**
   * Cuts the signals into the trials that a conversion has used; empty if there are no signals.
   *
   * @param ownFiles the sources of each session, by its name; with the name "" if there is only one
   */
  public Optional<TrialSignals> read(Session recording, Map<String, List<OwnFile>> ownFiles, Consumer<Note> notes) {
    if (sources.isEmpty()) {
      return Optional.empty();
    }
    AttributeTable table = recording.trials();
    JsonFields settings = recording.settings(Path.of("the recording"));
    SignalWindows windows = new SignalWindows(
        table, TrialEvents.secondsPerUnit(table, settings), settings.text(TrialEvents.ALIGNMENT),
        recording.timing(), Indices.where(table.rows(), trial -> table.number(ConvertedRecording.TASK, trial) > 0), 0);
    List<Cut> cuts = sources.stream().map(source -> cut(source, windows, ownFiles, notes)).toList();
    Map<String, Reading> readings = new LinkedHashMap<>();
    cuts.forEach(cut -> readings.put(cut.signal().name(), cut.reading()));
    SignalLayout layout = new SignalLayout(cuts.stream().map(Cut::signal).toList(), recording.timing(), readings);
    SignalRows.requireFewChannels(sources.getLast(), layout.width());
    List<float[]> values = new ArrayList<>();
    for (int trial = 0; trial < windows.used().length; trial++) {
      values.add(new float[layout.steps() * layout.width()]);
      for (int signal = 0; signal < cuts.size(); signal++) {
        layout.put(signal, cuts.get(signal).values().get(trial), values.getLast());
      }
    }
    return Optional.of(new TrialSignals(layout, windows.used(), values));
  }

  private Cut cut(SignalSource source, SignalWindows windows, Map<String, List<OwnFile>> ownFiles, Consumer<Note> notes) {
    if (source.file().isEmpty()) {
      return windows.table().has(source.part())
          ? new SignalColumn(source, windows).cut(kinds)
          : ofOwnFiles(source, windows, ownFiles, notes);
    }
    Path path = source.file().get();
    OwnFile file = ownFiles.values().stream().flatMap(List::stream).filter(own -> isSame(own.path, path)).findFirst()
        .orElse(new OwnFile(path, 0));
    return ofFile(source, file, windows, notes);
  }

  private static boolean isSame(Path own, Path other) {
    try {
      return Files.isSameFile(own, other);
    } catch (IOException e) {
      throw IoFailures.reading(other, e);
    }
  }

  private Cut ofFile(SignalSource source, OwnFile file, SignalWindows windows, Consumer<Note> notes) {
    Optional<SignalKind> given = kinds.given(source);
    Consumer<String> note = text -> notes.accept(Note.finding(source.about(text)));
    SignalCutter cutter = new SignalFile(source, file.path, windows.withOffset(file.offsetS), given, note).read();
    Cut cut = kinds.cut(cutter);
    SignalKind kind = cut.reading().kind();
    cutter.rows().stated().filter(stated -> stated != kind)
        .ifPresent(stated -> note.accept("`signal_kind` overrides its source, which has " + stated.text()));
    if (kind == SignalKind.SMOOTH || kind.isAngle()) {
      Doubts.codesOfLostSamples(cutter.rows()).forEach(text -> notes.accept(Note.doubt(source.about(text))));
    }
    return cut;
  }

  private Cut ofOwnFiles(SignalSource source, SignalWindows windows, Map<String, List<OwnFile>> ownFiles, Consumer<Note> notes) {
    Map<Integer, float[]> ofTrials = new TreeMap<>();
    List<Cut> cuts = new ArrayList<>();
    for (String session : windows.sessions()) {
      OwnFile file = ownFiles.getOrDefault(session, ownFiles.getOrDefault("", List.of())).stream().findFirst()
          .filter(own -> !TableFiles.isTable(own.path) && Files.isRegularFile(own.path)).orElseThrow(
              () -> source
                  .refusal("is neither a file nor a column of the trials, which have " + String.join(", ", windows.table().columns())));
      int[] own = Indices.where(windows.used(), trial -> windows.session(trial).equals(session));
      Cut cut = ofFile(source, file, windows.of(own), notes);
      IntStream.range(0, own.length).forEach(i -> ofTrials.put(own[i], cut.values().get(i)));
      cuts.add(cut);
    }
    if (cuts.stream().map(cut -> cut.reading().kind()).distinct().count() > 1) {
      throw source.refusal("has different kinds in the sessions; say which one it has with `signal_kind`");
    } else if (cuts.stream().map(Cut::signal).distinct().count() > 1) {
      throw source.refusal("must have the same channels in all sessions");
    }
    Reading reading = cuts.stream().map(Cut::reading).max(Comparator.comparingDouble(Reading::largestSize)).orElseThrow();
    return new Cut(cuts.getFirst().signal(), reading, List.copyOf(ofTrials.values()));
  }
}
