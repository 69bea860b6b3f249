package io.entrain.recordings;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.expression.Condition;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.ConvertedRecording.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The part of a converted recording that one session has contributed. A recording that pools no sessions is its only part.
 *
 * @param name empty if the recording pools no sessions
 * @param group the group of the file with its activity, ending with a slash; empty for the root
 * @param neurons its neurons in the recording
 * @param trials its rows in the table of trials
 * @param tasks the tasks of which it has trials, in ascending order
 */
public record SessionPart(String name, String group, int[] neurons, int[] trials, int[] tasks) {
  /** The column of neurons and trials with the name of their session. */
  public static final String COLUMN = "session";

  /** The column that keeps the values of the user's column of sessions if these do not name the sessions. */
  public static final String REPLACED_COLUMN = "recorded_session";
  /** The field of the provenance with the names of the sessions, and the group of the file with their activity. */
  public static final String SESSIONS = "sessions";

  private static final int MAX_IN_MEMORY = 4;

  /** The only part of a recording with these numbers of neurons, trials and tasks. */
  public static SessionPart whole(int neurons, int trials, int tasks) {
    return new SessionPart("", "", Indices.all(neurons), Indices.all(trials), Indices.all(tasks));
  }

  /** All parts of a recording. */
  public static List<SessionPart> of(Session recording) {
    List<String> names = recording.provenanceTree().path(SESSIONS).valueStream().map(JsonNode::asText).toList();
    if (names.isEmpty()) {
      return List.of(whole(recording.neurons().rows(), recording.trials().rows(), recording.tasks().size()));
    }
    Map<String, int[]> neurons = recording.neurons().groups(COLUMN);
    Map<String, int[]> trials = recording.trials().groups(COLUMN);
    double[] task = recording.trials().numbers(ConvertedRecording.TASK);
    return IntStream.range(0, names.size()).mapToObj(index -> {
      String name = names.get(index);
      int[] rows = trials.getOrDefault(name, new int[0]);
      int[] tasks = Arrays.stream(rows).filter(row -> task[row] > 0).map(row -> (int) task[row] - 1).distinct().sorted().toArray();
      return new SessionPart(name, SESSIONS + "/" + (index + 1) + "/", neurons.getOrDefault(name, new int[0]), rows, tasks);
    }).toList();
  }

  /** Applies a function to each session, with bounded parallelism so that the loaded trials fit into memory. */
  public static <S, T> List<T> map(List<S> sessions, Function<S, T> work) {
    return map(sessions, work, _ -> {});
  }

  /** {@code progress}: receives the number of finished sessions whenever further ones begin. */
  public static <S, T> List<T> map(List<S> sessions, Function<S, T> work, IntConsumer progress) {
    List<T> results = new ArrayList<>();
    while (results.size() < sessions.size()) {
      progress.accept(results.size());
      results.addAll(Parallel.map(sessions.subList(results.size(), Math.min(sessions.size(), results.size() + MAX_IN_MEMORY)), work));
    }
    return results;
  }

  /** The rows of its trials that are used, in the order in which their activity is stored: task by task. */
  public int[] storedRows(Session recording) {
    double[] task = recording.trials().numbers(ConvertedRecording.TASK);
    return Indices.sortedBy(Indices.where(trials, row -> task[row] > 0), row -> task[row]);
  }

  /** The position of a task of the recording among the {@link #tasks}; negative if the session lacks it. */
  public int ownTask(int task) {
    return Arrays.binarySearch(tasks, task);
  }

  /** The stimulations of which it has trials, with its own numbers of neurons, and with the tasks of the recording. */
  public List<Stimulation> stimulations(List<Stimulation> all) {
    return all.stream().filter(each -> ownTask(each.task()) >= 0).map(each -> each.of(neurons.length, i -> neurons[i])).toList();
  }

  /** Describes it as if it had been converted alone: with its own numbers of neurons and of tasks. */
  public Session alone(Session recording) {
    if (group.isEmpty()) {
      return recording;
    }
    AttributeTable rows = recording.trials().select(trials);
    double[] task = Arrays.stream(rows.numbers(ConvertedRecording.TASK)).map(old -> old > 0 ? ownTask((int) old - 1) + 1 : old).toArray();
    List<Stimulation> own = stimulations(recording.stimulations()).stream().map(each -> each.renumbered(this::ownTask)).toList();
    List<String> names = Arrays.stream(tasks).filter(each -> each < recording.tasks().size()).mapToObj(recording.tasks()::get).toList();
    return new Session(
        recording.neurons().select(neurons), rows.with(ConvertedRecording.TASK, task), names, recording.timing(), own,
        recording.provenance());
  }

  /**
   * Its rates in a task of the recording. If it lacks the task, they are imputed: by the same condition without the stimulation, or else by
   * the mean of its conditions.
   *
   * @param own returns the rates for each {@link #ownTask}
   */
  public float[] ratesOrImputed(Session recording, int task, IntFunction<float[]> own) {
    int standIn = ownTask(task) >= 0 ? task : Stimulation.in(recording.stimulations(), task).map(Stimulation::undisturbed).orElse(task);
    if (ownTask(standIn) >= 0) {
      return own.apply(ownTask(standIn));
    }
    List<float[]> tables = IntStream.range(0, tasks.length).filter(i -> tasks[i] < recording.undisturbedTasks()).mapToObj(own).toList();
    float[] mean = new float[tables.getFirst().length];
    for (float[] table : tables) {
      for (int i = 0; i < mean.length; i++) {
        mean[i] += table[i] / tables.size();
      }
    }
    return mean;
  }

  /** Copies the columns of this part into the table of the whole recording. Both are {@code [row * neurons + neuron]}. */
  public void copy(float[] own, float[] all) {
    int rows = own.length / neurons.length;
    int columns = all.length / rows;
    for (int row = 0; row < rows; row++) {
      for (int i = 0; i < neurons.length; i++) {
        all[row * columns + neurons[i]] = own[row * neurons.length + i];
      }
    }
  }

  /** Adds the column of sessions to a table. Their names are the values of some columns, with hyphens between them. */
  public static AttributeTable withSessions(AttributeTable table, List<String> columns) {
    String[] names = table.keys(columns).stream()
        .map(key -> key.stream().map(Condition::withoutZeroFraction).collect(Collectors.joining("-"))).toArray(String[]::new);
    return (table.has(COLUMN) && !columns.equals(List.of(COLUMN)) ? withoutSessions(table) : table).with(COLUMN, names);
  }

  /** Renames the column of sessions, which the table must have. */
  public static AttributeTable withoutSessions(AttributeTable table) {
    String written = table.columns().stream().filter(COLUMN::equalsIgnoreCase).findFirst().orElseThrow();
    return table.withCopy(REPLACED_COLUMN, COLUMN).without(written);
  }
}
