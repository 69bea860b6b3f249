package io.entrain.training.metrics;

import io.entrain.config.RollingWindow;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.RollingAverage;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.SynapseTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The plastic current of some neurons, split by the area of the presynaptic neurons and averaged over the test trials of one task. It is
 * linear in the spikes, so those of a batch of trials are filtered together, in order of time and neuron. The result depends neither on
 * shards nor on the order in which the trials end. Thread-safe.
 */
public final class SourceCurrents {
  private static final double UNITS_PER_ONE = 0x1p36;

  /** The spikes of a batch stay in memory until it is complete. */
  private static final int BATCH_TRIALS = 32;

  private final NetworkModel model;
  private final RollingWindow window;
  private final List<String> areas;
  /** Neurons whose current is split, from 0. */
  private final int[] chosen;
  /** Synapses of presynaptic neuron j onto the chosen neurons: {@code begin[j]} to {@code begin[j + 1] - 1}. */
  private final int[] begin;
  /** Whether each neuron has any such synapse. */
  private final boolean[] presynaptic;

  /** Column of each synapse: {@code area * chosen.length + index of the chosen neuron}. */
  private final int[] column;
  /** Increase of the current by a spike. */
  private final double[] charge;
  /** Sum over trials, [row][column], in units of 1 / {@link #UNITS_PER_ONE}. */
  private final long[][] sums;
  /** The results of {@link #decays}, by number of steps. */
  private final Map<Integer, double[]> decays = new ConcurrentHashMap<>();

  /** The completed trials of each batch that is not yet in the sums. */
  private final Map<Integer, List<List<SimulatedSpikes>>> batches = new HashMap<>();

  private int trials;

  /**
   * Creates sums for one task.
   *
   * @param chosen neurons whose current is split
   * @param areaOf index in {@code areas} of each neuron, the feed-forward neurons last
   */
  public SourceCurrents(NetworkModel model, LearnedRows weights, int[] chosen, List<String> areas, int[] areaOf) {
    this.model = model;
    this.chosen = chosen;
    this.areas = areas;
    window = RollingWindow.of(model.time());
    sums = new long[window.rows()][areas.size() * chosen.length];
    SynapseTable table = model.plasticSynapses();
    begin = new int[areaOf.length + 1];
    for (int neuron : chosen) {
      for (int synapse = table.begin(neuron); synapse < table.end(neuron); synapse++) {
        begin[table.partners()[synapse] + 1]++;
      }
    }
    Vectors.accumulate(begin);
    presynaptic = new boolean[areaOf.length];
    for (int neuron = 0; neuron < presynaptic.length; neuron++) {
      presynaptic[neuron] = begin[neuron] < begin[neuron + 1];
    }
    column = new int[begin[areaOf.length]];
    charge = new double[column.length];
    int[] next = begin.clone();
    for (int index = 0; index < chosen.length; index++) {
      int first = table.begin(chosen[index]);
      RealArray ofNeuron = RealArray.allocate(weights.precision(), table.end(chosen[index]) - first);
      weights.copy(chosen[index], ofNeuron, 0);
      for (int input = 0; input < ofNeuron.length(); input++) {
        int source = table.partners()[first + input];
        int at = next[source]++;
        column[at] = areaOf[source] * chosen.length + index;
        charge[at] = ofNeuron.get(input) / model.constants().synapses().tauPlasMs()[chosen[index]];
      }
    }
  }

  /** Adds a trial whose probes have kept the input spikes. {@code index}: from 0, within its task. */
  public void add(int index, SimulatedTrial trial) {
    List<SimulatedSpikes> lists = List.of(trial.spikes().ofNeurons(presynaptic), trial.inputSpikes().ofNeurons(presynaptic));
    takeIfComplete(index / BATCH_TRIALS, lists).ifPresent(this::add);
  }

  /** The spikes of a batch: those of step s have the indices from {@code begin[s]} to {@code begin[s + 1] - 1}. */
  private record SpikesByStep(int[] begin, int[] neurons) {
    static SpikesByStep of(List<SimulatedSpikes> lists, int steps) {
      int[] begin = new int[steps + 2];
      lists.forEach(list -> count(list.steps(), begin));
      Vectors.accumulate(begin);
      int[] next = begin.clone();
      int[] neurons = new int[begin[steps + 1]];
      lists.forEach(list -> place(list, next, neurons));
      return new SpikesByStep(begin, neurons);
    }

    private static void count(int[] steps, int[] counts) {
      for (int step : steps) {
        counts[step + 1]++;
      }
    }

    private static void place(SimulatedSpikes list, int[] next, int[] neurons) {
      for (int spike = 0; spike < list.size(); spike++) {
        neurons[next[list.steps()[spike]]++] = list.neurons()[spike];
      }
    }
  }

  /** Adds a trial to the batch with this number, and returns the batch if this was its last one. */
  private synchronized Optional<List<List<SimulatedSpikes>>> takeIfComplete(int number, List<SimulatedSpikes> trial) {
    trials++;
    List<List<SimulatedSpikes>> batch = batches.computeIfAbsent(number, _ -> new ArrayList<>());
    batch.add(trial);
    return batch.size() < BATCH_TRIALS ? Optional.empty() : Optional.ofNullable(batches.remove(number));
  }

  private void add(List<List<SimulatedSpikes>> batch) {
    SpikesByStep spikes = SpikesByStep.of(batch.stream().flatMap(List::stream).toList(), model.time().steps());
    int[] counts = new int[begin.length];
    SynapseConstants constants = model.constants().synapses();
    double[] current = new double[areas.size() * chosen.length];
    double[][] averages = new double[window.rows()][];
    RollingAverage average = new RollingAverage(window, current.length, (row, _, values) -> averages[row] = values.clone());
    int next = 1;
    int last = 0;
    for (int step = 1; step <= model.time().steps(); step++) {
      if (window.samples(step)) {
        double[] decay = decays.computeIfAbsent(step - last, this::decays);
        for (int i = 0; i < current.length; i++) {
          current[i] *= decay[i];
        }
        for (; next + constants.delaySteps() <= step; next++) {
          addCharges(spikes, next, counts, decays.computeIfAbsent(step - next - constants.delaySteps(), this::decays), current);
        }
        average.add(step, current);
        last = step;
      }
    }
    average.end();
    addRows(averages);
  }

  /** Adds what is left of the spikes of one step to the current. {@code counts}: working memory that is zero before and after. */
  private void addCharges(SpikesByStep all, int step, int[] counts, double[] decay, double[] current) {
    BitSet fired = new BitSet(counts.length);
    for (int spike = all.begin[step]; spike < all.begin[step + 1]; spike++) {
      counts[all.neurons[spike]]++;
      fired.set(all.neurons[spike]);
    }
    for (int neuron = fired.nextSetBit(0); neuron >= 0; neuron = fired.nextSetBit(neuron + 1)) {
      double spikes = counts[neuron];
      counts[neuron] = 0;
      for (int synapse = begin[neuron]; synapse < begin[neuron + 1]; synapse++) {
        current[column[synapse]] += spikes * charge[synapse] * decay[column[synapse]];
      }
    }
  }

  /** Factors by which the current of each column decreases in some steps. */
  private double[] decays(int steps) {
    SynapseConstants constants = model.constants().synapses();
    double[] factors = new double[areas.size() * chosen.length];
    for (int i = 0; i < factors.length; i++) {
      factors[i] =
          i < chosen.length ? StrictMath.pow(1 - constants.dtMs() / constants.tauPlasMs()[chosen[i]], steps) : factors[i - chosen.length];
    }
    return factors;
  }

  private synchronized void addRows(double[][] averages) {
    for (int row = 0; row < sums.length; row++) {
      for (int i = 0; i < sums[row].length; i++) {
        sums[row][i] += Math.round(averages[row][i] * UNITS_PER_ONE);
      }
    }
  }

  /** The mean over trials for each area, [row][chosen neuron]; to be called after all trials. */
  public synchronized Map<String, float[][]> means() {
    batches.values().forEach(this::add);
    batches.clear();
    Map<String, float[][]> means = new LinkedHashMap<>();
    for (int area = 0; area < areas.size(); area++) {
      float[][] ofArea = new float[sums.length][chosen.length];
      for (int row = 0; row < sums.length; row++) {
        for (int i = 0; i < chosen.length; i++) {
          ofArea[row][i] = (float) (sums[row][area * chosen.length + i] / UNITS_PER_ONE / trials);
        }
      }
      means.put(areas.get(area), ofArea);
    }
    return means;
  }
}
