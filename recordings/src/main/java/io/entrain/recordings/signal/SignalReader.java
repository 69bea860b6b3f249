package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.attributes.TableFiles;
import io.entrain.config.ConfigException;
import io.entrain.files.IoFailures;
import io.entrain.files.JsonFields;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.SignalLayout.Signal;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.TrialSignals;
import io.entrain.recordings.session.format.ArrayFiles;
import io.entrain.recordings.session.reading.ReadingLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Reads the signals that a user names: those of all trials of a recording, or new ones for a single trial. */
public final class SignalReader {
  /** Each channel gets dozens of input neurons. */
  public static final int MAX_CHANNELS = 24;

  private SignalReader() {}

  /**
   * Cuts signals into the trials that a conversion has used.
   *
   * @param ownFiles the source of each session, by its name; with the name "" if there is only one
   */
  public static TrialSignals ofRecording(List<SignalSource> sources, Session recording, Map<String, Path> ownFiles) {
    AttributeTable table = recording.trials();
    JsonFields settings = recording.settings(Path.of("the recording"));
    SignalWindows windows = new SignalWindows(
        table, TrialEvents.secondsPerUnit(table, settings), settings.text(TrialEvents.ALIGNMENT),
        recording.timing(), Indices.where(table.rows(), trial -> table.number(ConvertedRecording.TASK, trial) > 0));
    requireDistinctNames(sources);
    List<SignalWindows.Cut> cuts = sources.stream().map(
        source -> source.file().map(file -> read(source, file, windows, Optional.empty()))
            .orElseGet(() -> table.has(source.part()) ? ofColumn(source, windows) : ofOwnFiles(source, windows, ownFiles)))
        .toList();
    SignalLayout layout = new SignalLayout(cuts.stream().map(SignalWindows.Cut::signal).toList(), recording.timing());
    requireFewChannels(sources.getLast(), layout.width());
    List<float[]> values = new ArrayList<>();
    for (int trial = 0; trial < windows.used().length; trial++) {
      values.add(new float[layout.steps() * layout.width()]);
      for (int signal = 0; signal < cuts.size(); signal++) {
        layout.put(signal, cuts.get(signal).values().get(trial), values.getLast());
      }
    }
    return new TrialSignals(layout, windows.used(), values);
  }

  private static void requireDistinctNames(List<SignalSource> sources) {
    if (sources.stream().map(SignalSource::name).distinct().count() < sources.size()) {
      throw new ConfigException("`signals`: two signals have the same name; name them as in NAME=FILE");
    }
  }

  private static SignalWindows.Cut ofColumn(SignalSource source, SignalWindows windows) {
    double[] timesS = windows.eventS(source.part());
    return windows.cut(source, new Signal(source.name(), true, List.of(source.name())), trial -> {
      int count = Double.isFinite(timesS[trial]) ? 1 : 0;
      return new Samples(Arrays.copyOfRange(timesS, trial, trial + count), new double[] {1}, 1);
    }, windows.fromS());
  }

  private static SignalWindows.Cut ofOwnFiles(SignalSource source, SignalWindows windows, Map<String, Path> ownFiles) {
    Map<Integer, float[]> ofTrials = new TreeMap<>();
    Set<Signal> found = new HashSet<>();
    for (String session : Arrays.stream(windows.used()).mapToObj(windows::session).distinct().toList()) {
      Path file = ownFiles.getOrDefault(session, ownFiles.get(""));
      if (file == null || TableFiles.isTable(file) || !Files.isRegularFile(file)) {
        throw source.refusal("is neither a file nor a column of the trials, which have " + String.join(", ", windows.table().columns()));
      }
      int[] own = Indices.where(windows.used(), trial -> windows.session(trial).equals(session));
      SignalWindows.Cut cut =
          read(
              source, file, new SignalWindows(windows.table(), windows.unitsS(), windows.alignment(), windows.timing(), own),
              Optional.empty());
      IntStream.range(0, own.length).forEach(i -> ofTrials.put(own[i], cut.values().get(i)));
      found.add(cut.signal());
    }
    if (found.size() > 1) {
      throw source.refusal("must have the same channels in all sessions");
    }
    return new SignalWindows.Cut(found.iterator().next(), List.copyOf(ofTrials.values()));
  }

  private static SignalWindows.Cut read(SignalSource source, Path file, SignalWindows windows, Optional<Boolean> events) {
    try {
      return ArrayFiles.hasArrays(file)
          ? ArrayFiles.read(file, new ReadingLog(), arrays -> new SignalArrays(source, arrays, windows).cut(events))
          : new SignalTable(source, file, windows).cut();
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** Reads other values of the signals of a recording, for one trial. Returns them by the index of their signal. */
  public static Map<Integer, float[]> ofOneTrial(List<SignalSource> sources, SignalLayout layout) {
    requireDistinctNames(sources);
    SignalWindows window =
        new SignalWindows(AttributeTable.ofRows(1).withConstant("zero", "0"), new double[] {1}, "zero", layout.timing(), new int[1]);
    List<String> names = layout.signals().stream().map(Signal::name).toList();
    Map<Integer, float[]> values = new TreeMap<>();
    for (SignalSource source : sources) {
      int index = names.indexOf(source.name());
      if (index < 0 || source.file().isEmpty()) {
        throw source.refusal(
            "must be NAME=FILE, with a file that exists, and one of the signals that the network has learned: "
                + SafeText.list(names, MAX_CHANNELS, SafeText::printable));
      }
      Signal learned = layout.signals().get(index);
      values.put(index, inOrderOf(learned, read(source, source.file().get(), window, Optional.of(learned.events())), source));
    }
    return values;
  }

  /** Channels with names are matched by them, and kinds of events may be missing. Those without names must be all, in their order. */
  private static float[] inOrderOf(Signal learned, SignalWindows.Cut cut, SignalSource source) {
    List<String> given = cut.signal().channels();
    List<String> wanted = learned.channels();
    float[] values = cut.values().getFirst();
    boolean none = learned.events() && IntStream.range(0, values.length).allMatch(i -> values[i] == 0);
    boolean unnamed = given.size() == wanted.size() && (given.size() == 1 || given.getFirst().equals("1") || wanted.getFirst().equals("1"));
    boolean named = wanted.containsAll(given) && (learned.events() || given.size() == wanted.size());
    if (cut.signal().events() != learned.events() || !none && !unnamed && !named) {
      throw source.refusal(
          (learned.events() ? "must be a list of events of these kinds: " : "must be a time series with these channels: ")
              + SafeText.list(wanted, MAX_CHANNELS, SafeText::printable));
    }
    int steps = values.length / given.size();
    float[] ordered = new float[steps * wanted.size()];
    for (int channel = 0; !none && channel < given.size(); channel++) {
      int column = named ? wanted.indexOf(given.get(channel)) : channel;
      for (int step = 0; step < steps; step++) {
        ordered[step * wanted.size() + column] = values[step * given.size() + channel];
      }
    }
    return ordered;
  }

  static void requireFewChannels(SignalSource source, int channels) {
    if (channels > MAX_CHANNELS) {
      throw source.refusal(
          "makes %d channels, but all signals together can have %d. The first axis of an array must be the time or the trials; reduce many "
              .formatted(channels, MAX_CHANNELS) + "channels to their principal components");
    }
  }

  static void requireAscending(SignalSource source, double[] timesS, String advice) {
    for (int i = 0; i < timesS.length; i++) {
      if (!(timesS[i] > (i == 0 ? Double.NEGATIVE_INFINITY : timesS[i - 1]))) {
        throw source.refusal(
            Double.isNaN(timesS[i])
                ? "has a sample without a time"
                : "its times must ascend, but one is " + Samples.seconds(timesS[i]) + advice);
      }
    }
  }
}
