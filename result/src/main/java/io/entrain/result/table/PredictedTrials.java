package io.entrain.result.table;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.glm.SignalFilter;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialSignals;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The held-out trials of a fit with signals, with the rates that were scored in them. Units count from 0, as in the recording.
 *
 * @param psthHz the prediction of the baseline, {@code [condition][bin][unit]}
 * @param trials session by session; empty if none were held out
 * @param signals those of the trials. Their layout has the window and the bins
 * @param filters those of the GLM
 */
public record PredictedTrials(Units units, float[][][] psthHz, List<Trial> trials, TrialSignals signals, List<SignalFilter> filters) {
  /**
   * The scores of each unit in all held-out trials. They are log-likelihoods above that of the mean rate, in bits.
   *
   * @param meanHz the mean rate in the training trials
   * @param spikes the number of spikes in the held-out trials
   */
  public record Units(double[] meanHz, double[] spikes, double[] networkBits, double[] glmBits, double[] psthBits) {
    /** NaN for a unit without held-out spikes. */
    public double perSpike(double[] bits, int unit) {
      return spikes[unit] > 0 ? bits[unit] / spikes[unit] : Double.NaN;
    }

    /** Those of some units that have held-out spikes, from the lowest score of the network to the highest. */
    public int[] ranked(int[] units) {
      return Indices.sortedBy(Indices.where(units, unit -> spikes[unit] > 0), unit -> perSpike(networkBits, unit));
    }
  }

  /**
   * One trial. Its tables are {@code [bin * units.length + column]}.
   *
   * @param row its place in the table of trials
   * @param session the name of its session
   * @param units the unit of each column, which are those of its session
   * @param counts the recorded spikes; NaN where a unit was not observed
   * @param spikesMs their times after the beginning of the window; empty if the activity was recorded in bins
   * @param spikeColumns the column of each of these spikes
   */
  public record Trial(
      int row, int condition, String session, int[] units, float[] networkHz, float[] glmHz, float[] counts, double[] spikesMs,
      int[] spikeColumns) {
    /** One column of a table of this trial. */
    public double[] course(float[] table, int column) {
      return Vectors.of(table.length / units.length, bin -> table[bin * units.length + column]);
    }

    /** The times of the spikes in each column. */
    public double[][] spikesOfColumnsMs() {
      List<DoubleStream.Builder> columns = Stream.generate(DoubleStream::builder).limit(units.length).toList();
      for (int spike = 0; spike < spikesMs.length; spike++) {
        columns.get(spikeColumns[spike]).add(spikesMs[spike]);
      }
      return columns.stream().map(column -> column.build().toArray()).toArray(double[][]::new);
    }

    /** Whether its activity is known only as counts. */
    public boolean isBinned() {
      return spikesMs.length == 0 && IntStream.range(0, counts.length).anyMatch(i -> Math.abs(counts[i]) > 0);
    }
  }

  public Timing timing() {
    return signals.layout().timing();
  }

  /** The prediction of the baseline for a unit. */
  public double[] psthHz(int condition, int unit) {
    return Vectors.of(psthHz[condition].length, bin -> psthHz[condition][bin][unit]);
  }

  /** A channel of a signal in each step of the window of a trial. */
  public double[] signal(Trial trial, int signal, int channel) {
    SignalLayout layout = signals.layout();
    float[] values = signals.of(trial.row).values();
    int column = layout.firstColumn(signal) + channel;
    int width = layout.width();
    return Vectors.of(layout.steps() - 2 * SignalLayout.MARGIN, step -> values[(SignalLayout.MARGIN + step) * width + column]);
  }
}
