package io.entrain.config.loading;

import static java.util.stream.Collectors.joining;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigValue;
import io.entrain.config.CellConfig;
import io.entrain.config.CellKind;
import io.entrain.config.CellKind.Mechanism;
import io.entrain.config.GlifConfig;
import io.entrain.config.GlifConfig.AfterSpikeCurrent;
import io.entrain.config.LifConfig;
import io.entrain.config.NeuronValues;
import io.entrain.config.Parameter;
import io.entrain.config.PluginCellConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.catalog.ParameterKind;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads the parameters of the chosen cell model. Problems are recorded. */
final class CellReader {
  private final Evaluator evaluator;
  private final PerNeuronReader perNeuron;
  private final int neurons;
  private final CellKind kind;
  private final List<Parameter> parameters = new ArrayList<>();
  private final CellConfig cell;

  CellReader(Evaluator evaluator, PerNeuronReader perNeuron, PluginReader plugins, int neurons) {
    this.evaluator = evaluator;
    this.perNeuron = perNeuron;
    this.neurons = neurons;
    kind = evaluator.choice("cell_model", CellKind.class);
    LifConfig lif =
        new LifConfig(
            evaluator.number("refrac"),
            evaluator.number("vre"),
            evaluator.number("threshe"),
            evaluator.number("threshi"),
            evaluator.number("tau_meme"),
            evaluator.number("tau_memi"));
    Shown<Optional<PluginConfig>> choice = plugins.choice("cell_model");
    Shown<CellConfig> own = EquationReader.isChosen(evaluator)
        ? new EquationReader(evaluator, perNeuron).read(lif)
        : new Shown<>(choice.value().<CellConfig>map(plugin -> new PluginCellConfig(lif, plugin)).orElse(lif), choice.parameters());
    parameters.addAll(own.parameters());
    uses(Mechanism.MEMBRANE, "thresh", "C_mem", "R_mem", "E_l");
    boolean resetRules = uses(Mechanism.RESET_RULES, "b_s", "delta_thresh_s", "f_v", "delta_v");
    boolean currents = uses(Mechanism.AFTER_SPIKE_CURRENTS, "tau_Ij", "f_j", "delta_Ij");
    boolean voltage = uses(Mechanism.VOLTAGE_ADAPTATION, "a_v", "b_v");
    cell = switch (kind) {
      case LIF -> own.value();
      case GLIF1, GLIF2, GLIF3, GLIF4, GLIF5 ->
          new GlifConfig(
              lif,
              values("thresh"),
              new GlifConfig.Membrane(values("C_mem"), values("R_mem"), values("E_l")),
              resetRules
                  ? Optional.of(new GlifConfig.ResetRules(values("b_s"), values("delta_thresh_s"), values("f_v"), values("delta_v")))
                  : Optional.empty(),
              voltage ? Optional.of(new GlifConfig.VoltageAdaptation(values("a_v"), values("b_v"))) : Optional.empty(),
              currents ? afterSpikeCurrents() : List.of());
    };
  }

  CellConfig cell() {
    return cell;
  }

  /** The cell model, and the parameters that only this model has, for display. */
  List<Parameter> parameters() {
    return parameters;
  }

  /** Whether the chosen model has this mechanism. If not, its parameters {@code keys} must not be set. */
  private boolean uses(Mechanism mechanism, String... keys) {
    if (kind.has(mechanism)) {
      return true;
    }
    for (String key : keys) {
      if (!evaluator.provenance().isDefault(key) && evaluator.valid("cell_model")) {
        String models = Arrays.stream(CellKind.values()).filter(one -> one.has(mechanism)).map(CellKind::toString).collect(joining(", "));
        evaluator.reject(key, evaluator.text(key), "applies only to cell_model = " + models);
      }
    }
    return false;
  }

  private NeuronValues values(String key) {
    Shown<NeuronValues> read = perNeuron.read(key, neurons);
    parameters.addAll(read.parameters());
    return read.value();
  }

  private List<AfterSpikeCurrent> afterSpikeCurrents() {
    List<Double> tau = perCurrent("tau_Ij");
    List<Double> factor = perCurrent("f_j");
    List<Double> jump = perCurrent("delta_Ij");
    List<AfterSpikeCurrent> currents = new ArrayList<>();
    for (int j = 0; j < tau.size(); j++) {
      currents.add(new AfterSpikeCurrent(tau.get(j), ofCurrent("f_j", factor, j, tau.size()), ofCurrent("delta_Ij", jump, j, tau.size())));
    }
    return currents;
  }

  private List<Double> perCurrent(String key) {
    ParameterKind kind = ParameterCatalog.require(key).kind();
    ConfigValue value = evaluator.provenance().value(key);
    List<Double> numbers = new ArrayList<>();
    try {
      for (ConfigValue element : value instanceof ConfigList list ? list : List.of(value)) {
        numbers.add(evaluator.number(key, kind, element));
      }
    } catch (ValueException e) {
      evaluator.report(key, e);
    }
    String text = numbers.stream().map(ValueText::plain).collect(joining(", ", "[", "]"));
    parameters.add(new Parameter(key, text, kind.unit(), evaluator.provenance().origin(key)));
    return numbers;
  }

  private double ofCurrent(String key, List<Double> values, int current, int currents) {
    if (values.size() == 1) {
      return values.getFirst();
    }
    if (values.size() != currents) {
      evaluator.reject(key, evaluator.text(key), "must be one number, or one for each of the %d currents of tau_Ij".formatted(currents));
      return Double.NaN;
    }
    return values.get(current);
  }
}
