package io.entrain.fit.coupling;

/**
 * The spike trace of a plastic synapse: each spike adds 1/tau, which decays with the time constant tau. Unit 1/ms. Its value in a bin is
 * the mean over this bin of what earlier bins have left. Spikes are taken to be in the middle of their bin.
 */
final class SpikeTrace {
  final double tauMs;

  /** By how much the trace decays in a bin. */
  final double decay;

  /** What a spike adds to the trace of the next bin. */
  final double ofSpike;

  /** The mean of a trace in a bin, relative to its value at the beginning, if there are no more spikes. */
  final double meanOfBin;

  SpikeTrace(double tauMs) {
    this.tauMs = tauMs;
    decay = StrictMath.exp(-SpikeCounts.BIN_MS / tauMs);
    meanOfBin = (1 - decay) * tauMs / SpikeCounts.BIN_MS;
    ofSpike = meanOfBin * StrictMath.exp(-SpikeCounts.BIN_MS / 2 / tauMs) / tauMs;
  }

  /** Replaces the counts of a neuron by its trace. */
  void apply(double[] counts) {
    double trace = 0;
    for (int bin = 0; bin < counts.length; bin++) {
      double count = counts[bin];
      counts[bin] = trace;
      trace = trace * decay + count * ofSpike;
    }
  }

  /** The same for counts that are stored bin by bin, with a column for each neuron. Returns the traces of the bin that would follow. */
  double[] applyToColumns(double[] counts, int columns) {
    double[] traces = new double[columns];
    for (int bin = 0; bin < counts.length; bin += columns) {
      for (int column = 0; column < columns; column++) {
        double count = counts[bin + column];
        counts[bin + column] = traces[column];
        traces[column] = traces[column] * decay + count * ofSpike;
      }
    }
    return traces;
  }
}
