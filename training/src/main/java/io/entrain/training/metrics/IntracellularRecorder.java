package io.entrain.training.metrics;

import io.entrain.config.CellConfig;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.config.expression.ValueText;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.files.Directories;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Samples the membrane potentials and the synaptic currents of some neurons after the stimulus, and writes them to a file. A sample is
 * taken at the end of a step, before the neurons that fire are reset. It is in the unit of the cell. Several trials may be recorded at the
 * same time.
 */
public final class IntracellularRecorder {
  public static final String NAME = "intracellular.h5";

  private static final List<String> QUANTITIES = List.of("potential", "current", "plastic_current");

  public static final ResultFiles FILES = ResultFiles.INTRACELLULAR;

  /** Of each quantity. All of them are kept in memory, which takes 300 MB. */
  private static final int MAX_SAMPLES = 25_000_000;

  private final ExperimentConfig config;
  private final int[] neurons;
  private final int trials;
  private final int interval;
  private final int rows;

  /** [quantity][trial][time x neuron]; the trials of a task follow each other. */
  private final float[][][] samples;

  /**
   * What is recorded.
   *
   * @param neurons their indices, from 0
   * @param everyMs the time between two samples; null: one step
   */
  public record Choice(int[] neurons, @Nullable Double everyMs) {}

  /**
   * {@code trials}: their number in each task.
   *
   * @throws ConfigException if the network has no such neurons or times, or if the samples are too many
   */
  public IntracellularRecorder(ExperimentConfig config, Choice choice, int trials, int tasks) {
    this.config = config;
    this.trials = trials;
    neurons = choice.neurons();
    int all = RecordedUnits.of(config).allNeurons();
    IntStream.of(neurons).filter(neuron -> neuron >= all).findFirst().ifPresent(neuron -> {
      throw new ConfigException("`record`: has the neuron %d, counted from 1: must be 1 to %d".formatted(neuron + 1, all));
    });
    TimeConfig time = config.time();
    interval = choice.everyMs() == null ? 1 : steps(choice.everyMs(), time);
    rows = (time.steps() - time.stimOffStep()) / interval;
    if ((double) trials * tasks * rows * neurons.length > MAX_SAMPLES) {
      throw new ConfigException(
          "`record`: %d trials x %d times x %d neurons: must be at most %d samples; choose fewer, or a longer `record_every`"
              .formatted((long) trials * tasks, rows, neurons.length, MAX_SAMPLES));
    }
    samples = new float[QUANTITIES.size()][trials * tasks][rows * neurons.length];
  }

  private static int steps(double everyMs, TimeConfig time) {
    double steps = Math.rint(everyMs / time.dtMs());
    if (steps < 1 || Math.abs(everyMs / time.dtMs() - steps) > 1e-6 || steps > time.steps() - time.stimOffStep()) {
      throw new ConfigException(
          "`record_every` %s ms: must be a whole multiple of dt = %s ms, and at most train_duration = %s ms"
              .formatted(ValueText.plain(everyMs), ValueText.plain(time.dtMs()), ValueText.plain(time.trainDurationMs())));
    }
    return (int) steps;
  }

  /** What the probes of the trials must sample. */
  public Probes.Sampling sampling() {
    List<Probes.Quantity> quantities = List.of(Probes.Quantity.POTENTIAL, Probes.Quantity.TOTAL_CURRENT, Probes.Quantity.PLASTIC_CURRENT);
    return new Probes.Sampling(quantities, neurons, config.time().stimOffStep() + interval, interval, rows);
  }

  /** Keeps the samples of a trial of a task, both from 0. */
  public void add(int task, int trial, SimulatedTrial simulated) {
    for (int quantity = 0; quantity < samples.length; quantity++) {
      double scale = scale(quantity).value();
      RealArray values = simulated.samples().get(quantity);
      float[] kept = samples[quantity][task * trials + trial];
      for (int i = 0; i < kept.length; i++) {
        kept[i] = (float) (values.get(i) * scale);
      }
    }
  }

  private CellConfig.Scale scale(int quantity) {
    CellConfig cell = config.dynamics().cell();
    return quantity == 0 ? cell.potentialScale() : cell.currentScale();
  }

  /** Writes the file into a folder, after all trials. */
  public void write(Path folder, WeightsId weights) {
    double[] timesMs = IntStream.rangeClosed(1, rows).mapToDouble(row -> row * interval * config.time().dtMs()).toArray();
    int count = samples[0].length;
    Hdf5Writer writer = weights.addTo(new Hdf5Writer(FileHeader.current(config.digest()))).attribute("/", "trials", trials)
        .attribute("/", "neurons", RecordedUnits.of(config).allNeurons()).ints("neurons", neurons).doubles("time_ms", timesMs)
        .ints("task", IntStream.range(0, count).map(index -> index / trials).toArray());
    for (int quantity = 0; quantity < samples.length; quantity++) {
      float[][] ofTrials = samples[quantity];
      writer.blocks(QUANTITIES.get(quantity), ElementType.FLOAT32, new long[] {count, rows, neurons.length}, count, i -> ofTrials[i]);
      if (!scale(quantity).unit().isEmpty()) {
        writer.unit(QUANTITIES.get(quantity), scale(quantity).unit());
      }
    }
    Directories.create(folder);
    writer.write(folder.resolve(NAME));
  }
}
