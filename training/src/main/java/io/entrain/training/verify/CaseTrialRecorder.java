package io.entrain.training.verify;

import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.RollingAverage;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Records the results of one trial that case files contain: spikes, voltages and currents of the first steps, rolling averages, errors and
 * the final state. Each range of neurons writes its own columns.
 */
final class CaseTrialRecorder implements TrialObserver {
  private static final int TRACED_STEPS = 20;

  private final RollingWindow window;
  private final int neurons;
  private final double[] targets;
  private final boolean[] learns;
  private final double[] voltageTrace;
  private final double[] currentTrace;
  private final Map<SynapticCurrent, double[]> averages = new EnumMap<>(SynapticCurrent.class);
  private final Map<SynapticCurrent, double[]> lastCurrents = new EnumMap<>(SynapticCurrent.class);
  private final double[] errors;
  private final double[] lastVoltages;
  private final double[] lastTraces;
  private final List<RangeRecorder> ranges = new ArrayList<>();

  /**
   * @param targets target currents of the trial, [row][neuron]; empty without learning
   * @param learns whether a neuron has plastic inputs
   */
  CaseTrialRecorder(RollingWindow window, int neurons, double[] targets, boolean[] learns) {
    this.window = window;
    this.neurons = neurons;
    this.targets = targets;
    this.learns = learns;
    voltageTrace = new double[TRACED_STEPS * neurons];
    currentTrace = new double[TRACED_STEPS * neurons];
    errors = new double[targets.length];
    lastVoltages = new double[neurons];
    lastTraces = new double[neurons];
    for (SynapticCurrent kind : SynapticCurrent.values()) {
      averages.put(kind, new double[window.rows() * neurons]);
      lastCurrents.put(kind, new double[neurons]);
    }
  }

  @Override
  public synchronized RangeObserver observe(NeuronRange range) {
    RangeRecorder recorder = new RangeRecorder(range);
    ranges.add(recorder);
    return recorder;
  }

  /** Spikes of all neurons by step, then neuron. */
  CaseSpikes spikes() {
    long[] all = ranges.stream().flatMapToLong(range -> Arrays.stream(range.spikes, 0, range.spikeCount)).sorted().toArray();
    double[] steps = Arrays.stream(all).mapToDouble(spike -> (int) (spike >> Integer.SIZE)).toArray();
    double[] spiking = Arrays.stream(all).mapToDouble(spike -> (int) spike).toArray();
    return new CaseSpikes(steps, spiking);
  }

  /** Results that every trial has. */
  CaseOutcome trial() {
    double[] balanced =
        Vectors.of(neurons, i -> table(lastCurrents, SynapticCurrent.TOTAL)[i] - table(lastCurrents, SynapticCurrent.PLASTIC)[i]);
    return new CaseOutcome()
        .with(spikes())
        .with("u_rollave", table(averages, SynapticCurrent.TOTAL))
        .with("uplas_rollave", table(averages, SynapticCurrent.PLASTIC))
        .with("ubal_rollave", table(averages, SynapticCurrent.BALANCED))
        .with("rollave_cnt", ranges.getFirst().samples)
        .with("v_end", lastVoltages)
        .with("u_bal_end", balanced)
        .with("u_plas_end", table(lastCurrents, SynapticCurrent.PLASTIC));
  }

  /** Results of a training loop. */
  CaseOutcome loop() {
    return trial().with("rls_err", errors).with("r_end", lastTraces).with("v_trace", voltageTrace).with("u_trace", currentTrace);
  }

  private static <T> T table(Map<SynapticCurrent, T> tables, SynapticCurrent kind) {
    return Objects.requireNonNull(tables.get(kind));
  }

  /** Records the columns of one range; used by one thread. */
  private final class RangeRecorder implements RangeObserver {
    private final NeuronRange range;
    private final Map<SynapticCurrent, RollingAverage> rolling = new EnumMap<>(SynapticCurrent.class);
    private final double[] column;
    private final double[] balanced;
    private long[] spikes = new long[256];
    private int spikeCount;
    private final int[] samples = new int[window.rows()];

    private RangeRecorder(NeuronRange range) {
      this.range = range;
      column = new double[range.size()];
      balanced = new double[range.size()];
      for (SynapticCurrent kind : SynapticCurrent.values()) {
        rolling.put(kind, new RollingAverage(window, range.size(), (row, count, values) -> {
          samples[row] = count;
          write(values, table(averages, kind), row);
        }));
      }
    }

    @Override
    public void stepped(int step, RangeView view) {
      for (int index = 0; index < view.spikeCount(); index++) {
        addSpike(step, view.spikingNeuron(index));
      }
      if (step <= TRACED_STEPS) {
        view.copyPotentials(column);
        write(column, voltageTrace, step - 1);
        view.copyCurrents(SynapticCurrent.TOTAL, column);
        write(column, currentTrace, step - 1);
      }
      if (window.samples(step)) {
        rolling.forEach((kind, average) -> {
          view.copyCurrents(kind, column);
          average.add(step, column);
        });
      }
      if ((step + 1) % window.learnEvery() == 0) {
        copyBalanced(view);
      }
    }

    private void addSpike(int step, int neuron) {
      if (spikeCount == spikes.length) {
        spikes = Arrays.copyOf(spikes, 2 * spikeCount);
      }
      spikes[spikeCount++] = (long) step << Integer.SIZE | neuron;
    }

    /** Copies the balanced current with its noise, which the update of the weights in the next step uses. */
    private void copyBalanced(RangeView view) {
      view.copyCurrents(SynapticCurrent.TOTAL, balanced);
      view.copyCurrents(SynapticCurrent.PLASTIC, column);
      for (int i = 0; i < balanced.length; i++) {
        balanced[i] -= column[i];
      }
    }

    @Override
    public boolean wantsErrors() {
      return targets.length > 0;
    }

    /** Case files also contain the error of neurons without plastic inputs: the balanced current minus the target. */
    @Override
    public void learned(int step, int row, double[] found) {
      for (int i = 0; i < range.size(); i++) {
        int at = row * neurons + range.from() + i;
        errors[at] = learns[range.from() + i] ? found[i] : balanced[i] - targets[at];
      }
    }

    @Override
    public void ended(RangeView view) {
      rolling.forEach((kind, average) -> {
        average.end();
        view.copyCurrents(kind, column);
        write(column, table(lastCurrents, kind), 0);
      });
      view.copyPotentials(column);
      write(column, lastVoltages, 0);
      if (wantsErrors()) {
        view.copyTraces(column);
        write(column, lastTraces, 0);
      }
    }

    private void write(double[] values, double[] table, int row) {
      System.arraycopy(values, 0, table, row * neurons + range.from(), range.size());
    }
  }
}
