package io.entrain.job.fit;

import io.entrain.comparison.Comparison;
import io.entrain.comparison.NeuronVariances;
import io.entrain.comparison.Outliers;
import io.entrain.comparison.VarianceShare;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.fit.method.FitMethod;
import io.entrain.job.FitVerdict;
import io.entrain.job.FitVerdict.Limit;
import io.entrain.job.OptionNames;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Decides the {@link FitVerdict} of a fit, without side effects. */
final class VerdictRules {
  /** The verdict if the recording has no other responses. */
  static final FitVerdict ONLY_STIMULATIONS = new FitVerdict(
      Limit.NOISE, "Without a stimulation, the responses hardly stand out from the noise, so their score says little. Judge the network by "
          + "the stimulations.");

  /** The verdict if even the baseline misses a block of held-out trials, because the recording drifts. */
  static final FitVerdict DRIFT = new FitVerdict(
      Limit.DRIFT, "What limits the result is drift: the held-out trials are a block in which the neurons fire differently, so more trials "
          + "would not help. Convert with interleaved folds to score the mean of the session, or choose a stable part with `keep_trials`.");

  /** Uncertainty of the explained share above which nothing else is said. */
  private static final double MAX_ERROR = 0.1;

  /** A network that explains this fraction would gain little from more trials. */
  private static final double COMPLETE = 0.9;

  /** Single neurons limit a fit if at most this fraction of the neurons has this fraction of the residual variance. */
  private static final double MAX_NEURON_FRACTION = 0.05;

  private static final double RESIDUAL_FRACTION = 0.5;
  private static final int MIN_NEURONS = 20;
  private static final int MAX_NAMES = 5;

  private VerdictRules() {}

  /**
   * Returns the factor that limits a fit.
   *
   * @param score the score in the held-out trials, or in all if none were held out
   * @param heldOut whether trials were held out
   * @param coupled whether the network has begun with couplings
   * @param alignment says that the neurons follow another event than the trials; empty if they do not
   */
  static FitVerdict of(
      VarianceShare score, Comparison comparison, boolean heldOut, FitMethod method, boolean coupled, Optional<String> alignment) {
    if (alignment.isPresent()) {
      return new FitVerdict(
          Limit.ALIGNMENT, "What limits the result is how the trials are aligned: " + OptionNames.neutral(alignment.get()));
    }
    if (!score.hasSignal()) {
      return new FitVerdict(
          Limit.NOISE,
          "What limits the result is the recording: noise hides the responses. If the neurons should respond, check that the trials are "
              + "aligned to the right event (convert `align`).");
    }
    if (!heldOut) {
      return new FitVerdict(
          Limit.NOTHING_HELD_OUT,
          "Whether it explains other trials as well is not known: fit it in a new directory, with a recording converted with `folds` 5.");
    }
    if (score.hasNegativeBaseline()) {
      return new FitVerdict(
          Limit.NOISE,
          "What limits the result is the recording: it has too little signal to judge the network, because even the baseline scores "
              + "below 0. Record more trials, or convert with fewer conditions.");
    }
    double error = uncertainty(score, comparison);
    boolean fallsShort = comparison.variances().missing().value() > FitVerdict.MAX_DIFFERENCE;
    // The error of a fit that has failed is large, too, but more trials would not help it.
    boolean failed = score.isPoor(Double.isNaN(comparison.spread()) ? 0 : comparison.spread());
    if (!score.baseline().isKnown() || !failed && (!score.explained().isKnown() || error > MAX_ERROR)) {
      String why = score.explained().isKnown() && error > MAX_ERROR && error < 1
          ? String.format(
              Locale.ROOT, "with others held out, it could as well explain %.0f or %.0f %%", 100 * (score.explained().value() - error),
              100 * (score.explained().value() + error))
          : "those that were held out are too few to say more";
      String limit = score.explained().isKnown() && score.baseline().isKnown() && fallsShort
          ? below(score) + " But the score depends on the trials: "
          : "What limits the result is the number of trials: ";
      return new FitVerdict(Limit.TRIALS, limit + why + ". Record more trials, or score all folds with cross-validate.");
    }
    return score.isPoor() || fallsShort
        ? belowBaseline(score, comparison.variances(), method, coupled)
        : atBaseline(score);
  }

  private static String baseline(VarianceShare score) {
    String name = score.explainedByDenoised().isKnown() ? "denoised" : "PSTH";
    return String.format(Locale.ROOT, "the %s baseline explains %.0f %%", name, 100 * score.baseline().value());
  }

  private static String below(VarianceShare score) {
    return "The network is below the baseline: " + baseline(score) + ".";
  }

  private static FitVerdict atBaseline(VarianceShare score) {
    String equal = baseline(score) + ", and the network is about as good.";
    return new FitVerdict(
        Limit.RECORDING,
        score.explained().value() >= COMPLETE
            ? "Little is left to explain: " + equal
            : "What limits the result is mainly the recording: " + equal + " More trials would help most.");
  }

  /** The baseline knows no more of a trial than tiled inputs tell a network. So neither the recording nor a missing event is the cause. */
  private static FitVerdict belowBaseline(VarianceShare score, NeuronVariances variances, FitMethod method, boolean coupled) {
    Share missing = variances.missing();
    double error = score.hasDifference() ? score.denoisedDifference().error() : missing.error();
    String below = below(score) + (score.isPoor() || missing.value() > 2 * error ? "" : " The difference may be chance.");
    Optional<String> advice = method.adviceBelowBaseline();
    if (advice.isPresent()) {
      return new FitVerdict(Limit.INPUTS, below + " " + advice.get());
    }
    if (coupled) {
      return new FitVerdict(
          Limit.COUPLINGS,
          below + " A fit with `no_couplings` in a new directory shows whether the couplings are the cause, but cannot predict "
              + "perturbations.");
    }
    List<Integer> worst = worst(variances);
    if (!worst.isEmpty() && worst.size() <= MAX_NEURON_FRACTION * score.neuronCount() && score.neuronCount() >= MIN_NEURONS) {
      return new FitVerdict(
          Limit.NEURONS, below + " Half of the difference is in " + names(worst) + ". Compare their recorded and simulated responses.");
    }
    return new FitVerdict(Limit.INPUTS, below + " The cause is not known.");
  }

  /** The error over neurons, or the difference between folds if it is larger. */
  private static double uncertainty(VarianceShare score, Comparison comparison) {
    double error = score.explained().error();
    return Double.isNaN(comparison.spread()) ? error : Double.isNaN(error) ? comparison.spread() : Math.max(error, comparison.spread());
  }

  /** The fewest neurons, from 0, with half of what the network misses against the baseline. */
  private static List<Integer> worst(NeuronVariances variances) {
    double[] missing = Vectors.of(variances.byBaseline().length, neuron -> variances.byBaseline()[neuron] - variances.byNetwork()[neuron]);
    return Outliers.largestParts(missing, RESIDUAL_FRACTION);
  }

  private static String names(List<Integer> neurons) {
    String numbers = SafeText.list(neurons, MAX_NAMES, neuron -> String.valueOf(neuron + 1));
    return (neurons.size() == 1 ? "neuron " : neurons.size() + " neurons: ") + numbers;
  }
}
