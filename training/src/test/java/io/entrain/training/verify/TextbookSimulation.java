package io.entrain.training.verify;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.NoiseModel;
import io.entrain.config.SynapticCurrent;
import io.entrain.config.TimeConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A direct implementation of the equations: one neuron at a time, in double precision, with full matrices, and not optimised. It checks the
 * case files independently, and the kernels in situations that no case file covers.
 */
final class TextbookSimulation implements CaseSimulation {
  private static final int TRACED_STEPS = 20;

  private final CaseParameters parameters;
  private final CaseInputs in;
  private final ExperimentConfig config;
  private final LifConfig cell;
  private final TimeConfig time;
  private final int n;
  private final int feedForward;
  private final TextbookLearning learning;

  TextbookSimulation(CaseParameters parameters, CaseInputs inputs, VerifyOptions options) {
    this.parameters = parameters;
    this.in = inputs;
    this.config = parameters.config();
    this.cell = config.dynamics().cell().lif();
    this.time = config.time();
    this.n = inputs.neurons();
    this.feedForward = inputs.feedForward().neurons();
    this.learning = new TextbookLearning(inputs, config.dynamics().learning(), config.numerics().covariance());
  }

  @Override
  public CaseOutcome initialCovariance() {
    return learning.initialCovariance();
  }

  @Override
  public CaseOutcome trainingLoop(int loop) {
    Trial trial = new Trial(loop - 1, true, false);
    CaseOutcome outcome = trial.run();
    learning.addTo(outcome);
    outcome.with("r_end", Arrays.copyOfRange(trial.r, feedForward, feedForward + n)).with("rls_err", flat(trial.errors));
    correlate(trial, outcome);
    if (loop == 1) {
      outcome.with("v_trace", flat(trial.voltageTrace)).with("u_trace", flat(trial.currentTrace));
    }
    return outcome;
  }

  @Override
  public void startFrom(CaseOutcome learned) {
    learning.replace(learned.array("wp_weights"), learned.array("P"));
  }

  @Override
  public CaseOutcome testTrial(int trial, int task) {
    return new Trial(trial * parameters.tasks() + task, false, false).run();
  }

  @Override
  public CaseOutcome initialPass() {
    return new Trial(0, false, true).run();
  }

  private static double[] flat(List<double[]> rows) {
    return rows.stream().flatMapToDouble(Arrays::stream).toArray();
  }

  private void correlate(Trial trial, CaseOutcome outcome) {
    boolean total = config.dynamics().learning().correlatedCurrent() == SynapticCurrent.TOTAL;
    double[] current = outcome.array(total ? "u_rollave" : "uplas_rollave");
    int rows = time.targetRows();
    double[] correlations = new double[n];
    for (int i = 0; i < n; i++) {
      double[] target = new double[rows];
      double[] series = new double[rows];
      for (int row = 0; row < rows; row++) {
        target[row] = in.targets()[(trial.task * rows + row) * n + i];
        series[row] = current[row * n + i];
      }
      correlations[i] = pearson(target, series);
    }
    double[] defined = Arrays.stream(correlations).filter(Double::isFinite).toArray();
    outcome.with("pcor", correlations);
    outcome.with("cor", Arrays.stream(defined).average().orElse(Double.NaN));
    outcome.with("n_nan", (double) (n - defined.length));
  }

  private static double pearson(double[] x, double[] y) {
    double meanX = Arrays.stream(x).average().orElse(Double.NaN);
    double meanY = Arrays.stream(y).average().orElse(Double.NaN);
    if (Arrays.stream(x).max().equals(Arrays.stream(x).min()) || Arrays.stream(y).max().equals(Arrays.stream(y).min())) {
      return Double.NaN;
    }
    double xy = 0;
    double xx = 0;
    double yy = 0;
    for (int i = 0; i < x.length; i++) {
      xy += (x[i] - meanX) * (y[i] - meanY);
      xx += (x[i] - meanX) * (x[i] - meanX);
      yy += (y[i] - meanY) * (y[i] - meanY);
    }
    return Math.clamp(xy / Math.sqrt(xx * yy), -1, 1);
  }

  /** One loop, trial or initial pass. */
  private final class Trial {
    final int trialIndex;
    final int task;
    final boolean training;
    final boolean initial;
    final double[] v;

    /** Spike traces of the feed-forward neurons, then of all others. */
    final double[] r = new double[feedForward + n];

    final List<double[]> errors = new ArrayList<>();
    final List<double[]> voltageTrace = new ArrayList<>();
    final List<double[]> currentTrace = new ArrayList<>();
    private final double[] ue = new double[n];
    private final double[] ui = new double[n];
    private final double[] up = new double[n];
    private final double[] ub = new double[n];
    private final double[] u = new double[n];

    /** The current that moves the potential. Unlike the measured one, {@link #u}, it always contains the noise current. */
    private final double[] input = new double[n];

    private final double[][] inE = new double[time.delaySteps()][n];
    private final double[][] inI = new double[time.delaySteps()][n];
    private final double[][] inP = new double[time.delaySteps()][n];
    private final boolean[][] fired = new boolean[time.delaySteps()][feedForward + n];
    private final TextbookCells cells = new TextbookCells(in.cells().model(), n, time.dtMs());
    private final int[] lastSpike = new int[n];
    private final int[] counts = new int[n];
    private final List<int[]> spikes = new ArrayList<>();
    private final double[][] sums;
    private final int[] samples;
    private final List<double[]> measured = new ArrayList<>();

    Trial(int trialIndex, boolean training, boolean initial) {
      this.trialIndex = trialIndex;
      this.task = in.trials().tasks()[trialIndex];
      this.training = training;
      this.initial = initial;
      this.v = Arrays.copyOfRange(in.trials().initialVoltages(), trialIndex * n, (trialIndex + 1) * n);
      this.sums = new double[3][time.targetRows() * n];
      this.samples = new int[time.targetRows()];
      Arrays.fill(lastSpike, -1_000_000_000);
    }

    CaseOutcome run() {
      for (int step = 1; step <= time.steps(); step++) {
        if (training && step > time.stimOffStep() && step % time.learningInterval() == 0) {
          learn();
        }
        moveCurrents(step);
        measure(step);
        moveNeurons(step);
        deliver(step % time.delaySteps());
      }
      return initial ? initialOutcome() : outcome();
    }

    private void learn() {
      int row = (task * time.targetRows() + errors.size()) * n;
      errors.add(learning.update(r, ub, Arrays.copyOfRange(in.targets(), row, row + n)));
    }

    private void moveCurrents(int step) {
      double dt = time.dtMs();
      boolean balanced = config.dynamics().synapses().k() > 0;
      double noiseScale = Math.sqrt(cell.tauMemeMs()) / Math.sqrt(dt);
      int arriving = step % time.delaySteps();
      for (int i = 0; i < n; i++) {
        ue[i] += balanced ? (inE[arriving][i] - dt * ue[i]) / config.dynamics().synapses().tauBaleMs() : 0;
        ui[i] += balanced ? (inI[arriving][i] - dt * ui[i]) / config.dynamics().synapses().tauBaliMs() : 0;
        up[i] += initial ? 0 : (inP[arriving][i] - dt * up[i]) / in.cells().tauPlasMs()[i];
        double noisy = ue[i] + ui[i] + noise(step, i, NoiseModel.CURRENT, noiseScale);
        ub[i] = config.dynamics().learning().noiseInError() ? noisy : ue[i] + ui[i];
        u[i] = ub[i] + up[i];
        input[i] = noisy + up[i];
      }
    }

    private double noise(int step, int i, NoiseModel model, double scale) {
      boolean on = in.trials().noise().length > 0 && config.dynamics().noise().model() == model;
      return on ? in.cells().sig()[i] * scale * in.trials().noise()[(trialIndex * time.steps() + step - 1) * n + i] : 0;
    }

    private void measure(int step) {
      if (step <= TRACED_STEPS) {
        currentTrace.add(u.clone());
      }
      if (initial) {
        if (step > time.skippedSteps()) {
          measured.add(u.clone());
        }
        return;
      }
      int tau = step - time.stimOffStep();
      if (tau <= 0 || step % time.samplePeriod() != 0) {
        return;
      }
      int learn = time.learningInterval();
      int first = Math.floorDiv(tau - time.halfWindowSteps(), learn) + 1;
      int last = Math.min(first + (int) Math.rint(2.0 * time.halfWindowSteps() / learn - 1), time.targetRows());
      for (int row = Math.max(first, 1) - 1; row < last; row++) {
        samples[row]++;
        for (int i = 0; i < n; i++) {
          sums[0][row * n + i] += u[i];
          sums[1][row * n + i] += up[i];
          sums[2][row * n + i] += ue[i] + ui[i];
        }
      }
    }

    private void moveNeurons(int step) {
      double noiseScale = Math.sqrt(time.dtMs()) / Math.sqrt(cell.tauMemeMs());
      double[] beforeReset = new double[n];
      boolean[] spiked = fired[step % time.delaySteps()];
      for (int c = 0; c < feedForward; c++) {
        moveTrace(c, c, spiked);
        spiked[c] = step > time.stimOffStep() && in.feedForward().fires(trialIndex, step - time.stimOffStep() - 1, c);
      }
      for (int i = 0; i < n; i++) {
        int trace = feedForward + i;
        moveTrace(trace, i, spiked);
        v[i] += noise(step, i, NoiseModel.VOLTAGE, noiseScale);
        spiked[trace] = false;
        boolean refractory = step <= lastSpike[i] + time.steps(cell.refracMs());
        if (!refractory) {
          v[i] = cells.advance(i, v[i], external(step, i) + input[i]);
          spiked[trace] = cells.isAboveThreshold(i, v[i]);
        }
        beforeReset[i] = v[i];
        if (spiked[trace]) {
          v[i] = cells.reset(i, v[i]);
          lastSpike[i] = step;
          counts[i]++;
          spikes.add(new int[] {step, i});
        }
      }
      if (step <= TRACED_STEPS) {
        voltageTrace.add(beforeReset);
      }
    }

    /** Moves a spike trace, with the time constant of neuron {@code i}. */
    private void moveTrace(int trace, int i, boolean[] spiked) {
      r[trace] += training ? ((spiked[trace] ? 1 : 0) - time.dtMs() * r[trace]) / in.cells().tauPlasMs()[i] : 0;
    }

    private double external(int step, int i) {
      boolean stimulated = !initial && step > time.stimOnStep() && step < time.stimOffStep();
      int row = task * time.stimulusRows() + step - time.stimOnStep() - 1;
      return in.cells().externalInput()[i] + (stimulated ? in.stimulus()[row * n + i] : 0);
    }

    private void deliver(int slot) {
      boolean[] spiked = fired[slot];
      Arrays.fill(inE[slot], 0);
      Arrays.fill(inI[slot], 0);
      SynapseLists fixed = in.staticSynapses();
      for (int j = 0; j < n; j++) {
        for (int s = fixed.offsets()[j]; spiked[feedForward + j] && s < fixed.offsets()[j + 1]; s++) {
          (fixed.weights()[s] > 0 ? inE[slot] : inI[slot])[fixed.partners()[s]] += fixed.weights()[s];
        }
      }
      for (int i = 0; i < n; i++) {
        inP[slot][i] = learning.charge(i, spiked);
      }
    }

    private CaseOutcome spikesAndRate() {
      return new CaseOutcome()
          .with("spike_step", spikes.stream().mapToInt(spike -> spike[0]).toArray())
          .with("spike_neuron", spikes.stream().mapToInt(spike -> spike[1]).toArray())
          .with("ns", counts)
          .with("mean_rate", 1000.0 * spikes.size() / n / (time.dtMs() * time.steps()));
    }

    private CaseOutcome outcome() {
      double[] balanced = new double[n];
      Arrays.setAll(balanced, i -> ub[i]);
      for (int index = 0; index < sums[0].length; index++) {
        for (double[] sum : sums) {
          sum[index] /= samples[index / n];
        }
      }
      return spikesAndRate()
          .with("u_rollave", sums[0])
          .with("uplas_rollave", sums[1])
          .with("ubal_rollave", sums[2])
          .with("rollave_cnt", samples)
          .with("v_end", v)
          .with("u_bal_end", balanced)
          .with("u_plas_end", up);
    }

    private CaseOutcome initialOutcome() {
      double[] mean = new double[n];
      for (int i = 0; i < n; i++) {
        int neuron = i;
        mean[i] = measured.stream().mapToDouble(row -> row[neuron]).sum() / measured.size();
      }
      double spread = 0;
      for (int i = 0; i < config.samples().initialPass(); i++) {
        int neuron = i;
        double squares = measured.stream().mapToDouble(row -> (row[neuron] - mean[neuron]) * (row[neuron] - mean[neuron])).sum();
        spread += Math.sqrt(squares / (measured.size() - 1)) / config.samples().initialPass();
      }
      double sigma =
          config.dynamics().synapses().k() > 0 ? spread / Math.sqrt(1.3 * config.dynamics().synapses().tauBaleMs()) : in.cells().sig()[0];
      return spikesAndRate()
          .with("uavg", mean)
          .with("ustd", spread)
          .with("rate_exc", rate(0, config.population().excitatory()))
          .with("rate_inh", rate(config.population().excitatory(), n))
          .with("ricciardi_sigma", sigma);
    }

    private double rate(int from, int to) {
      return 1000 * Arrays.stream(counts, from, to).average().orElse(Double.NaN) / time.trainTimeMs();
    }
  }
}
