package io.entrain.fit.network;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.input.TransferFunction;
import io.entrain.training.experiment.TransferFunctions;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the neurons and the recurrent synapses of a network that learns a recording.
 *
 * <p>The penalties on weights are proportional to the mean of r'r over a trial, where r are the spike traces of the inputs: then an update
 * corrects a similar part of the error, whatever the rates and the number of inputs. The factors of the {@link FitDesign} were chosen on
 * synthetic and recorded sessions; mean responses hardly depend on them.
 */
public final class RecurrentParameters {
  /** The limits of the time constant of the responses. */
  public static final double MIN_TIMESCALE_MS = 10;
  private static final double MAX_TIMESCALE_MS = 150;
  /** Up to this number, every neuron has all neurons as plastic inputs, also without couplings. */
  private static final int MAX_FULLY_CONNECTED = 2500;
  /** The largest number of plastic inputs from each population in larger networks. */
  private static final int MAX_INPUTS = 100;
  /** The default of {@code wid}. */
  private static final double DEFAULT_WINDOW_MS = 50;

  private RecurrentParameters() {}

  /** The time constant of the synapses: that of the couplings, or else twice that of the responses. */
  public static double usualDecayMs(NetworkRequest request) {
    return request.couplings().map(SessionCouplings::tauMs)
        .orElseGet(() -> Math.min(2 * timescaleMs(request.rates().undisturbed()), MAX_TIMESCALE_MS));
  }

  /** The parameter file of a network without input neurons. {@code decayMs}: the time constant of its synapses. */
  public static String text(NetworkRequest request, FitDesign design, double decayMs) {
    return text(request, design, decayMs, true);
  }

  /** The parameter file of a network that has neither input neurons nor recurrent synapses yet. */
  public static String unconnected(NetworkRequest request, FitDesign design, double decayMs) {
    return text(request, design, decayMs, false);
  }

  private static String text(NetworkRequest request, FitDesign design, double decayMs, boolean connected) {
    RatesToLearn rates = request.rates().undisturbed();
    int neurons = rates.neurons();
    if (neurons < 2) {
      throw new ConfigException("the recording has a single neuron: a network needs at least two");
    }
    Optional<SessionCouplings> couplings = request.couplings();
    int excitatory = couplings.map(estimate -> (int) Arrays.stream(estimate.signs()).filter(sign -> sign >= 0).count())
        .orElse(request.excitatory().orElse(Math.ceilDiv(neurons, 2)));
    int sources = couplings.map(SessionCouplings::simultaneous).orElse(neurons);
    int maxInputs = !connected ? 0 : couplings.isPresent() || sources <= MAX_FULLY_CONNECTED ? sources : MAX_INPUTS;
    int fromExcitatory = Math.min(excitatory, maxInputs);
    int fromInhibitory = Math.min(neurons - excitatory, maxInputs);
    Map<String, String> values = new LinkedHashMap<>();
    values.put("neurons", String.valueOf(neurons));
    values.put("duration", ParameterTexts.ms(rates.rows() * rates.rowMs()));
    values.put("bin", ParameterTexts.ms(rates.rowMs()));
    values.put("excitatory", String.valueOf(excitatory));
    values.put("fromexcitatory", String.valueOf(fromExcitatory));
    values.put("frominhibitory", String.valueOf(fromInhibitory));
    values.put("group", String.valueOf(neurons));
    values.put("decay", ParameterTexts.ms(decayMs));
    int inputs = Math.min(sources, fromExcitatory + fromInhibitory);
    double meanPower = rates.table().all().map(rateHz -> power(rateHz, decayMs)).average().orElseThrow();
    values.put("penalty", ParameterTexts.rounded(design.penalties().recurrent() * Math.max(1, inputs) * meanPower, 1));
    values.put("external", "0");
    ExperimentConfig config = ConfigLoader.parse("seed = 1\n" + ConfigTemplate.RECORDING.text(values), Path.of("")).experiment();
    values.put("external", ParameterTexts.rounded(externalInput(rates, config), 2));
    return ConfigTemplate.RECORDING.text(values) + window(timescaleMs(rates));
  }

  public static double timescaleMs(RatesToLearn rates) {
    return Math.rint(Math.clamp(rates.timescaleMs(), MIN_TIMESCALE_MS, MAX_TIMESCALE_MS));
  }

  /** Sets the window over which currents are averaged before they are compared with the targets, if the default would hide responses. */
  public static String window(double timescaleMs) {
    return timescaleMs < DEFAULT_WINDOW_MS / 2
        ? "wid = " + ParameterTexts.ms(timescaleMs)
            + "                      # half width of the window for averages of currents, as short as responses\n"
        : "";
  }

  /** The input at which a neuron fires at its recorded mean rate, averaged over neurons: plastic synapses need not provide it. */
  public static double externalInput(RatesToLearn rates, ExperimentConfig config) {
    RateTable table = rates.table();
    int neurons = rates.neurons();
    TransferFunction[] transfers = TransferFunctions.withWhiteNoise(config, PluginLoader.ofAnySource());
    double highest = 1000 / (config.dynamics().cell().lif().refracMs() + config.time().dtMs()) / 2;
    double sum = 0;
    for (int neuron = 0; neuron < neurons; neuron++) {
      double rate = 0;
      for (int condition = 0; condition < table.conditions(); condition++) {
        for (int bin = 0; bin < table.bins(); bin++) {
          rate += table.hz(condition, bin, neuron) / table.conditions() / table.bins();
        }
      }
      sum += transfers[neuron].meanInput(Math.clamp(rate, TransferFunction.ZERO_RATE_FLOOR_HZ, highest));
    }
    return sum / neurons;
  }

  /** Mean square of the spike trace of a neuron that fires at random at this rate, 1/ms^2. */
  public static double power(double rateHz, double decayMs) {
    double rate = rateHz / 1000;
    return rate * rate + rate / (2 * decayMs);
  }
}
