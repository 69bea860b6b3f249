package io.entrain.fit.rates;

import io.entrain.engine.linalg.Vectors;

/**
 * Smoothed PSTHs, shrunk across conditions: each moves towards the PSTH of all trials, and the more so the fewer trials it has.
 *
 * <p>A condition with n trials keeps the fraction n / (n + n0) of its difference from that PSTH.
 */
final class ShrunkPsth {
  private final Psth psth;
  private final double[][] smoothedHz;
  private final double[][] pooledHz;

  ShrunkPsth(Psth psth, double widthMs) {
    this.psth = psth;
    smoothedHz = psth.smoothedHz(widthMs);
    pooledHz = new Psth(psth.rows(), psth.rowMs(), sumOverTasks(psth.spikes()), sumOverTasks(psth.trials())).smoothedHz(widthMs);
  }

  private double[][] sumOverTasks(double[][] table) {
    double[][] sums = new double[psth.rows()][psth.neurons()];
    for (int row = 0; row < table.length; row++) {
      Vectors.addScaled(sums[row % sums.length], table[row], 1);
    }
    return sums;
  }

  /** The estimate in which the PSTH of all trials counts as much as this number of trials of a condition. */
  double[][] ratesHz(double priorTrials) {
    double[][] ratesHz = new double[smoothedHz.length][psth.neurons()];
    for (int row = 0; row < ratesHz.length; row++) {
      double[] pooled = pooledHz[row % pooledHz.length];
      double[] trials = psth.trials()[row];
      for (int i = 0; i < pooled.length; i++) {
        ratesHz[row][i] = pooled[i] + (smoothedHz[row][i] - pooled[i]) * trials[i] / Math.max(1, trials[i] + priorTrials);
      }
    }
    return ratesHz;
  }
}
