package io.entrain.fit.teacher;

import static io.entrain.engine.linalg.RateNetworkKernel.TRIALS;
import static io.entrain.fit.teacher.Teacher.UNITS;

import io.entrain.engine.linalg.DenseRows;
import io.entrain.engine.linalg.RateNetworkKernel;
import io.entrain.random.NormalTable;
import io.entrain.random.RandomStream;

/** Backpropagation through time for the trials that a kernel computes together. One thread uses it at a time. */
final class TrialGroup {
  /** The derivatives by the weights are summed over so many steps at once, while their rows are in the first-level cache. */
  private static final int BLOCK_STEPS = 10;

  /** The derivatives of the loss by the weights of the two layers. */
  final DenseRows byCurrentWeights;
  final DenseRows byOutputWeights;

  /** The rates of the units in each trial, summed over its steps. */
  final DenseRows rateSums = new DenseRows(TRIALS, UNITS);

  private final RateNetworkKernel kernel = RateNetworkKernel.create();
  private final RateNetwork network;
  private final RateNetworkKernel.Units units;
  private final InputTraces inputs;
  private final Loss loss;
  private final DenseRows currents = new DenseRows(TRIALS, UNITS);
  private final DenseRows errors = new DenseRows(TRIALS, UNITS);

  /** These have a row for each step of each trial. The outputs in a row are those of the state in the same row. */
  private final DenseRows states;
  private final DenseRows slopes;
  private final DenseRows outputs;
  private final DenseRows byOutputs;

  /** The states from the first to the last one have outputs that count. */
  private int firstRead;
  private int lastRead;

  TrialGroup(RateNetwork network, InputTraces inputs, Loss loss) {
    this.network = network;
    units = network.units(loss.training().noise());
    this.inputs = inputs;
    this.loss = loss;
    int rows = (inputs.maxSteps() + 1) * TRIALS;
    states = new DenseRows(rows, network.one + TRIALS);
    slopes = new DenseRows(rows, UNITS);
    outputs = new DenseRows(rows, loss.channels());
    byOutputs = new DenseRows(rows, loss.channels());
    byCurrentWeights = network.currents.matrix();
    byOutputWeights = network.outputs.matrix();
    for (int row = 0; row < rows; row++) {
      states.set(row, network.one, 1);
    }
  }

  /**
   * Simulates some trials.
   *
   * @param steps those of the longest trial, with the lead-in
   * @param noiseKey gives the noise of all steps
   */
  void forward(int[] trials, int steps, long noiseKey) {
    firstRead = steps + 1;
    lastRead = 0;
    for (int trial : trials) {
      if (loss.endStep(trial) > 0) {
        firstRead = Math.min(firstRead, inputs.leadSteps() + loss.firstStep(trial) + 1);
        lastRead = Math.max(lastRead, inputs.leadSteps() + loss.endStep(trial));
      }
    }
    rateSums.clear();
    for (int step = 0; step < steps; step++) {
      advance(trials, step, (int) RandomStream.mix(noiseKey + step) & (NormalTable.SIZE - 1));
    }
  }

  /** Returns {@code factor} times the sum of the losses of the trials of the last {@link #forward}, and keeps its derivatives. */
  double evaluate(int[] trials, float factor) {
    double sum = 0;
    for (int i = 0; i < TRIALS; i++) {
      sum += loss.evaluate(trials[i], outputs(i), factor);
    }
    return sum;
  }

  /** The outputs of one of the trials of the last {@link #forward}. */
  Loss.Outputs outputs(int index) {
    return new Loss.Outputs(outputs, byOutputs, (inputs.leadSteps() + 1) * TRIALS + index);
  }

  private void advance(int[] trials, int step, int normal) {
    int row = step * TRIALS;
    int next = row + TRIALS;
    kernel.addProduct(states, row, network.firstSource(), network.currents.sources, network.currents.weights, currents, 0);
    kernel.advance(units, normal, currents, states, slopes, row, rateSums);
    for (int i = 0; i < TRIALS; i++) {
      inputs.copy(trials[i], step + 1, states, next + i);
    }
    if (isRead(step + 1)) {
      outputs.clear(next, next + TRIALS);
      byOutputs.clear(next, next + TRIALS);
      kernel.addProduct(states, next, 0, network.outputs.sources, network.outputs.weights, outputs, next);
    }
  }

  private boolean isRead(int state) {
    return state >= firstRead && state <= lastRead;
  }

  /**
   * Computes the derivatives by the weights after {@link #evaluate}.
   *
   * @param pressure the derivative of the penalty by the rate of each unit in one step, divided by the share that a trace gains
   */
  void backward(int steps, DenseRows pressure) {
    errors.clear();
    byCurrentWeights.clear();
    byOutputWeights.clear();
    for (int end = steps; end > 0; end -= BLOCK_STEPS) {
      int first = Math.max(0, end - BLOCK_STEPS);
      for (int step = end - 1; step >= first; step--) {
        retreat(step, pressure);
      }
      kernel.addTransposedProduct(
          states, network.firstSource(), network.currents.sources, first * TRIALS, end * TRIALS, slopes, byCurrentWeights);
      int from = Math.max(first + 1, firstRead) * TRIALS;
      int to = (Math.min(end, lastRead) + 1) * TRIALS;
      if (from < to) {
        kernel.addTransposedProduct(states, 0, network.outputs.sources, from, to, byOutputs, byOutputWeights);
      }
    }
  }

  private void retreat(int step, DenseRows pressure) {
    int row = step * TRIALS;
    if (isRead(step + 1)) {
      kernel.addProduct(byOutputs, row + TRIALS, 0, loss.channels(), network.outputs.transposed, errors, 0);
    }
    kernel.retreat(units.kept(), errors, pressure, slopes, row);
    if (network.recurrence != Recurrence.NONE) {
      kernel.addProduct(slopes, row, 0, UNITS, network.currents.transposed, errors, 0);
    }
  }
}
