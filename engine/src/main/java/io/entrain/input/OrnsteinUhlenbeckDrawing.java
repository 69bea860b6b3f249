package io.entrain.input;

import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.random.NormalSeries;
import io.entrain.random.RandomStream;

/** Draws the same values as {@link OrnsteinUhlenbeckPath#draw}, a few rows of all neurons of a range at a time. */
final class OrnsteinUhlenbeckDrawing implements GradualStimulus.Drawing {
  /** Number of neurons whose rows are drawn before those of the next ones, so that their state stays in the cache. */
  private static final int BLOCK = 256;

  private final OrnsteinUhlenbeckPath path;
  private final double kick;
  private final NormalSeries random;
  private final int task;
  private final NeuronRange range;
  private final double[] state;
  private final double[] normals = new double[NormalSeries.NUMBERS * BLOCK];
  private int drawn;

  OrnsteinUhlenbeckDrawing(OrnsteinUhlenbeckPath path, RandomStream stream, int task, NeuronRange range) {
    this.path = path;
    this.task = task;
    this.range = range;
    kick = path.kick();
    random = new NormalSeries(stream);
    state = new double[range.size()];
  }

  @Override
  public void next(RealArray[] rows) {
    for (int first = 0; first < range.size(); first += BLOCK) {
      int neurons = Math.min(BLOCK, range.size() - first);
      for (int row = 0; row < rows.length; row++) {
        int number = row % NormalSeries.NUMBERS;
        if (number == 0) {
          random.draw(range.from() + first, neurons, task, drawn + row, normals);
        }
        copyState(rows[row], first, neurons);
        advance(first, neurons, number * neurons);
      }
    }
    drawn += rows.length;
  }

  private void copyState(RealArray row, int first, int neurons) {
    switch (row) {
      case RealArray.Float32(float[] singles) -> {
        for (int i = first; i < first + neurons; i++) {
          singles[i] = (float) state[i];
        }
      }
      case RealArray.Float64(double[] doubles) -> System.arraycopy(state, first, doubles, first, neurons);
    }
  }

  /** Computes the next value of some neurons with the normal numbers from index {@code at}. */
  private void advance(int first, int neurons, int at) {
    for (int i = 0; i < neurons; i++) {
      state[first + i] = path.next(state[first + i], kick, normals[at + i]);
    }
  }
}
