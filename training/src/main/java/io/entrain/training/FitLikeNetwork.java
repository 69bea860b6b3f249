package io.entrain.training;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.input.TimeCourse;
import io.entrain.input.TrialCurrents;
import io.entrain.random.RandomStream;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A small network with what is special to fits: large shared covariances, regular feed-forward neurons, noise from a table, and trial
 * currents that fluctuate. A GPU divides its neurons among several blocks, which wait for each other. Its trial is just long enough for
 * pending updates of P to be applied, so that it can also run in a sanitizer or an interpreter.
 */
final class FitLikeNetwork {
  private static final String PARAMETERS =
      """
      seed = 1, Ncells = 600, K = 0, L = 64, LX = 12
      plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args.group = 600 }
      wpee = 0.1, wpie = 0.1, wpei = -0.1, wpii = -0.1, wpX = 0.1, tau_plas = 40 ms, penlambda = 10, penmu = 0
      sig = 0.65, noise_generator = table, X_bale = 0.5, X_bali = 0.5
      feedforward_firing = regular, feedforward_traces = expected, feedforward_rates.args { mu = 100 Hz, wid = 5 ms }
      dt = 0.5 ms, refrac = 0.5 ms, stim_on = 0 ms, stim_off = 5 ms, train_duration = 30 ms, learn_every = 5 ms, u0_skip_time = 5 ms
      """;

  private static final int FACTORS = 2;

  /** The scale of the shared and the private trial currents, in units of the threshold. */
  private static final double DEVIATION = 0.1;

  private static final TimeCourse TIME_COURSE = new TimeCourse(0.5, 50);

  private FitLikeNetwork() {}

  static Experiment generate() {
    ExperimentConfig config = ConfigLoader.parse(PARAMETERS, Path.of("")).experiment();
    int neurons = config.population().neurons();
    RandomStream random = RandomStream.of(config.seed(), "loadings");
    double[][] loadings = new double[neurons][];
    Arrays.setAll(loadings, neuron -> Arrays.stream(random.normals(neuron, 0, FACTORS)).map(normal -> DEVIATION * normal).toArray());
    double[] deviations = new double[neurons];
    Arrays.fill(deviations, DEVIATION);
    TrialCurrents currents = new TrialCurrents(new int[neurons], loadings, deviations, TIME_COURSE);
    return BackendSpeed.generate(config, PluginLoader.ofAnySource(), 1).withTasks(task -> task.with(currents));
  }
}
