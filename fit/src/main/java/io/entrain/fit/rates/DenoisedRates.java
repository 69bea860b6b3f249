package io.entrain.fit.rates;

import io.entrain.comparison.SessionBaseline;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The best estimate of the rates in some trials that needs no network. A fit learns it, and is judged against it: it is the denoised
 * baseline. It is computed when it is first needed. Thread-safe.
 */
final class DenoisedRates {
  private final Supplier<SpikeTrains> reader;
  private final int conditions;
  private final int rows;
  private final double rowMs;
  private @Nullable ResponseEstimate filtered;
  private Denoiser.@Nullable Result denoised;

  /** {@code reader}: returns the trials of the conditions without a stimulation. */
  DenoisedRates(Supplier<SpikeTrains> reader, int conditions, int rows, double rowMs) {
    this.reader = reader;
    this.conditions = conditions;
    this.rows = rows;
    this.rowMs = rowMs;
  }

  /** The estimate of the Wiener filter alone, which takes far less time. */
  synchronized ResponseEstimate filtered() {
    if (filtered == null) {
      SpikeTrains trials = reader.get();
      RareConditions rare = new RareConditions(trials, conditions, rows, rowMs);
      filtered = rare.exist()
          ? new ResponseEstimate(rare.estimate(others -> new Denoiser.Result(wienerHz(others), "")).ratesHz(), rows, rowMs)
          : new ResponseEstimate(trials, rows, rowMs);
    }
    return filtered;
  }

  synchronized boolean isComputed() {
    return denoised != null;
  }

  /** Takes the result that a {@link SessionDenoiser} has computed. */
  synchronized void set(Denoiser.Result result) {
    denoised = result;
  }

  synchronized Denoiser.Result denoised() {
    if (denoised == null) {
      RareConditions rare = new RareConditions(reader.get(), conditions, rows, rowMs);
      denoised = rare.estimate(others -> Denoiser.denoise(others, rows, rowMs, this::wienerHz));
    }
    return denoised;
  }

  private double[][] wienerHz(SpikeTrains trials) {
    return new ResponseEstimate(trials, rows, rowMs).rates(0).toMatrix();
  }

  /** The denoised rates, with each row divided into this number of equal ones. */
  ResponseEstimate responses(int parts) {
    double[][] ratesHz = denoised().ratesHz();
    double[][] divided = IntStream.range(0, ratesHz.length * parts).mapToObj(row -> ratesHz[row / parts]).toArray(double[][]::new);
    return new ResponseEstimate(divided, rows * parts, rowMs / parts);
  }

  /** Which estimates the cross-validation has chosen. */
  String method() {
    return denoised().method();
  }

  /** The rates of some of its neurons. */
  SessionBaseline baseline(int[] columns) {
    RealArray[] all = Arrays.stream(denoised().ratesHz()).map(row -> new RealArray.Float64(Vectors.select(row, columns)))
        .toArray(RealArray[]::new);
    List<NeuronTable> tables = IntStream.range(0, all.length / rows)
        .mapToObj(task -> new NeuronTable(new NeuronRange(0, columns.length), Arrays.copyOfRange(all, task * rows, (task + 1) * rows)))
        .toList();
    return new SessionBaseline(tables, rowMs);
  }
}
