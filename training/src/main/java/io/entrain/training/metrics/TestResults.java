package io.entrain.training.metrics;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.NeuronRole;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.linalg.Vectors;
import io.entrain.training.checkpoint.WeightsId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Results of test trials, mostly for the chosen neurons; the content of {@code test.h5}. Methods take the position of a neuron in {@code
 * neurons}. Arrays are not copied.
 *
 * @param neurons 0-based indices of the chosen neurons, M of them
 * @param measured the current that was recorded
 * @param recordedRates whether target rates were recorded; otherwise Ricciardi's formula predicts them from the target currents
 * @param tasks results of each task; all have the same number of trials
 * @param scored which of the tasks are compared with their targets
 * @param correlations correlations of all neurons with their targets, for each task; empty if they were not measured, as in older files
 * @param balances excitation and inhibition onto all neurons, for each task; empty if they were not measured, as in older files
 * @param checkpointLoop loop of the checkpoint that was tested; 0 for the untrained network
 * @param attributes what is known of each neuron of the network; without columns if nothing is known
 * @param overview what figures show of the whole network
 * @param weightsDigest digest of the tested weights, as in {@link WeightsId}
 */
public record TestResults(
    int[] neurons,
    Timing timing,
    SynapticCurrent measured,
    boolean recordedRates,
    List<Task> tasks,
    ScoredTasks scored,
    List<TestCorrelations> correlations,
    List<InputBalance> balances,
    int checkpointLoop,
    String parametersDigest,
    AttributeTable attributes,
    NetworkOverview overview,
    String weightsDigest) {
  /** Column of the attributes with the area of a neuron. */
  public static final String AREA = "area";

  /** Column of the attributes with the name that the recording gives to a neuron. */
  public static final String ID = "id";

  public TestResults {
    tasks = List.copyOf(tasks);
    correlations = List.copyOf(correlations);
    balances = List.copyOf(balances);
  }

  /** The weights that were tested. */
  public WeightsId weightsId() {
    return new WeightsId(checkpointLoop, weightsDigest);
  }

  /**
   * The tasks without a stimulation, on which a network is scored. In the others, stimulated neurons have no score, and the rest need not
   * have been trained. The overview keeps all tasks.
   */
  public TestResults undisturbed() {
    int count = scored.undisturbed();
    return new TestResults(
        neurons, timing, measured, recordedRates, tasks.stream().limit(count).toList(), scored,
        correlations.stream().limit(count).toList(), balances.stream().limit(count).toList(), checkpointLoop, parametersDigest, attributes,
        overview, weightsDigest);
  }

  /**
   * The name of a neuron in figures: its number, from 1, and, as far as they are known, its name in the recording, its area, and whether it
   * was held out or is hidden.
   */
  public String name(int neuron) {
    String number = Integer.toString(neurons[neuron] + 1);
    DisplayNames labels = new DisplayNames(attributes);
    String area = attributes.textOr(AREA, neurons[neuron], "");
    String role = attributes.textOr(NeuronRole.COLUMN, neurons[neuron], "");
    boolean hidden = role.equals(NeuronRole.HIDDEN);
    boolean ownNames =
        !hidden && (attributes.has(ID) || attributes.has(DisplayNames.NAME)) && Arrays.stream(RecordedUnits.of(attributes).neurons())
            .anyMatch(row -> !labels.of(row, "" + (row + 1)).equals("" + (row + 1)));
    String known =
        Stream
            .of(ownNames ? "unit " + labels.of(neurons[neuron], number) : "", area, hidden || role.equals(NeuronRole.HELD_OUT) ? role : "")
            .filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
    return "neuron " + number + (known.isEmpty() ? "" : " (" + known + ")");
  }

  /** The neurons of each area, without hidden ones, in alphabetical order; empty if there are not at least two areas. */
  public SortedMap<String, int[]> areas() {
    SortedMap<String, int[]> areas = new TreeMap<>();
    if (attributes.has(AREA)) {
      Arrays.stream(RecordedUnits.of(attributes).neurons()).boxed()
          .collect(Collectors.groupingBy(neuron -> attributes.text(AREA, neuron)))
          .forEach((area, members) -> areas.put(area, members.stream().mapToInt(Integer::intValue).toArray()));
      areas.remove("");
    }
    return areas.size() < 2 ? new TreeMap<>() : areas;
  }

  /** Number of trials of each task. */
  public int trials() {
    return tasks.getFirst().trials().size();
  }

  /**
   * Times of every trial.
   *
   * @param stimOffMs end of the stimulus and start of the training period, ms
   * @param learnEveryMs time between two rows, ms
   */
  public record Timing(int steps, double dtMs, double stimOffMs, double learnEveryMs) {}

  /**
   * The targets and trials of a task.
   *
   * @param targets target current, [row][M]; NaN for a neuron that is not trained
   * @param targetRatesHz target rate, [row][M]; NaN for a neuron that is not trained
   * @param sources for each area, in alphabetical order, the plastic current that comes from its neurons, [row][M]: the mean over trials,
   *     averaged in the rolling window; empty if fewer than two areas are known
   */
  public record Task(float[][] targets, float[][] targetRatesHz, List<Trial> trials, Map<String, float[][]> sources) {
    public Task {
      trials = List.copyOf(trials);
    }

    public int rows() {
      return targets.length;
    }

    /** Mean rate of all neurons that are not hidden, over all trials. */
    public double meanRateHz() {
      return trials.stream().mapToDouble(Trial::meanRateHz).average().orElse(Double.NaN);
    }

    /** The target current of a neuron, one value per row. */
    public double[] target(int neuron) {
      return column(targets, neuron);
    }

    /** The target rate of a neuron, one value per row. */
    public double[] targetRateHz(int neuron) {
      return column(targetRatesHz, neuron);
    }
  }

  /**
   * One trial.
   *
   * @param currents synaptic current averaged in the rolling window, [row][M]
   * @param spikeSteps spike times as 1-based steps, [M][spike]
   * @param meanRateHz mean rate of all neurons that are not hidden, over the whole trial
   */
  public record Trial(float[][] currents, int[][] spikeSteps, double meanRateHz) {
    /** The synaptic current of a neuron, one value per row. */
    public double[] current(int neuron) {
      return column(currents, neuron);
    }
  }

  private static double[] column(float[][] table, int neuron) {
    return Vectors.of(table.length, row -> table[row][neuron]);
  }
}
