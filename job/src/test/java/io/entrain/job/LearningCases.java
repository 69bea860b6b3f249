package io.entrain.job;

import static picocli.CommandLine.populateCommand;

import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.request.FitSpec;
import java.util.List;
import java.util.Map;

/** The networks and fits with which each option must learn. {@link OptionsLearnIT} runs them. */
final class LearningCases {
  /** What every network below begins with. It learns sinusoids. */
  static final String NETWORK = "seed = 1, Ncells = 1000, pree = 0.2\n";

  /** Settings of networks, a row for each. Parameters that only scale something share a row. */
  static final List<String> NETWORKS = List.of(
      "cell_model = lif, stim_on = 200 ms, stim_off = 400 ms, train_duration = 1200 ms, u0_skip_time = 400 ms",
      "cell_model = glif1, thresh = 1, C_mem = 10 ms, R_mem = 1.1, E_l = 0.05",
      "cell_model = glif2, b_s = 40 Hz, delta_thresh_s = 0.1, f_v = 0.2, delta_v = 0.1",
      "cell_model = glif3, tau_Ij = [5 ms, 30 ms], f_j = 0.8, delta_Ij = -0.2",
      "cell_model = glif4",
      "cell_model = glif5, a_v = 0.001, b_v = 120 Hz",
      "Ne = 520, Ni = 480, vre = 0.1, threshe = 0.95, threshi = 0.95, tau_meme = 12 ms, tau_memi = 12 ms, refrac = 2 ms",
      "dt = 0.5 ms, refrac = 0.5 ms",
      "learn_every = 20 ms, wid = 40 ms, u0_ncells = 200",
      "tau_bale = 4 ms, tau_bali = 2.5 ms, tau_plas = { distribution = uniform, min = 100 ms, max = 200 ms }",
      "tau_plas = 30 ms",
      "g = 1.1, prie = 0.2, prei = 0.2, prii = 0.2, K = 110, sqrtK = 10.5, X_bale = 1.4, X_bali = 0.9",
      "je = 2.1 ms, ji = 2.1 ms, jx = 0.85, jee = 0.3 ms, jie = 2 ms, jei = -1.5 ms, jii = -2 ms",
      "L = 30, Lexc = 32, Linh = 28, frac = 0.9, wpscale = 12, wpee = 1.5 ms, wpie = 1.5 ms, wpei = -1.5 ms, wpii = -1.5 ms",
      "LX = 20, wpX = 0.1, penlamFF = 0.5, lead_in = 100 ms",
      "LX = 20, feedforward_firing = regular",
      "LX = 20, feedforward_traces = expected, feedforward_every = 10 ms, feedforward_rates.args.tasks = 1",
      "weight_bound = 20 ms, sweep_parts = 8",
      "plastic_wiring.sign = dale",
      "plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args.group = 16 }, L = 40",
      "learning = original, penlambda = 0.2",
      "penlambda = 0.1, penmu = 1, choose_task = random, correlation_var = utotal",
      "guided_loops = 10, guidance = 0.4",
      "stimulus.args { mu = 0.1, sig = 0.3 }, targets.args { Amp = 0.4, biasType = ramping }",
      "targets.args.biasType = ou",
      "sig = 0.3",
      "sig = 0.3, noise_generator = table",
      "sig = 0.3, noise_model = current",
      "K = 0, sig = 0.65, L = 20, correlation_var = uplastic",
      "K = 0, sig = 0.65, L = 20, noise_model = current, noise_in_error = false",
      "K = 0, sig = 0.65, L = 20, synaptic_delay = 2 ms",
      "synaptic_delay = 0.3 ms",
      "FloatPrecision = float64, PPrecision = float64",
      "PPrecision = float16",
      "PPrecision = int16",
      "PPrecision = int32, PScale = 1e6",
      "PCompute = rows",
      "PCompute = small, PHistory = 200 ms");

  /** Settings with which a network learns more slowly, and the correlation that it must reach in the same number of loops. */
  record Slower(String settings, double minCorrelation) {}

  /** The first row reaches 0.59. The second one follows the advice of {@code init}, and reaches 0.50 instead of 0.35. */
  static final List<Slower> SLOWER = List.of(
      new Slower(
          "LX = 20, feedforward_traces = expected, feedforward_every = 10 ms, feedforward_rates.args { mu = 20 Hz, tasks = 1 }", 0.55),
      new Slower("pree = 0.05, X_bale = 1.2, X_bali = 0.8", 0.45));

  /** Settings with which a network does not learn, and for which {@code init} must name a remedy that works. */
  static final List<String> WITH_REMEDY =
      List.of("synaptic_delay = 0.5 ms", "synaptic_delay = 1 ms", "synaptic_delay = 2 ms");

  /** The folders of {@code examples} that are trained as they are. */
  static final List<String> EXAMPLES =
      List.of("adex", "delays", "feedforward", "glif", "int16", "plugins", "shared-inputs", "small", "two-tasks");

  /** A fit of the example recording, and the least noise-corrected R² in held-out trials. Its PSTH baseline is about 0.85. */
  record Fit(FitSpec spec, double minScore) {}

  static final List<Fit> FITS = List.of(
      new Fit(new FitSpec().withFold(2).withSeed(2L).withLoops(40), 0.8),
      new Fit(new FitSpec().withInputs(Inputs.PULSES), 0.8),
      new Fit(populateCommand(new FitSpec(), "--events=tone,go", "--excitatory=type == \"exc\""), 0.8),
      new Fit(
          populateCommand(new FitSpec(), "--no-couplings").withInputs(Inputs.TILED).withSettings(List.of("plastic_wiring.sign = dale")),
          0.8));

  /** Why a parameter, an option of a fit or an example has no row. */
  static final Map<String, String> EXEMPT = Map.ofEntries(
      Map.entry("benchmark", "it turns learning off"),
      Map.entry("train_time", "it cannot be set"),
      Map.entry("cell_args", "it belongs to a cell model of the user; see ExamplePluginsIT"),
      Map.entry("task_args", "it belongs to an order of the user; see ExamplePluginsIT"),
      Map.entry("PType", "it has no effect"),
      Map.entry("maxrate", "it has no effect"),
      Map.entry("example_neurons", "it only chooses the neurons of figures"),
      Map.entry("predict", "it needs trials with a stimulation, and leaves the other ones as they are"),
      Map.entry("inputs cues", "no new network gets them"),
      Map.entry("inputs none", "nothing tells the network the time, and training says so"),
      Map.entry("alm", "its recording is not a part of the sources; shouldEmbedARecording uses its parameters"),
      Map.entry("connectome", "ConnectomeExampleIT trains it"),
      Map.entry("java", "it has no parameter file"),
      Map.entry("known-network", "it is a teacher for a recording"),
      Map.entry("neuropixels", "it only rewrites recordings"),
      Map.entry("maven", "it has no parameter file"),
      Map.entry("reaches", "it draws a case of the benchmark of real recordings"),
      Map.entry("recording", "it has no parameter file"),
      Map.entry("two-areas", "it is the recording of the fits"));

  private LearningCases() {}
}
