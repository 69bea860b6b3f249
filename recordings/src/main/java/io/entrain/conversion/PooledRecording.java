package io.entrain.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.conversion.ConvertedSession.Content;
import io.entrain.conversion.ConvertedSession.Rows;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.linalg.BitSets;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.ConvertedRecording.Fold;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.ConvertedRecording.Timing;
import io.entrain.recording.PooledActivity;
import io.entrain.recording.RecordedActivity;
import io.entrain.recording.SessionNotes;
import io.entrain.recording.SessionPart;
import io.entrain.recording.Stimulation;
import io.entrain.session.Note;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Joins converted sessions to one recording. Their conditions are matched by value. */
final class PooledRecording {
  private static final String ID = "id";

  /** Stimulations of different sessions share a task if their beginnings and their ends differ by at most this. */
  private static final double MAX_JITTER_MS = 5;

  private final List<ConvertedSession> used;
  private final List<Content> contents;
  private final ConversionSettings settings;
  private final List<TaskKey> keys;

  /** The key in the whole recording of each task of a session. */
  private final IdentityHashMap<Content, List<TaskKey>> ownKeys = new IdentityHashMap<>();

  private final Rows units;
  private final Rows trials;

  /** {@code oneSource}: whether a column has told the sessions apart. Their units then keep their ids, if these are unique. */
  PooledRecording(List<ConvertedSession> sessions, ConversionSettings settings, boolean oneSource) {
    this.settings = settings;
    used = sessions.stream().filter(session -> session.content().isPresent()).toList();
    contents = used.stream().map(session -> session.content().orElseThrow()).toList();
    Set<TaskKey> sorted = new TreeSet<>(TaskKey::compare);
    Map<TaskKey, List<Stimulation>> timings = new TreeMap<>(TaskKey::compare);
    for (Content content : contents) {
      List<TaskKey> own = withTimings(content, timings);
      ownKeys.put(content, own);
      sorted.addAll(own);
    }
    keys = List.copyOf(sorted);
    Rows all = Rows.join(sessions.stream().map(ConvertedSession::units).toList());
    units = oneSource && all.table().groups(ID).size() == all.table().rows()
        ? all
        : Rows.join(sessions.stream().map(PooledRecording::identified).toList());
    trials = Rows.join(sessions.stream().map(this::numbered).toList());
  }

  /** {@code timings}: the different times of each stimulated task in the earlier sessions; new ones are added. */
  private static List<TaskKey> withTimings(Content content, Map<TaskKey, List<Stimulation>> timings) {
    List<TaskKey> own = new ArrayList<>(content.keys());
    for (Stimulation each : content.stimulations()) {
      List<Stimulation> known = timings.computeIfAbsent(own.get(each.task()), _ -> new ArrayList<>());
      int timing = (int) known.stream()
          .takeWhile(other -> Math.max(Math.abs(other.fromMs() - each.fromMs()), Math.abs(other.toMs() - each.toMs())) > MAX_JITTER_MS)
          .count();
      if (timing == known.size()) {
        known.add(each);
      }
      own.set(each.task(), own.get(each.task()).withTiming(timing));
    }
    return own;
  }

  /** The units of a session, with its name before their ids. */
  private static Rows identified(ConvertedSession session) {
    AttributeTable table = session.units().table();
    String[] own = IntStream.range(0, table.rows()).mapToObj(i -> table.textOr(ID, i, Integer.toString(i + 1))).toArray(String[]::new);
    String[] ids = Arrays.stream(own).map(id -> session.name() + "/" + id).toArray(String[]::new);
    return new Rows(table.with(ID, ids).with("id_in_session", own), session.units().choice(), session.units().positions());
  }

  /** The trials of a session, with its name and with the tasks of the whole recording. */
  private Rows numbered(ConvertedSession session) {
    AttributeTable table = session.trials().table().withConstant(SessionPart.COLUMN, session.name());
    AttributeTable numbered = session.content().map(
        content -> table.with(
            ConvertedRecording.TASK, Arrays.stream(table.numbers(ConvertedRecording.TASK))
                .map(own -> own > 0 ? task(Objects.requireNonNull(ownKeys.get(content)).get((int) own - 1)) + 1 : own).toArray()))
        .orElse(table);
    return new Rows(numbered, session.trials().choice(), session.trials().positions());
  }

  /** Refuses sessions that no common condition links to the others, as if one has left and right, and another L and R. */
  void requireCommonConditions() {
    Set<TaskKey> linked = new TreeSet<>(TaskKey::compare);
    linked.addAll(contents.getFirst().keys());
    List<Content> apart = new ArrayList<>(contents);
    for (int before = 0; before != apart.size();) {
      before = apart.size();
      List<Content> found = apart.stream().filter(content -> content.keys().stream().anyMatch(linked::contains)).toList();
      found.forEach(content -> linked.addAll(content.keys()));
      apart.removeAll(found);
    }
    if (!apart.isEmpty()) {
      Function<Content, String> described = content -> SafeText.printable(used.get(contents.indexOf(content)).name()) + " has "
          + SafeText.list(content.keys(), 3, key -> SafeText.quoted(key.name(settings)));
      throw new ConfigException(
          ("the sessions have no condition in common: %s, and %s. Give equal conditions the same value; if they really differ, "
              + "--impute-conditions fills in the missing ones")
              .formatted(described.apply(contents.getFirst()), described.apply(apart.getFirst())));
    }
  }

  private int task(TaskKey key) {
    return Collections.binarySearch(keys, key, TaskKey::compare);
  }

  /** {@code provenance}: gets the names of the sessions and the checksums. */
  Conversion join(ObjectNode provenance) {
    used.forEach(session -> provenance.withArrayProperty(SessionPart.SESSIONS).add(session.name()));
    AttributeTable neurons = units.table().select(units.choice().kept());
    List<String> tasks = keys.stream().map(key -> key.name(settings)).toList();
    Timing timing = contents.getFirst().timing();
    List<SessionPart> parts = SessionPart.of(new Session(neurons, trials.table(), tasks, timing, provenance.toString()));
    Session whole = new Session(neurons, trials.table(), tasks, timing, stimulations(parts, neurons.rows()), "");
    List<float[]> rates = List.copyOf(tables(whole, parts, Content::rates, true));
    List<Fold> folds = IntStream.range(0, contents.getFirst().fitted().size()).mapToObj(
        fold -> new Fold(
            tables(whole, parts, content -> content.fitted().get(fold), true),
            tables(whole, parts, content -> content.heldOut().get(fold), false)))
        .toList();
    ConvertedRecording result = new ConvertedRecording(
        neurons, trials.table(), tasks, timing, rates, folds, activity(parts), whole.stimulations(), Json.pretty(provenance));
    int[] counts = new int[tasks.size()];
    Arrays.stream(trials.table().numbers(ConvertedRecording.TASK)).filter(task -> task > 0).forEach(task -> counts[(int) task - 1]++);
    String checksum = contents.stream().map(Content::activityChecksum).collect(Collectors.joining());
    return RecordingIdentity.addTo(
        new Conversion(
            result, units.table(), units.choice(), trials.choice(), counts, Note.findings(missingConditions(parts, tasks)), checksum),
        provenance, settings);
  }

  /** The rates of each task, which are read when they are needed. {@code imputed}: whether those of a missing task are, or stay NaN. */
  private List<float[]> tables(Session whole, List<SessionPart> parts, Function<Content, IntFunction<float[]>> rates, boolean imputed) {
    return new AbstractList<>() {
      @Override
      public float[] get(int task) {
        float[] table = new float[Math.multiplyExact(whole.timing().rows(), whole.neurons().rows())];
        Arrays.fill(table, Float.NaN);
        for (int i = 0; i < parts.size(); i++) {
          if (imputed || parts.get(i).ownTask(task) >= 0) {
            parts.get(i).copy(parts.get(i).ratesOrImputed(whole, task, rates.apply(contents.get(i))), table);
          }
        }
        return table;
      }

      @Override
      public int size() {
        return keys.size();
      }
    };
  }

  private Optional<PooledActivity> activity(List<SessionPart> parts) {
    List<RecordedActivity> sessions = IntStream.range(0, parts.size()).boxed()
        .flatMap(i -> contents.get(i).activity().map(stored -> stored.withTasks(parts.get(i).tasks())).stream()).toList();
    return sessions.size() < parts.size()
        ? Optional.empty()
        : Optional.of(new PooledActivity(parts, sessions));
  }

  private List<Stimulation> stimulations(List<SessionPart> parts, int neurons) {
    List<Stimulation> all = keys.stream().filter(key -> key.stimulation() >= 0).map(key -> stimulation(key, parts)).toList();
    for (StimulatedTrials each : settings.stimulations()) {
      List<Stimulation> own = all.stream().filter(found -> found.name().equals(each.name())).toList();
      if (own.isEmpty()) {
        throw new ConfigException(each.option() + ": no session has enough trials with " + each.trials());
      }
      each.requireSome(BitSets.of(own.stream().flatMapToInt(found -> found.neurons().stream())).cardinality(), neurons);
    }
    return all;
  }

  /** It has the stimulated neurons of the sessions with such trials, and lasts from the earliest beginning to the latest end. */
  private Stimulation stimulation(TaskKey key, List<SessionPart> parts) {
    BitSet stimulated = new BitSet();
    DoubleSummaryStatistics timesMs = new DoubleSummaryStatistics();
    for (int i = 0; i < parts.size(); i++) {
      SessionPart part = parts.get(i);
      Stimulation.in(contents.get(i).stimulations(), part.ownTask(task(key))).ifPresent(own -> {
        own.neurons().stream().forEach(neuron -> stimulated.set(part.neurons()[neuron]));
        DoubleStream.of(own.fromMs(), own.toMs()).forEach(timesMs);
      });
    }
    StimulatedTrials described = settings.stimulations().get(key.stimulation());
    return new Stimulation(task(key), task(key.undisturbed()), described.name(), timesMs.getMin(), timesMs.getMax(), stimulated, true)
        .with(described.dose());
  }

  /** Whether a session has the trials of a task, perhaps with other times of its stimulation. */
  private boolean has(SessionPart part, int task) {
    return Arrays.stream(part.tasks()).anyMatch(own -> own - keys.get(own).timing() == task);
  }

  private List<String> missingConditions(List<SessionPart> parts, List<String> tasks) {
    List<String> missing = IntStream.range(0, tasks.size()).filter(task -> keys.get(task).timing() == 0).boxed().flatMap(task -> {
      List<String> names = parts.stream().filter(part -> !has(part, task)).map(SessionPart::name).toList();
      return names.isEmpty() ? Stream.empty() : Stream.of(SafeText.printable(tasks.get(task)) + " (" + SessionNotes.names(names) + ")");
    }).toList();
    return missing.isEmpty()
        ? List.of()
        : List.of(
            "missing-conditions: some sessions lack " + SafeText.list(missing, Conversion.MAX_NAMED, text -> text) + ". There, the rates "
                + "of their units are imputed from their other conditions, and are not scored. --keep-trials leaves a condition out");
  }
}
