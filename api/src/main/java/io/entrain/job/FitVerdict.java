package io.entrain.job;

import io.entrain.comparison.Comparison;
import io.entrain.comparison.NeuronVariances;
import io.entrain.comparison.Outliers;
import io.entrain.comparison.VarianceShare;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.files.SafeText;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.metrics.RecordedTrials;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What limits the result of a fit, and what to do about it: a decision without side effects.
 *
 * @param limit what limits the result
 * @param text a sentence or two, in which the names of options stand between backticks
 */
public record FitVerdict(Limit limit, String text) {
  /** What can limit how much a network explains. */
  public enum Limit {
    /** Nothing can be said, because noise hides the responses. */
    NOISE,
    /** No trials were held out, so there is no baseline. */
    NOTHING_HELD_OUT,
    /** Too few trials: the result depends on which of them are held out. */
    TRIALS,
    /** The mean of the fitted trials explains no more than the network. */
    RECORDING,
    /** The trials are not aligned to the event that the neurons follow. */
    ALIGNMENT,
    /** The network keeps the couplings of single trials, which can cost some of the mean responses. */
    COUPLINGS,
    /** Much of what is missing is in a few neurons. */
    NEURONS,
    /** The network does not know enough of what happens in a trial. */
    INPUTS
  }

  /** Uncertainty of the explained share above which nothing else is said. */
  private static final double MAX_ERROR = 0.1;

  /** What the network may miss against the mean of the fitted trials and still be as good. */
  private static final double MAX_SHORTFALL = 0.05;

  /** A network that explains this fraction would gain little from more trials. */
  private static final double COMPLETE = 0.9;

  /** Single neurons limit a fit if at most this fraction of the neurons has this fraction of the residual variance. */
  private static final double MAX_NEURON_FRACTION = 0.05;

  private static final double RESIDUAL_FRACTION = 0.5;
  private static final int MIN_NEURONS = 20;
  private static final int MAX_NAMES = 5;

  /**
   * Returns the factor that limits a fit.
   *
   * @param score the score in the held-out trials, or in all if none were held out
   * @param heldOut whether trials were held out
   * @param trials what is known of the recorded trials
   * @param inputs the feed-forward neurons, which tell the network the time
   * @param coupled whether the network has begun with couplings
   * @param alignment says that the neurons follow another event than the trials; empty if they do not
   */
  static FitVerdict of(
      VarianceShare score, Comparison comparison, boolean heldOut, Optional<RecordedTrials> trials, Inputs inputs, boolean coupled,
      Optional<String> alignment) {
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
    double error = uncertainty(score, comparison);
    // The error of a fit that has failed is large, too, but more trials would not help it.
    boolean failed = score.isPoor(Double.isNaN(comparison.spread()) ? 0 : comparison.spread());
    if (!score.explainedByMean().isKnown() || !failed && (!score.explained().isKnown() || error > MAX_ERROR)) {
      String why = score.explained().isKnown() && error > MAX_ERROR && error < 1
          ? String.format(
              Locale.ROOT, "with others held out, it could as well explain %.0f or %.0f %%", 100 * (score.explained().value() - error),
              100 * (score.explained().value() + error))
          : "those that were held out are too few to say more";
      return new FitVerdict(
          Limit.TRIALS,
          "What limits the result is the number of trials: " + why
              + ". Record more trials, or hold out others, too (`fold` 2 in a new directory).");
    }
    return againstBaseline(score, comparison, trials, inputs, coupled);
  }

  /** The limit of a fit whose held-out score is known well enough. */
  private static FitVerdict againstBaseline(
      VarianceShare score, Comparison comparison, Optional<RecordedTrials> trials, Inputs inputs, boolean coupled) {
    String mean = String.format(Locale.ROOT, "the PSTH baseline explains %.0f %%", 100 * score.explainedByMean().value());
    Share missing = comparison.variances().missing();
    boolean fallsShort = score.isPoor() || missing.value() > Math.max(MAX_SHORTFALL, 2 * missing.error());
    if (inputs == Inputs.CUES && fallsShort) {
      return new FitVerdict(
          Limit.INPUTS,
          "What limits the result is what the network has to remember: " + mean + ". With `inputs` cues, it keeps the time and the "
              + "condition itself. If that is not your question, fit it with `inputs` tiled in a new directory.");
    }
    if (inputs == Inputs.TILED && coupled && fallsShort) {
      return new FitVerdict(
          Limit.COUPLINGS,
          "What limits the result may be the couplings, which the network keeps while it learns: " + mean
              + ". A fit with `no_couplings` in a new directory shows this, but cannot predict perturbations. If it is no better, an "
              + "event of the trials may be missing.");
    }
    List<Integer> worst = missing.value() > MAX_SHORTFALL ? worst(comparison.variances()) : List.of();
    if (!worst.isEmpty() && worst.size() <= MAX_NEURON_FRACTION * score.neuronCount() && score.neuronCount() >= MIN_NEURONS) {
      return new FitVerdict(
          Limit.NEURONS,
          "What limits the result are single neurons: " + mean + ", and half of the difference is in " + names(worst)
              + ". Look at their recorded responses, or leave them out (convert `keep_units`).");
    }
    if (!fallsShort && score.explained().value() >= COMPLETE) {
      return new FitVerdict(Limit.RECORDING, "Little is left to explain: " + mean + ", and the network is about as good.");
    }
    if (!fallsShort) {
      return new FitVerdict(
          Limit.RECORDING,
          "What limits the result is mainly the recording: " + mean + ", and the network is about as good. More trials would help most.");
    }
    return new FitVerdict(Limit.INPUTS, "What limits the result is what the network is told: " + mean + ". " + advice(trials, inputs));
  }

  /** The error over neurons, or the difference between folds if it is larger. */
  private static double uncertainty(VarianceShare score, Comparison comparison) {
    double error = score.explained().error();
    return Double.isNaN(comparison.spread()) ? error : Double.isNaN(error) ? comparison.spread() : Math.max(error, comparison.spread());
  }

  /** The fewest neurons, from 0, with half of what the network misses against the mean of the fitted trials. */
  private static List<Integer> worst(NeuronVariances variances) {
    double[] missing = new double[variances.byMean().length];
    Arrays.setAll(missing, neuron -> variances.byMean()[neuron] - variances.byNetwork()[neuron]);
    return Outliers.largestParts(missing, RESIDUAL_FRACTION);
  }

  private static String names(List<Integer> neurons) {
    String numbers = SafeText.list(neurons, MAX_NAMES, neuron -> String.valueOf(neuron + 1));
    return (neurons.size() == 1 ? "neuron " : neurons.size() + " neurons: ") + numbers;
  }

  private static String advice(Optional<RecordedTrials> trials, Inputs inputs) {
    if (inputs == Inputs.NONE) {
      return "It knows neither the time nor the condition: fit it with `inputs` tiled in a new directory.";
    }
    String events = trials.map(known -> String.join(", ", known.events().keySet())).orElse("");
    return (events.isEmpty() ? "It knows no event of the trials. " : "It knows these events: " + events + ". ")
        + "Add others to the table of trials, each as a column of times, and convert again.";
  }
}
