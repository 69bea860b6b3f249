package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.training.experiment.SignalCode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The predictors and the spike counts in all bins of the training trials of a session. They are kept in blocks of consecutive trials, which
 * belong to two halves in turn, so that neighbouring trials rarely validate each other.
 */
final class SessionSamples {
  /** A block has at most so many samples, or a single trial. */
  private static final int BLOCK_SAMPLES = 512;
  private static final int MIN_BLOCKS = 16;

  /** Added to the spikes of each unit, so that a silent one has a logarithm of its rate. */
  private static final double PRIOR_SPIKES = 0.5;

  record Block(List<SignalTrial> trials, Predictors predictors, Predictors transposed) {}

  final List<Block> blocks;
  final int size;
  final int[] neurons;
  private final Timing timing;

  /** The mean count in a bin, {@code [tile][unit]}. */
  final List<double[]> means;

  /** X'X of each half. */
  final List<double[][]> grams;

  SessionSamples(SignalCode code, List<SignalTrial> trials, int[] neurons) {
    this.neurons = neurons;
    size = code.size();
    timing = code.layout().timing();
    double[] timesS = SignalModel.centresS(timing);
    int perBlock = Math.max(1, Math.min(BLOCK_SAMPLES / timing.rows(), trials.size() / MIN_BLOCKS));
    blocks = Parallel.map(Math.ceilDiv(trials.size(), perBlock), block -> {
      List<SignalTrial> own = trials.subList(block * perBlock, Math.min(trials.size(), (block + 1) * perBlock));
      Predictors predictors = Predictors
          .of(
              own.stream().flatMap(trial -> Arrays.stream(code.encode(trial.signals().values(), trial.task(), timesS)))
                  .toArray(double[][]::new));
      return new Block(own, predictors, predictors.transposed());
    });
    grams = IntStream.range(0, 2).mapToObj(half -> Predictors.gram(half(half).stream().map(Block::transposed).toList(), size)).toList();
    means = Parallel.map(Math.ceilDiv(neurons.length, TILE), this::meanCounts);
  }

  List<Block> half(int half) {
    return IntStream.range(0, blocks.size()).filter(block -> block % 2 == half).mapToObj(blocks::get).toList();
  }

  /** The counts of the units of a tile; NaN where they were not observed. */
  double[] counts(Block block, int tile) {
    double[][] ofTrials =
        block.trials.stream().map(trial -> trial.counts(timing, tile * TILE, TILE, neurons.length)).toArray(double[][]::new);
    return Vectors.concatenate(ofTrials, ofTrials.length);
  }

  private double[] meanCounts(int tile) {
    double[] spikes = new double[TILE];
    double[] bins = new double[TILE];
    for (Block block : blocks) {
      double[] counts = counts(block, tile);
      for (int i = 0; i < counts.length; i++) {
        if (!Double.isNaN(counts[i])) {
          spikes[i % TILE] += counts[i];
          bins[i % TILE]++;
        }
      }
    }
    return Vectors.of(TILE, unit -> (Math.max(0, spikes[unit]) + PRIOR_SPIKES) / Math.max(1, bins[unit]));
  }
}
