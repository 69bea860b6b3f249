package io.entrain.training;

import io.entrain.attributes.Indices;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.files.DataFileException;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.SynapseCut;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A batch of trials in parts, each of which any process with room for the whole network can simulate.
 *
 * @param cut the condition on the synapses that are cut; empty: none
 * @param tonicWeights those of the cut
 * @param parts the indices of the trials of each part
 * @param seconds an estimate of the time that one thread needs for all trials
 */
public record DividedBatch(Network network, String cut, double[] tonicWeights, TrialBatch batch, List<int[]> parts, double seconds) {
  /** The time for one step of a neuron in a fitted network. Static synapses and large networks take up to three times as long. */
  private static final double STEP_SECONDS = 3e-9;

  /** A part takes at least this time, so that handing it out costs little, and the last one leaves other nodes idle only briefly. */
  private static final double PART_SECONDS = 0.3;

  /** The sums of a part are as large as the currents of one trial, so it has several. */
  private static final int MIN_TRIALS = 8;

  private static final int MAX_PARTS = 512;

  /**
   * The network of a data directory with the weights of a checkpoint.
   *
   * @param identity tells it from other networks that the directory has had
   */
  public record Network(Path directory, String identity, WeightsId weights) {
    /** Reads it in another process, which may not see its files at once. */
    public TestedNetwork open(ExperimentDirectory opened, Backend backend, int threads) {
      RestorePoint checkpoint = weights.loop() == 0 ? null : new RestorePoint.Loop(weights.loop());
      TestedNetwork network = TestedNetwork.open(new LocalExperiment(opened, backend), checkpoint, threads, _ -> {});
      if (!network.weightsId().equals(weights)) {
        throw new DataFileException(directory, "has other weights than at the beginning of the trials", "run the command again");
      }
      return network;
    }
  }

  /** What a process returns of a part: the record of each trial, and the sums of the currents for each task. */
  public record Result(List<SimulatedTrial> trials, Map<Integer, ConditionSums> sums) {}

  /** The {@link #seconds} of a batch. */
  static double seconds(TrialBatch batch, ExperimentConfig config) {
    return STEP_SECONDS * config.population().neurons() * config.time().steps() * batch.trials().size();
  }

  /**
   * Divides a batch for nodes with this number of threads. If currents are summed, the trials of a task stay together, so that a part has
   * few sums. Otherwise they stay in order, so that few results wait for earlier ones.
   */
  static List<int[]> parts(TrialBatch batch, double seconds, int threads) {
    int trials = batch.trials().size();
    long affordable = Math.min(trials / Math.max(MIN_TRIALS, threads), (long) Math.ceil(seconds / threads / PART_SECONDS));
    int count = Math.clamp(Math.max(2, affordable), 1, Math.min(trials, MAX_PARTS));
    boolean summed = batch.settings().stream().anyMatch(setting -> setting.probes().summed());
    int[] order = summed ? Indices.sortedBy(Indices.all(trials), index -> batch.trials().get(index).task()) : Indices.all(trials);
    return IntStream.range(0, count)
        .mapToObj(part -> Arrays.copyOfRange(order, (int) ((long) trials * part / count), (int) (trials * (part + 1L) / count))).toList();
  }

  /** The network of the trials, from that of the checkpoint. */
  public TestedNetwork withCut(TestedNetwork intact) {
    return SynapseCut.read(cut, tonicWeights, network.directory, intact.experiment().config()).map(intact::without).orElse(intact);
  }

  /** Simulates a part for another process. {@code tested}: the result of {@link #withCut}. */
  public Result simulate(TestedNetwork tested, int part, ProgressListener progress) {
    List<SimulatedTrial> trials = new ArrayList<>();
    Map<Integer, ConditionSums> sums = tested.run(batch.select(parts.get(part)), (_, trial) -> trial, (trial, index) -> {
      trials.add(trial);
      progress.advanced("trials", index + 1, parts.get(part).length);
    });
    return new Result(trials, sums);
  }
}
