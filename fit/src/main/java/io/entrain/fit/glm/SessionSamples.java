package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.TrialSplit;
import io.entrain.training.experiment.SignalCode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * The predictors and the spike counts in all bins of the training trials of a session. They are kept in blocks of consecutive trials, which
 * belong to two halves in turn, so that neighbouring trials rarely validate each other. Trials that overlap both halves are in neither.
 */
final class SessionSamples {
  /** A block has at most so many samples, or a single trial. */
  private static final int BLOCK_SAMPLES = 512;
  private static final int MIN_BLOCKS = 16;

  /** Added to the spikes of each unit, so that a silent one has a logarithm of its rate. */
  private static final double PRIOR_SPIKES = 0.5;

  /**
   * Some trials.
   *
   * @param half 0, 1 or {@link TrialSplit#DROPPED}
   * @param predictors a row for each part of each bin
   * @param ofBins the means of the predictors in each bin, transposed
   */
  record Block(int half, List<SignalTrial> trials, Predictors predictors, Predictors transposed, Predictors ofBins) {}

  final List<Block> blocks;
  final int size;
  final int[] neurons;
  private final Timing timing;

  /** The mean count in a bin, {@code [tile][unit]}. */
  final List<double[]> means;

  /** X'X of each half. */
  final List<double[][]> grams;

  /** X'X of all trials. */
  final double[][] gram;

  SessionSamples(SignalCode code, BinSampling sampling, List<SignalTrial> trials, int[] neurons) {
    this.neurons = neurons;
    size = code.size();
    timing = code.layout().timing();
    int perBlock = Math.max(1, Math.min(BLOCK_SAMPLES / timing.rows(), trials.size() / MIN_BLOCKS));
    TrialSplit halves = TrialSplit.preferring(
        SignalTrial.overlap(trials, timing), trials.stream().mapToInt(SignalTrial::task).toArray(), 2,
        IntStream.range(0, trials.size()).map(trial -> trial / perBlock % 2).toArray());
    List<int[]> members = IntStream.of(0, 1, TrialSplit.DROPPED).boxed()
        .flatMap(half -> Arrays.stream(halves.part(half)).boxed().gather(Gatherers.windowFixed(perBlock)))
        .map(block -> block.stream().mapToInt(Integer::intValue).toArray()).sorted(Comparator.comparingInt(block -> block[0])).toList();
    blocks = Parallel.map(members, block -> {
      List<SignalTrial> own = Arrays.stream(block).mapToObj(trials::get).toList();
      double[][] features = sampling.encode(code, own);
      Predictors predictors = Predictors.of(features);
      Predictors transposed = predictors.transposed();
      Predictors ofBins = sampling.parts() == 1 ? transposed : Predictors.of(sampling.inBins(features)).transposed();
      return new Block(halves.partOf(block[0]), own, predictors, transposed, ofBins);
    });
    grams = List.of(gram(0), gram(1));
    gram = gram(TrialSplit.DROPPED);
    grams.forEach(half -> Parallel.forEach(size, row -> Vectors.addScaled(gram[row], half[row], 1)));
    means = Parallel.map(Math.ceilDiv(neurons.length, TILE), this::meanCounts);
  }

  List<Block> half(int half) {
    return blocks.stream().filter(block -> block.half == half).toList();
  }

  private double[][] gram(int half) {
    return Predictors.gram(half(half).stream().map(Block::ofBins).toList(), size);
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
