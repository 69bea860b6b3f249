package io.entrain.config.loading;

import io.entrain.config.BoundsConfig;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NeuronValues;
import io.entrain.config.NumericsConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.WeightSign;
import io.entrain.config.catalog.Limit;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.catalog.ParameterKind;
import io.entrain.config.catalog.ParameterSpec;
import io.entrain.config.catalog.ValueCorrection;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import java.util.List;
import java.util.Set;

/**
 * Checks the limits of single parameters, and what precisions ask of them. Rules between parameters are in {@link TimeRules}, {@link
 * NetworkRules} and {@link PerNeuronRules}.
 */
final class ExperimentRules {
  private static final List<String> TIME_CONSTANTS = List.of("tau_bale", "tau_bali", "tau_meme", "tau_memi");
  private static final List<String> RLS_PARAMETERS =
      List.of("penlambda", "penlamFF", "penmu", "guidance", "guided_loops", "noise_in_error");
  private static final Set<ParameterKind> CHOICES = Set.of(ParameterKind.CHOICE, ParameterKind.CHOICE_OR_PLUGIN, ParameterKind.BOOLEAN);

  private static final double LARGEST_FLOAT16 = 65504;
  /** More than the inputs that a neuron can have, and few enough that no index of a part overflows. */
  private static final int MAX_SWEEP_PARTS = 100_000;

  private final Evaluator evaluator;
  private final Requirements requirements;

  ExperimentRules(Evaluator evaluator) {
    this.evaluator = evaluator;
    requirements = new Requirements(evaluator);
  }

  /** Records each broken rule. */
  void check(ExperimentConfig experiment) {
    wholeNumbers();
    ranges();
    magnitudes();
    choices();
    new PerNeuronRules(requirements).check(experiment);
    covariance(experiment.numerics().covariance(), experiment.dynamics().learning().bounds());
    rows(experiment.numerics());
    if (experiment.dynamics().learning().rule().hasCopiedWeights()) {
      RLS_PARAMETERS.forEach(key -> require(requirements.isDefault(key), key, "has no effect with learning = teacher; leave it out"));
    }
    new TimeRules(requirements).check(experiment.time(), experiment.dynamics().cell().refracMs());
    new NetworkRules(requirements).check(experiment);
  }

  private void wholeNumbers() {
    for (ParameterSpec spec : ParameterCatalog.all()) {
      if (spec.kind() == ParameterKind.INTEGER) {
        double value = value(spec.key());
        require(value == Math.rint(value) && Math.abs(value) <= Integer.MAX_VALUE, spec.key(), "must be a whole number below 2^31");
      }
    }
  }

  private void ranges() {
    for (String key : List.of("Ncells", "Ne", "LX")) {
      require(!(value(key) > PopulationConfig.MAX_NEURONS), key, "must be at most " + PopulationConfig.MAX_NEURONS);
    }
    for (ParameterSpec spec : ParameterCatalog.all()) {
      if (spec.limit() != Limit.NONE) {
        require(spec.limit().permits(value(spec.key())), spec.key(), spec.limit().rule());
      }
    }
    require(!(value("sweep_parts") > MAX_SWEEP_PARTS), "sweep_parts", "must be at most " + MAX_SWEEP_PARTS);
    for (String key : TIME_CONSTANTS) {
      require(!(value(key) < value("dt")), key, "must be at least dt = " + ValueText.plain(value("dt")) + " ms");
    }
    for (String key : List.of("threshe", "threshi")) {
      require(!(value(key) <= value("vre")), key, "must be above vre = " + ValueText.plain(value("vre")));
    }
  }

  /**
   * Limits that keep results finite. Infinite weights are accepted here; {@link ArgumentRequirements#requireFinite} rejects them where they
   * are used.
   */
  private void magnitudes() {
    for (ParameterSpec spec : ParameterCatalog.all()) {
      if (spec.kind() == ParameterKind.NUMBER || spec.kind() == ParameterKind.CHARGE || TIME_CONSTANTS.contains(spec.key())) {
        double size = Math.abs(value(spec.key()));
        require(!(size > NeuronValues.LARGEST) || Double.isInfinite(size), spec.key(), Requirements.NOT_TOO_LARGE);
      }
    }
  }

  private void choices() {
    for (ParameterSpec spec : ParameterCatalog.all()) {
      try {
        if (CHOICES.contains(spec.kind()) && !(spec.key().equals(CellBlock.KEY) && EquationReader.isChosen(evaluator))) {
          ValueCorrection.check(spec, evaluator.text(spec.key()));
        }
      } catch (ValueException e) {
        evaluator.report(spec.key(), e);
      }
    }
  }

  /** Traces in another precision than P would not decay by exactly one factor, and 16-bit formats are meant to save memory. */
  private void rows(NumericsConfig numerics) {
    String precision = evaluator.text("FloatPrecision");
    require(
        !numerics.byRows() || !evaluator.valid("FloatPrecision", "PPrecision") || evaluator.text("PPrecision").equals(precision),
        "PCompute",
        "needs P in the precision of the state: set PPrecision = " + precision + ", or PCompute = fast");
  }

  /** Rules for the covariances P, which begin with at most 1/penlambda or 1/penlamFF and never grow. */
  private void covariance(CovarianceConfig covariance, BoundsConfig bounds) {
    switch (covariance) {
      case CovarianceConfig.FromHistory(int updates) -> {
        require(updates >= 1, "PHistory", "must be at least learn_every = " + ValueText.plain(value("learn_every")) + " ms");
        String cause = bounds.sign() == WeightSign.DALE ? ParameterCatalog.SIGN + " is dale" : "weight_bound is set";
        require(
            !bounds.exist(), "PCompute", "must be fast or rows if " + cause + ": weights are kept within their bounds with the stored P");
      }
      case CovarianceConfig.Stored(CovarianceFormat format, double scale) -> {
        double largest = switch (format) {
          case INT16 -> Short.MAX_VALUE;
          case INT32 -> Integer.MAX_VALUE;
          case FLOAT64, FLOAT32, FLOAT16 -> 0;
        };
        double penalty = Math.min(value("penlambda"), value("penlamFF"));
        double limit = Math.floor(largest * penalty);
        if (format == CovarianceFormat.FLOAT16 && penalty * LARGEST_FLOAT16 < 1) {
          require(false, "PPrecision", "cannot hold P, which begins with 1/penlambda or 1/penlamFF: one of them exceeds 65504");
        }
        if (largest == 0) {
          require(scale == 1, "PScale", "must be 1 unless PPrecision is int16 or int32");
        } else {
          require(
              scale >= 1 && scale <= limit, "PScale", "must be 1 to " + ValueText.plain(limit) + ", so that P does not exceed the format");
        }
      }
    }
  }

  private double value(String key) {
    return requirements.value(key);
  }

  private void require(boolean holds, String key, String rule) {
    requirements.require(holds, key, rule);
  }
}
