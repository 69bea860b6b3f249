package io.entrain.perturbation;

import io.entrain.config.ConfigException;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.readout.ReadoutPlan;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Options of a test of perturbations.
 *
 * @param trials number of pairs of trials of each task, at least 2
 * @param controls number of random sets of neurons that are perturbed in the same way
 * @param restorePoint checkpoint to test; null: the newest, or the untrained network if there is none
 * @param threads number of trials that run in parallel
 * @param spikes format of a file with the spikes of all neurons in the trials with the perturbation; null: none
 * @param seed chooses other random numbers for the trials, as in a test; null: the usual ones of the network
 * @param folder takes the place of the data directory for the files that are written; null: there is no such folder
 * @param intracellular the potentials and currents that are written for the trials with the perturbation; null: none
 * @param readout how the trials are read out; null: the network has no readout
 */
public record PerturbationOptions(
    int trials, int controls, @Nullable RestorePoint restorePoint, int threads, @Nullable SpikeFormat spikes, @Nullable Long seed,
    @Nullable Path folder, IntracellularRecorder.@Nullable Choice intracellular, @Nullable ReadoutPlan readout, SparedReadouts spared) {
  /** Options that read nothing out. */
  public PerturbationOptions(
      int trials, int controls, @Nullable RestorePoint restorePoint, int threads, @Nullable SpikeFormat spikes, @Nullable Long seed,
      @Nullable Path folder, IntracellularRecorder.@Nullable Choice intracellular) {
    this(trials, controls, restorePoint, threads, spikes, seed, folder, intracellular, null, SparedReadouts.NONE);
  }

  /** The same options for a network with a readout. */
  public PerturbationOptions with(ReadoutPlan plan, SparedReadouts refits) {
    return new PerturbationOptions(trials, controls, restorePoint, threads, spikes, seed, folder, intracellular, plan, refits);
  }

  public PerturbationOptions {
    if (trials < 2) {
      throw new ConfigException("trials = " + trials + ": a perturbation needs at least 2, for the standard errors");
    }
    ConfigException.requireAtLeast(0, "controls", controls);
    ConfigException.requireAtLeast(1, "threads", threads);
  }
}
