package io.entrain.cli;

import io.entrain.comparison.Comparison;
import io.entrain.comparison.NeuronVariances;
import io.entrain.comparison.VarianceShare;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.conversion.RecordedNetwork.Inputs;
import io.entrain.files.SafeText;
import io.entrain.linalg.Quantiles;
import io.entrain.metrics.RecordedTrials;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What limits the result of a fit, and what to do about it: a decision without side effects.
 *
 * @param limit what limits the result
 * @param text a sentence or two for the user
 */
record FitVerdict(Limit limit, String text) {
  /** What can limit how much a network explains. */
  enum Limit {
    /** Nothing can be said, because noise hides the responses. */
    NOISE,
    /** No trials were held out, so there is no yardstick. */
    NOTHING_HELD_OUT,
    /** Too few trials: the result depends on which of them are held out. */
    TRIALS,
    /** The mean of the fitted trials explains no more than the network. */
    RECORDING,
    /** The trials are not aligned to the event that the neurons follow. */
    ALIGNMENT,
    /** Much of what is missing is in a few neurons. */
    NEURONS,
    /** The network does not know enough of what happens in a trial. */
    INPUTS
  }

  /** Uncertainty of the explained share above which nothing else is said. */
  private static final double MOST_ERROR = 0.1;

  /** What the network may miss against the mean of the fitted trials and still be as good. */
  private static final double SMALL = 0.05;

  /** Fewer than this share of the neurons are single neurons, if they have this part of what is missing. */
  private static final double FEW_NEURONS = 0.05;

  private static final double MOST_OF_IT = 0.5;
  private static final int LEAST_NEURONS = 20;
  private static final int MOST_NAMES = 5;

  /** A network varies much less from trial to trial than the recording if its Fano factor is below this part of the recorded one. */
  private static final double MUCH_LESS = 0.75;

  /**
   * Decides.
   *
   * @param judged the held-out trials, or all if none were held out
   * @param heldOut whether trials were held out
   * @param trials what is known of the recorded trials
   * @param inputs the feed-forward neurons, which tell the network the time
   * @param alignment says that the neurons follow another event than the trials; empty if they do not
   */
  static FitVerdict of(
      VarianceShare judged, Comparison comparison, boolean heldOut, Optional<RecordedTrials> trials, Inputs inputs,
      Optional<String> alignment) {
    if (alignment.isPresent()) {
      return new FitVerdict(Limit.ALIGNMENT, "What limits the result is how the trials are aligned: " + alignment.get());
    }
    if (!judged.hasSignal()) {
      return new FitVerdict(
          Limit.NOISE,
          "What limits the result is the recording: noise hides the responses. If the neurons should respond, check that the trials are "
              + "aligned to the right event (convert --align).");
    }
    if (!heldOut) {
      return new FitVerdict(
          Limit.NOTHING_HELD_OUT,
          "Whether it explains other trials as well is not known: convert the recording with --folds 5, and fit it in a new directory.");
    }
    double error = uncertainty(judged, comparison);
    if (!judged.explained().isKnown() || !judged.explainedByMean().isKnown() || error > MOST_ERROR) {
      String why = judged.explained().isKnown() && error > MOST_ERROR && error < 1
          ? String.format(
              Locale.ROOT, "with others held out, it could as well explain %.0f or %.0f %%", 100 * (judged.explained().value() - error),
              100 * (judged.explained().value() + error))
          : "those that were held out are too few to say more";
      return new FitVerdict(
          Limit.TRIALS,
          "What limits the result is the number of trials: " + why
              + ". Record more trials, or hold out others, too (--fold 2 in a new directory).");
    }
    String mean = String.format(Locale.ROOT, "the mean of the fitted trials explains %.0f %%", 100 * judged.explainedByMean().value());
    Share missing = comparison.variances().missing();
    if (inputs == Inputs.CUES && missing.value() > Math.max(SMALL, 2 * missing.error())) {
      return new FitVerdict(
          Limit.INPUTS,
          "What limits the result is what the network has to remember: " + mean + ". With --inputs cues, it keeps the time and the "
              + "condition itself. If that is not your question, fit it with --inputs tiled in a new directory.");
    }
    List<Integer> worst = missing.value() > SMALL ? worst(comparison.variances()) : List.of();
    if (!worst.isEmpty() && worst.size() <= FEW_NEURONS * judged.neuronCount() && judged.neuronCount() >= LEAST_NEURONS) {
      return new FitVerdict(
          Limit.NEURONS,
          "What limits the result are single neurons: " + mean + ", and half of the difference is in " + names(worst)
              + ". Look at their recorded responses, or leave them out (convert --keep-units).");
    }
    if (!(missing.value() > Math.max(SMALL, 2 * missing.error()))) {
      return new FitVerdict(
          Limit.RECORDING,
          "What limits the result is mainly the recording: " + mean + ", and the network is about as good. More trials would help most.");
    }
    return new FitVerdict(Limit.INPUTS, "What limits the result is what the network is told: " + mean + ". " + advice(trials, inputs));
  }

  /** The error over neurons, or the difference between folds if it is larger. */
  private static double uncertainty(VarianceShare judged, Comparison comparison) {
    double error = judged.explained().error();
    return Double.isNaN(comparison.spread()) ? error : Double.isNaN(error) ? comparison.spread() : Math.max(error, comparison.spread());
  }

  /** The fewest neurons, from 0, with half of what the network misses against the mean of the fitted trials. */
  private static List<Integer> worst(NeuronVariances variances) {
    double[] missing = new double[variances.byMean().length];
    Arrays.setAll(missing, neuron -> variances.byMean()[neuron] - variances.byNetwork()[neuron]);
    List<Integer> order =
        IntStream.range(0, missing.length).boxed().sorted(Comparator.comparingDouble(neuron -> -missing[neuron])).toList();
    double left = MOST_OF_IT * Arrays.stream(missing).sum();
    int count = 0;
    while (count < order.size() && left > 0) {
      left -= missing[order.get(count++)];
    }
    return order.subList(0, count);
  }

  private static String names(List<Integer> neurons) {
    String numbers = SafeText.list(neurons, MOST_NAMES, neuron -> String.valueOf(neuron + 1));
    return (neurons.size() == 1 ? "neuron " : neurons.size() + " neurons: ") + numbers;
  }

  private static String advice(Optional<RecordedTrials> trials, Inputs inputs) {
    if (inputs == Inputs.NONE) {
      return "It knows neither the time nor the condition: fit it with --inputs tiled in a new directory.";
    }
    String events = trials.map(known -> String.join(", ", known.events().keySet())).orElse("");
    return (events.isEmpty() ? "It knows no event of the trials. " : "It knows these events: " + events + ". ")
        + "Add others to the table of trials, each as a column of times, and convert again.";
  }

  /** Says that trials of the network vary much less than recorded ones; empty if they do not. */
  static Optional<String> variability(Comparison comparison) {
    double network = Quantiles.of(comparison.model().fano()).median();
    double recorded = Quantiles.of(comparison.recorded().fano()).median();
    return network < MUCH_LESS * recorded
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "Trials of the network vary less than recorded ones: the Fano factor of their spike counts is %.2f instead of %.2f. It "
                    + "has no slow changes of state, such as attention; judge it by mean rates, not by their spread.",
                network, recorded))
        : Optional.empty();
  }
}
