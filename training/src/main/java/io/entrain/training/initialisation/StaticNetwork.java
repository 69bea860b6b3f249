package io.entrain.training.initialisation;

import io.entrain.attributes.AttributeTable;
import io.entrain.cell.NeuronConstants;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.network.InitialActivity;
import io.entrain.network.NeuronRange;
import io.entrain.network.PermittedSynapses;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.ExperimentGenerator;
import io.entrain.training.plugin.PluginLoader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The balanced network in which a recording is to be embedded, before it has plastic synapses. */
public final class StaticNetwork {
  private static final String PHASE = "simulating the untrained network";
  private static final double MEASURED_S = 20;
  /** Currents are measured after the burst with which a pass begins. */
  private static final double SETTLING_MS = 200;

  /** The mean rate and the mean input of each neuron, with its external input, and for how long they were measured. */
  record Activity(double[] ratesHz, double[] inputs, double seconds) {}

  private final PluginLoader plugins;
  private final WiringOptions wiring;
  private final PassHardware hardware;
  private final ProgressListener progress;
  private final @Nullable SynapseTable synapses;

  /** Draws the static synapses, or takes those of the options. */
  public StaticNetwork(
      ExperimentConfig config, WiringOptions wiring, PluginLoader plugins, PassHardware hardware, ProgressListener progress) {
    this.plugins = plugins;
    this.wiring = wiring;
    this.hardware = hardware;
    this.progress = progress;
    ExperimentConfig signed = Embedding.withSigns(config, wiring);
    int neurons = config.population().neurons();
    ExperimentGenerator generator = new ExperimentGenerator(signed, new NeuronRange(0, neurons), plugins, progress);
    WiringOptions fixed = new WiringOptions(Optional.empty(), wiring.fixed(), Optional.empty(), Optional.empty());
    synapses = new WiringChoice(signed, generator, fixed, AttributeTable.ofRows(neurons), PermittedSynapses.ALL, _ -> {}).staticSynapses();
  }

  /** Runs an initial pass. The parameters may differ from those of the synapses in the external input and the noise. */
  public InitialActivity run(ExperimentConfig config, double durationMs, int threads) {
    progress.advanced(PHASE, 0, 1);
    ExperimentConfig signed = Embedding.withSigns(config, wiring);
    return InitialPass.run(lasting(signed, durationMs), ConstantsFactory.of(signed, plugins), synapses, hardware, threads);
  }

  Activity measure(ExperimentConfig config, int threads) {
    ExperimentConfig signed = Embedding.withSigns(config, wiring);
    return measure(signed, ConstantsFactory.of(signed, plugins), synapses, hardware, threads, progress);
  }

  /** Measures any network in one long pass, because each pass begins with a burst. */
  static Activity measure(
      ExperimentConfig config, NeuronConstants constants, @Nullable SynapseTable synapses, PassHardware hardware, int threads,
      ProgressListener progress) {
    progress.advanced(PHASE, 0, 1);
    InitialActivity pass = InitialPass.run(lasting(config, 1000 * MEASURED_S), constants, synapses, hardware, threads);
    double[] inputs = constants.synapses().externalInput().clone();
    Vectors.addScaled(inputs, pass.meanCurrent(), 1);
    return new Activity(Vectors.of(inputs.length, neuron -> pass.spikeCounts()[neuron] / MEASURED_S), inputs, MEASURED_S);
  }

  private static ExperimentConfig lasting(ExperimentConfig config, double durationMs) {
    TimeConfig time = config.time();
    TimeConfig longer = new TimeConfig(
        time.dtMs(), 0, 0, durationMs, time.learnEveryMs(), time.widMs(), SETTLING_MS, time.synapticDelayMs(), 0,
        time.feedForwardEveryMs());
    return new ExperimentConfig(
        longer, config.population(), config.dynamics(), config.numerics(), config.generators(), config.samples(), config.seed(),
        config.digest());
  }
}
