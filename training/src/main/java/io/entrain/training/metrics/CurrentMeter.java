package io.entrain.training.metrics;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.CurrentObserver;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reduces the currents in a batch of trials to what a test or a perturbation needs of them. The currents of all neurons in one trial are
 * far larger than its spikes, so the process that simulates a trial also reduces them. Thread-safe.
 */
public final class CurrentMeter {
  private final Request request;
  private final RollingWindow window;
  private final SynapticCurrent kind;
  private final List<NeuronTable> targets;
  private final Map<Integer, TestCorrelations.Sums> sums = new ConcurrentHashMap<>();

  /**
   * What is measured.
   *
   * @param summed whether the currents of all neurons are summed over the trials of each task
   * @param neurons those whose currents are kept for each trial
   * @param periods the rows of the targets in each period in which the currents of a trial are correlated with them
   */
  public record Request(boolean summed, int[] neurons, int[][] periods) {
    /** Only the spikes of the trials are needed. */
    public static final Request NONE = new Request(false, new int[0], new int[0][]);

    /** The sums, and the currents of these neurons. */
    public static Request ofTest(int[] neurons) {
      return new Request(true, neurons, new int[0][]);
    }

    /** The correlations in these periods. */
    public static Request ofPeriods(int[][] periods) {
      return new Request(false, new int[0], periods);
    }

    private boolean isEmpty() {
      return !summed && neurons.length == 0 && periods.length == 0;
    }
  }

  /**
   * What is kept of one trial.
   *
   * @param currents the averaged currents, {@code [row][requested neuron]}
   * @param correlations those of each neuron with its target, {@code [period][neuron]}; NaN where there is none
   */
  public record OfTrial(float[][] currents, double[][] correlations) {}

  /** {@code targets}: those of each task, for the whole network. */
  public CurrentMeter(Request request, ExperimentConfig config, List<NeuronTable> targets) {
    this.request = request;
    this.targets = targets;
    window = RollingWindow.of(config.time());
    kind = config.dynamics().learning().correlatedCurrent();
  }

  public Request request() {
    return request;
  }

  /** The sums over the trials of a task so far. */
  public TestCorrelations.Sums sums(int task) {
    return sums.computeIfAbsent(task, _ -> new TestCorrelations.Sums(targets.get(task)));
  }

  /** The sums of each task that has had a trial, for the meter of another process. */
  public Map<Integer, TestCorrelations.Totals> totals() {
    return sums.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, task -> task.getValue().totals()));
  }

  /** Adds the {@link #totals} of other trials. */
  public void add(Map<Integer, TestCorrelations.Totals> totals) {
    totals.forEach((task, other) -> sums(task).add(other));
  }

  /** Begins to measure a trial of a task. */
  public Trial trial(int task) {
    return new Trial(task);
  }

  /** The measurement of one trial, in a network that has a single partition. */
  public final class Trial {
    private final int task;
    private final OfTrial result =
        new OfTrial(new float[window.rows()][request.neurons.length], new double[request.periods.length][]);

    private Trial(int task) {
      this.task = task;
    }

    /** An observer that measures the currents, and shows the trial to another one. */
    public TrialObserver and(TrialObserver other) {
      return request.isEmpty() ? other : range -> new Averages(range).and(other.observe(range));
    }

    /** Complete after the trial. */
    public OfTrial result() {
      return result;
    }

    private final class Averages extends CurrentObserver {
      private final NeuronRange range;
      private final double[][] averages = new double[window.rows()][];

      private Averages(NeuronRange range) {
        super(window, kind, range);
        this.range = range;
      }

      @Override
      protected void complete(int row, int samples, double[] values) {
        averages[row] = values.clone();
      }

      @Override
      protected void allComplete(double[] scratch) {
        for (int row = 0; row < averages.length; row++) {
          for (int i = 0; i < request.neurons.length; i++) {
            result.currents[row][i] = (float) averages[row][request.neurons[i]];
          }
        }
        Arrays.setAll(result.correlations, period -> correlations(request.periods[period]));
        if (request.summed) {
          sums(task).add(averages, range);
        }
      }

      private double[] correlations(int[] rows) {
        double[] correlations = new double[range.size()];
        if (rows.length < 2) {
          Arrays.fill(correlations, Double.NaN);
        } else {
          RealArray[] wanted = IntStream.of(rows).mapToObj(row -> targets.get(task).rows()[row]).toArray(RealArray[]::new);
          double[][] measured = IntStream.of(rows).mapToObj(row -> averages[row]).toArray(double[][]::new);
          TargetCorrelation.ofRange(measured, new NeuronTable(range, wanted), range, correlations);
        }
        return correlations;
      }
    }
  }
}
