package io.entrain.perturbation;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.files.Directories;
import io.entrain.training.TestedNetwork;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFile;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.metrics.SpikeLog;
import io.entrain.training.metrics.SpikeTotals;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the spikes and the potentials in the trials of one perturbation, as far as the options ask for them. */
final class KeptTrials implements AutoCloseable {
  private final ExperimentConfig config;
  private final Path folder;
  private final int trials;
  private final @Nullable Spikes spikes;
  private final @Nullable IntracellularRecorder intracellular;

  /** Where the spikes go. {@code totals}: those of each task. */
  private record Spikes(SpikeFormat format, SpikeLog log, List<SpikeTotals> totals) {}

  /** {@code folder}: gets the files. {@code intracellular}: null if no potentials are kept. */
  KeptTrials(Experiment experiment, PerturbationOptions options, Path folder, @Nullable IntracellularRecorder intracellular) {
    this.folder = folder;
    this.intracellular = intracellular;
    config = experiment.config();
    trials = options.trials();
    SpikeFormat format = options.spikes();
    spikes = format == null ? null : begin(experiment, format);
  }

  private Spikes begin(Experiment experiment, SpikeFormat format) {
    Directories.create(folder);
    boolean[] all = new boolean[RecordedUnits.of(config).allNeurons()];
    Arrays.fill(all, true);
    TimeConfig time = config.time();
    List<SpikeTotals> totals = experiment.tasks().stream().map(_ -> new SpikeTotals(experiment.model())).toList();
    SpikeLog log = new SpikeLog(folder.resolve(format.fileName()), trials * totals.size(), all, time.steps(), time.dtMs());
    return new Spikes(format, log, totals);
  }

  /** Adds what the files need to the probes of the trials. */
  Probes extend(Probes probes) {
    Probes sampled = intracellular == null ? probes : probes.with(intracellular.sampling());
    return spikes == null ? sampled : sampled.withInputSpikes();
  }

  /** Keeps a trial of a task, both from 0. Thread-safe. */
  void add(int task, int trial, SimulatedTrial simulated) {
    if (spikes != null) {
      spikes.log.add(task * trials + trial, simulated.spikes());
      spikes.totals.get(task).add(simulated);
    }
    if (intracellular != null) {
      intracellular.add(task, trial, simulated);
    }
  }

  /** Writes the files, after all trials of this network. {@code directory}: its data directory. */
  void write(TestedNetwork network, Path directory) {
    if (spikes != null) {
      RecordedUnits units = RecordedUnits.of(config);
      SpikeFile.Origin origin = new SpikeFile.Origin(
          config.digest(), network.weightsId(), trials, config.time().stimOffMs(), network.balances(spikes.totals), units, false);
      SpikeFile.write(
          folder.resolve(spikes.format.fileName()), spikes.format, spikes.log, origin,
          () -> NeuronAttributes.labels(directory, units.allNeurons()));
    }
    if (intracellular != null) {
      intracellular.write(folder, network.weightsId());
    }
  }

  @Override
  public void close() {
    if (spikes != null) {
      spikes.log.close();
    }
  }
}
