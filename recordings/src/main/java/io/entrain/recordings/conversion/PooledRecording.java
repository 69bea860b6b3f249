package io.entrain.recordings.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.BitSets;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Fold;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.PooledActivity;
import io.entrain.recordings.RecordedActivity;
import io.entrain.recordings.SessionNotes;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.conversion.ConvertedSession.Content;
import io.entrain.recordings.conversion.ConvertedSession.Rows;
import io.entrain.recordings.session.Note;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Joins converted sessions to one recording. Their conditions are matched by value. */
final class PooledRecording {
  /** Stimulations of different sessions share a task if their beginnings and their ends differ by at most this. */
  private static final double MAX_JITTER_MS = 5;

  private final ConversionSettings settings;

  /** The sessions that are not left out, by name. The keys of their tasks tell the times of their stimulations apart. */
  private final SequencedMap<String, Content> used = new LinkedHashMap<>();
  private final List<TaskKey> keys;
  private final Rows units;
  private final Rows trials;

  /** {@code oneSource}: whether a column has told the sessions apart. Their units then keep their ids, if these are unique. */
  PooledRecording(List<ConvertedSession> sessions, ConversionSettings settings, boolean oneSource) {
    this.settings = settings;
    Map<TaskKey, List<Stimulation>> timings = new TreeMap<>();
    sessions.forEach(session -> session.content().ifPresent(content -> used.put(session.name(), withTimings(content, timings))));
    Set<TaskKey> sorted = new TreeSet<>();
    used.values().forEach(content -> sorted.addAll(content.keys()));
    keys = List.copyOf(sorted);
    Rows all = Rows.join(sessions.stream().map(ConvertedSession::units).toList());
    units = oneSource && all.table().groups("id").size() == all.table().rows()
        ? all
        : Rows.join(sessions.stream().map(PooledRecording::identified).toList());
    trials = Rows.join(sessions.stream().map(this::numbered).toList());
  }

  /** {@code timings}: the different times of each stimulated task in the earlier sessions; new ones are added. */
  private static Content withTimings(Content content, Map<TaskKey, List<Stimulation>> timings) {
    List<TaskKey> own = new ArrayList<>(content.keys());
    for (Stimulation each : content.recording().stimulations()) {
      TaskKey key = own.get(each.task());
      List<Stimulation> known = timings.computeIfAbsent(key, _ -> new ArrayList<>());
      int timing = (int) known.stream()
          .takeWhile(other -> Math.max(Math.abs(other.fromMs() - each.fromMs()), Math.abs(other.toMs() - each.toMs())) > MAX_JITTER_MS)
          .count();
      if (timing == known.size()) {
        known.add(each);
      }
      own.set(each.task(), new TaskKey(key.stimulation(), key.values(), timing));
    }
    return new Content(own, content.recording(), content.activityChecksum());
  }

  /** The units of a session, with its name before their ids. */
  private static Rows identified(ConvertedSession session) {
    AttributeTable table = session.units().table();
    return session.units().with(table.withTexts("id", unit -> session.name() + "/" + table.id(unit)).withTexts("id_in_session", table::id));
  }

  /** The trials of a session, with its name and with the tasks of the whole recording. */
  private Rows numbered(ConvertedSession session) {
    AttributeTable table = session.trials().table().withConstant(SessionPart.COLUMN, session.name());
    Content content = used.get(session.name());
    if (content == null) {
      return session.trials().with(table);
    }
    double[] own = table.numbers(ConvertedRecording.TASK);
    return session.trials().with(
        table.withNumbers(ConvertedRecording.TASK, row -> own[row] > 0 ? content.keys().get((int) own[row] - 1).in(keys) + 1 : own[row]));
  }

  /** Refuses sessions that no common condition links to the others, as if one has left and right, and another L and R. */
  void requireCommonConditions() {
    Set<TaskKey> linked = new TreeSet<>(used.firstEntry().getValue().keys());
    List<String> apart = new ArrayList<>(used.keySet());
    for (int round = 0; round < used.size(); round++) {
      for (String name : List.copyOf(apart)) {
        List<TaskKey> own = content(name).keys();
        if (own.stream().anyMatch(linked::contains)) {
          linked.addAll(own);
          apart.remove(name);
        }
      }
    }
    if (!apart.isEmpty()) {
      throw new ConfigException(
          ("the sessions have no condition in common: %s, and %s. Give equal conditions the same value; if they really differ, "
              + "--impute-conditions fills in the missing ones")
              .formatted(described(used.firstEntry().getKey()), described(apart.getFirst())));
    }
  }

  private String described(String session) {
    return SafeText.printable(session) + " has " + SafeText.list(TaskKey.names(content(session).keys(), settings), 3, SafeText::quoted);
  }

  private Content content(String session) {
    return Objects.requireNonNull(used.get(session));
  }

  /** {@code provenance}: gets the names of the sessions. */
  Conversion join(ObjectNode provenance) {
    used.keySet().forEach(provenance.withArrayProperty(SessionPart.SESSIONS)::add);
    AttributeTable neurons = units.table().select(units.choice().kept());
    List<String> tasks = TaskKey.names(keys, settings);
    ConvertedRecording first = used.firstEntry().getValue().recording();
    List<SessionPart> parts = SessionPart.of(new Session(neurons, trials.table(), tasks, first.timing(), provenance.toString()));
    Session whole = new Session(neurons, trials.table(), tasks, first.timing(), stimulations(parts, neurons.rows()), "");
    List<Fold> folds = IntStream.range(0, first.folds().size()).mapToObj(
        fold -> new Fold(
            tables(whole, parts, own -> own.folds().get(fold).fitted(), true),
            tables(whole, parts, own -> own.folds().get(fold).heldOut(), false)))
        .toList();
    List<RecordedActivity> activity = new ArrayList<>();
    parts.forEach(part -> recording(part).activity().ifPresent(activity::add));
    ConvertedRecording result = new ConvertedRecording(
        neurons, trials.table(), tasks, first.timing(), tables(whole, parts, ConvertedRecording::rates, true), folds,
        Optional.of(new PooledActivity(parts, activity)).filter(_ -> activity.size() == parts.size()), whole.stimulations(), "");
    String checksum = used.values().stream().map(Content::activityChecksum).collect(Collectors.joining());
    return new Conversion(result, units.table(), units.choice(), trials.choice(), missingConditions(parts, tasks), checksum);
  }

  private ConvertedRecording recording(SessionPart part) {
    return content(part.name()).recording();
  }

  /** The rates of each task, which are read when they are needed. {@code imputed}: whether those of a missing task are, or stay NaN. */
  private List<float[]> tables(Session whole, List<SessionPart> parts, Function<ConvertedRecording, List<float[]>> rates, boolean imputed) {
    return Indices.view(keys.size(), task -> {
      float[] table = new float[Math.multiplyExact(whole.timing().rows(), whole.neurons().rows())];
      Arrays.fill(table, Float.NaN);
      for (SessionPart part : parts) {
        if (imputed || part.ownTask(task) >= 0) {
          part.copy(part.ratesOrImputed(whole, task, rates.apply(recording(part))::get), table);
        }
      }
      return table;
    });
  }

  private List<Stimulation> stimulations(List<SessionPart> parts, int neurons) {
    List<Stimulation> all = keys.stream().filter(TaskKey::isStimulated).map(key -> stimulation(key, parts)).toList();
    for (StimulatedTrials each : settings.stimulations()) {
      List<Stimulation> own = all.stream().filter(found -> found.name().equals(each.name())).toList();
      if (own.isEmpty()) {
        throw each.refusal("no session has enough trials with " + each.trials());
      }
      each.requireSome(BitSets.of(own.stream().flatMapToInt(found -> found.neurons().stream())).cardinality(), neurons);
    }
    return all;
  }

  /** It has the stimulated neurons of the sessions with such trials, and lasts from the earliest beginning to the latest end. */
  private Stimulation stimulation(TaskKey key, List<SessionPart> parts) {
    BitSet stimulated = new BitSet();
    DoubleSummaryStatistics timesMs = new DoubleSummaryStatistics();
    for (SessionPart part : parts) {
      Stimulation.in(recording(part).stimulations(), part.ownTask(key.in(keys))).ifPresent(own -> {
        own.neurons().stream().forEach(neuron -> stimulated.set(part.neurons()[neuron]));
        DoubleStream.of(own.fromMs(), own.toMs()).forEach(timesMs);
      });
    }
    return settings.stimulations().get(key.stimulation()).ofTask(key, keys, timesMs.getMin(), timesMs.getMax()).withNeurons(stimulated);
  }

  /** Other times of a stimulation are no other condition. */
  private List<Note> missingConditions(List<SessionPart> parts, List<String> tasks) {
    List<String> missing = new ArrayList<>();
    for (int task : Indices.where(tasks.size(), each -> keys.get(each).timing() == 0)) {
      List<String> names = parts.stream().filter(part -> Arrays.stream(part.tasks()).noneMatch(own -> own - keys.get(own).timing() == task))
          .map(SessionPart::name).toList();
      if (!names.isEmpty()) {
        missing.add(SafeText.printable(tasks.get(task)) + " (" + SessionNotes.names(names) + ")");
      }
    }
    String text = "missing-conditions: some sessions lack " + SafeText.list(missing, Conversion.MAX_NAMED, each -> each) + ". There, the "
        + "rates of their units are imputed from their other conditions, and are not scored. --keep-trials leaves a condition out";
    return missing.isEmpty() ? List.of() : List.of(Note.finding(text));
  }
}
