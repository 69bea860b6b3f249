package io.entrain.training.experiment;

import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.input.SimulatedTransfer;
import io.entrain.input.TransferFunction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The file with the points of simulated transfer functions: a row for each neuron, filled up with NaN. A formula needs no file. */
public final class TransferFile {
  private static final String CURRENT = "current";
  private static final String RATE = "rate";
  private static final String DEAD_TIME = "dead_time_ms";

  private TransferFile() {}

  public static void write(ExperimentFiles files, TransferFunction[] transfers) {
    if (!(transfers[0] instanceof SimulatedTransfer first)) {
      return;
    }
    SimulatedTransfer[] simulated = Arrays.copyOf(transfers, transfers.length, SimulatedTransfer[].class);
    int points = Arrays.stream(simulated).mapToInt(transfer -> transfer.inputs().length).max().orElseThrow();
    new Hdf5Writer(FileHeader.current(files.config().digest())).compressed()
        .array(CURRENT, Arrays.stream(simulated).map(transfer -> filledUp(transfer.inputs(), points)).toArray(double[][]::new))
        .array(RATE, Arrays.stream(simulated).map(transfer -> filledUp(transfer.ratesHz(), points)).toArray(double[][]::new))
        .unit(RATE, "Hz").attribute("/", DEAD_TIME, first.deadTimeMs()).write(files.path(ExperimentFiles.TRANSFER));
  }

  private static double[] filledUp(double[] values, int length) {
    double[] row = Arrays.copyOf(values, length);
    Arrays.fill(row, values.length, length, Double.NaN);
    return row;
  }

  static Optional<TransferFunction[]> read(ExperimentFiles files) {
    Path path = files.path(ExperimentFiles.TRANSFER);
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    try (Hdf5File file = ExperimentFiles.open(path, files.config().digest())) {
      long[] shape = file.shape(CURRENT);
      TransferFunction[] transfers = new TransferFunction[files.config().population().neurons()];
      double[][] inputs = file.array(double[][].class, CURRENT, transfers.length, shape.length == 2 ? shape[1] : 1);
      double[][] ratesHz = file.array(double[][].class, RATE, shape);
      double deadTimeMs = file.number("/", DEAD_TIME);
      Arrays.setAll(transfers, neuron -> new SimulatedTransfer(numbers(inputs[neuron]), numbers(ratesHz[neuron]), deadTimeMs));
      return Optional.of(transfers);
    }
  }

  private static double[] numbers(double[] row) {
    return Arrays.stream(row).takeWhile(Double::isFinite).toArray();
  }
}
