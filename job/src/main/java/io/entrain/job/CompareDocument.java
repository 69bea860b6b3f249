package io.entrain.job;

import io.entrain.attributes.CalciumImaging;
import io.entrain.comparison.Comparison;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.MeanRateScore;
import io.entrain.comparison.SpikeStatistics;
import io.entrain.comparison.StimulationEffect;
import io.entrain.comparison.StimulationScore;
import io.entrain.comparison.VarianceShare;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.files.SafeText;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.result.figure.ComparisonFigures;
import io.entrain.training.metrics.InputBalance;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The result of {@code compare}. That of a fit has the same answer, findings and details, and further ones. */
public final class CompareDocument {

  private static final double CHANCE_ERRORS = 2;
  private static final double MAX_FANO_DEVIATION = 0.15;
  /** Scores above this share are more than 100 % also when they are rounded. */
  private static final double MAX_USUAL_SCORE = 1.005;

  private CompareDocument() {}

  static Document of(CompareJob.Result result) {
    Document document = Document.of(answer(result), result.period().orElse(""));
    addScore(result, document);
    addVariability(result.results(), document);
    result.results().stimulationScores().forEach(score -> addStimulation(score, document));
    Warning.notes(result.warnings()).forEach(document::note);
    addDetails(result, document);
    document.attachments().addAll(ComparisonFigures.of(result.results()));
    return document;
  }

  /** The comparison with the mean rates that a network has learned. */
  static Document of(CompareRatesJob.Result result) {
    Document document = Document.of(
        "Trained neurons have learned the recorded mean rates, so their scores are no cross-validation.", Words.network(result.loop()),
        "CONDITION", "NEURONS", "RATE (HZ)", "RECORDED", "EXPLAINED", "AROUND THE MEAN", "CORRELATION");
    for (MeanRateScore score : result.scores()) {
      document.findings().add(
          String.valueOf(score.task() + 1), SafeText.printable(score.role()) + " (" + score.neurons() + ")", two(score.networkHz()),
          two(score.recordedHz()), two(score.explained()), two(score.explainedAroundMean()), two(score.correlation()));
    }
    document.note(
        "EXPLAINED is the fraction of the variance over time of the recorded mean rates; AROUND THE MEAN is the same without each "
            + "neuron's mean rate.");
    Warning.notes(result.warnings()).forEach(document::note);
    return document;
  }

  public static String answer(CompareJob.Result compared) {
    VarianceShare score = compared.results().score();
    if (compared.results().respondsOnlyToStimulations()) {
      return "Judge the network by the stimulations: without them, these trials show too little signal.";
    } else if (compared.heldOutFold() == 0) {
      return "The network has no held-out score: no trials are known to be held out.";
    } else if (!score.hasSignal() || !score.baseline().isKnown() || score.hasNegativeBaseline()) {
      return "The network cannot be judged: " + whyNotJudged(compared.results().isLimitedByDrift());
    } else if (score.hasDifference()) {
      return "The network " + relation(score.denoisedDifference().value(), score.denoisedDifference().error());
    }
    return "The network has a held-out R\u00b2 of %s, and the PSTH of %s."
        .formatted(Words.wholePercent(score.explained().value()), Words.wholePercent(score.baseline().value()));
  }

  public static String whyNotJudged(boolean drifts) {
    return drifts
        ? "the recording drifts, so that even the baseline misses the held-out trials."
        : "the held-out trials have too little signal.";
  }

  /** How a network compares with its baseline, as the end of a sentence. */
  public static String relation(double difference, double error) {
    boolean clear = Math.abs(difference) > CHANCE_ERRORS * error;
    String words;
    if (Math.abs(difference) > FitVerdict.MAX_DIFFERENCE && clear) {
      words = difference < 0 ? "is below" : "is above";
    } else if (difference < -FitVerdict.MAX_DIFFERENCE) {
      words = "may be below";
    } else {
      words = error <= FitVerdict.MAX_DIFFERENCE ? "is about as good as" : "cannot be told from";
    }
    return Words.format("%s its baseline: %+.1f \u00b1 %.1f points of R\u00b2.", words, 100 * difference, 100 * error);
  }

  /** The PSTH is the baseline only if the denoised one is not known. */
  public static String baseline(double denoised, double psth) {
    return Double.isNaN(denoised) ? "PSTH baseline " + Words.wholePercent(psth) : "denoised baseline " + Words.wholePercent(denoised);
  }

  public static void addScore(CompareJob.Result compared, Document document) {
    VarianceShare score = compared.results().score();
    if (!score.hasReportedScore()) {
      return;
    }
    String value = Words.wholePercent(score.explained().value(), score.explained().isKnown() ? score.explained().error() : Double.NaN);
    if (compared.heldOutFold() == 0) {
      document.finding("R\u00b2", value, Tone.DOUBT, "in trials that the network may have learned");
      return;
    }
    String trials = "; %d trials of fold %d".formatted(score.trialCount(), compared.heldOutFold());
    document.finding(
        "Held-out R\u00b2", value, Tone.BOLD, baseline(score.explainedByDenoised().value(), score.explainedByMean().value()) + trials);
    if (Math.max(score.explained().value(), score.baseline().value()) > MAX_USUAL_SCORE) {
      document.note("A score can exceed 100 %, because the noise that is subtracted is an estimate.");
    }
  }

  public static void addVariability(ComparisonResults results, Document document) {
    results.variability().ifPresent(variability -> {
      double network = variability.network().fanoFactor();
      double recorded = variability.heldOut().fanoFactor();
      boolean matches = Math.abs(network / recorded - 1) <= MAX_FANO_DEVIATION;
      if (Double.isFinite(network / recorded)) {
        document.finding(
            "Fano factor", matches ? "matches" : network < recorded ? "too low" : "too high", matches ? Tone.GOOD : Tone.DOUBT,
            two(network) + "; recorded " + two(recorded));
      }
    });
  }

  public static void addStimulation(StimulationScore score, Document document) {
    String name = SafeText.printableWords(score.stimulation());
    boolean wrongSign = score.sizeError() < -1;
    String status = score.learned() ? "learned" : score.extrapolated() ? "extrapolated" : "predicted";
    document.finding(
        name, wrongSign ? "wrong sign" : status, wrongSign ? Tone.BAD : Tone.PLAIN,
        "%s Hz, recorded %s; R\u00b2 %s, factor %s".formatted(
            Words.number("%+.1f", score.networkHz()), Words.number("%+.1f", score.recordedHz()), two(score.explained()),
            two(score.commonFactorExplained())));
    if (score.paradoxical()) {
      document.note("The recorded response to " + name + " is paradoxical; the network does not explain that of the stimulated neurons.");
    }
  }

  public static void addDetails(CompareJob.Result compared, Document document) {
    ComparisonResults results = compared.results();
    addScores(compared, document);
    addSessions(results.sessions(), document);
    addMedians(results, document);
    results.variability().ifPresent(variability -> {
      Table table = document.detail("", "VARIABILITY", "FANO FACTOR", "NOISE CORRELATIONS: R WITH HELD OUT", "SHARED VARIANCE");
      variability.forEach(
          (trials, own) -> table.add(
              "in " + trials.replace(' ', '-') + " trials", two(own.fanoFactor()), two(own.noiseCorrelationMatch()),
              Words.percent(own.sharedVariance())));
      table.say(
          "These are counts in windows of %d ms, of the %d neurons above 1 Hz."
              .formatted(Math.round(variability.windowMs()), variability.neurons()));
      table.say("Judge single trials by this table. The median correlation of counts is near 0 even if neurons share much variance.");
    });
    Table stimulations = document.detail("", "STIMULATION", "TRIALS", "CHANGE (HZ)", "RECORDED", "CORRELATION", "CEILING", "SHUFFLED");
    for (StimulationEffect effect : results.stimulations()) {
      stimulations.add(
          SafeText.printable(effect.name()) + (effect.learned() ? "" : " (not learned)"), String.valueOf(effect.trials()),
          two(effect.networkHz()), two(effect.recordedHz()), two(effect.correlation()), two(effect.ceiling()), two(effect.chance()));
    }
    results.stimulationScores().forEach(score -> stimulations.say(score.text()));
    compared.singleTrials().ifPresent(
        score -> document.detail("").say(
            Words.format(
                "correlation of fluctuations in held-out trials with those that the weights predict: %.3f (shuffle control %.3f); "
                    + "couplings estimated from the recording reach %.3f, shared factors alone %.3f, and jittered spikes %.3f",
                score.network(), score.chance(), score.couplings(), score.factors(), score.jitter())));
  }

  private static void addScores(CompareJob.Result compared, Document document) {
    List<VarianceShare> shares = compared.results().shares();
    VarianceShare score = compared.results().score();
    Table table = document.detail(
        "Noise-corrected R\u00b2 \u00b1 s.e. over neurons and conditions",
        "RECORDED TRIALS", "NEURONS", "EXPLAINABLE VARIANCE", "NETWORK", compared.results().baseline().toUpperCase(Locale.ROOT));
    for (VarianceShare share : shares) {
      table.add(
          share.trials() + " (" + share.trialCount() + ")", share.neurons() + " (" + share.neuronCount() + ")",
          percent(share.explainable()),
          percent(share.explained()), percent(share.explainedByMean()));
    }
    compared.denoising().ifPresent(method -> table.say("Denoised baseline: " + percent(score.explainedByDenoised()) + ", from " + method));
    if (score.hasDifference()) {
      Share difference = score.denoisedDifference();
      table.say(
          Words.format(
              "Network minus denoised baseline: %+.1f \u00b1 %.1f points (paired s.e. over trials).", 100 * difference.value(),
              100 * difference.error()));
    }
    if (shares.getFirst().trials().equals("fitted") && shares.getFirst().explained().value() > MAX_USUAL_SCORE) {
      table.say("More than 100 % in fitted trials: the network has also learned some of their noise. Judge it by held-out trials.");
    }
    if (shares.stream().allMatch(share -> Double.isNaN(share.explained().value()))) {
      table.say(
          "the explained variance is not known: it needs two trials of the network, and two of a recorded condition that it has not "
              + "learned, with more than noise");
    }
  }

  private static void addSessions(List<VarianceShare> sessions, Document document) {
    Table table = document.detail("", "SESSION", "NEURONS", "TRIALS", "NETWORK", "BASELINE");
    for (VarianceShare share : sessions) {
      table.add(
          SafeText.printable(share.neurons()), String.valueOf(share.neuronCount()), String.valueOf(share.trialCount()),
          percent(share.explained()), percent(share.baseline()));
    }
    Quantiles scores =
        Quantiles.of(sessions.stream().filter(VarianceShare::hasScore).mapToDouble(each -> each.explained().value()).toArray());
    if (scores.count() > 1) {
      table.say(
          Words.format(
              "The %d sessions with enough signal score from %.0f to %.0f %%, with a median of %.0f %%: see comparison-sessions.csv",
              scores.count(), 100 * scores.at(0), 100 * scores.at(1), 100 * scores.median()));
    }
  }

  private static void addMedians(ComparisonResults results, Document document) {
    Comparison comparison = results.comparison();
    Table table = document.detail("", "MEDIAN", "NETWORK", "RECORDING", "KS STATISTIC");
    BiConsumer<String, Function<SpikeStatistics, double[]>> row = (name, measure) -> {
      double[] model = measure.apply(comparison.model());
      double[] recorded = measure.apply(comparison.recorded());
      table.add(name, median(model), median(recorded), Words.number("%.3f", Comparison.distance(model, recorded)));
    };
    row.accept(CalciumImaging.rateLabel(results.neurons()), SpikeStatistics::ratesHz);
    row.accept("CV of intervals", SpikeStatistics::intervalCv);
    row.accept("Fano factor", SpikeStatistics::fano);
    row.accept("correlation of counts", SpikeStatistics::countCorrelations);
    table.say("The Fano factor and the correlation above are those of counts in whole trials.");
    table.say("The Kolmogorov-Smirnov (KS) statistic is 0 for equal distributions, and 1 if they do not overlap.");
    String scored = " (" + results.scoredTrials() + " trials)";
    String ceiling =
        Quantiles.of(comparison.ceiling()).count() == 0 ? "" : "; at most " + median(comparison.ceiling()) + " can be expected";
    table.say("correlation of responses: median " + median(comparison.correlation()) + ceiling + scored);
    double bits = Quantiles.of(comparison.bitsPerSpike()).median();
    if (!Double.isNaN(bits)) {
      table.say(Words.format("bits per spike: median %.3f", bits) + scored);
    }
    if (bits < 0) {
      table.say(
          "Below 0: most neurons are predicted worse than by their mean rate. In the explained variance, strong responses count most.");
    }
    InputBalance balance = results.balance();
    if (Quantiles.of(balance.excitation()).count() > 0) {
      table.say(
          "mean synaptic current in the network: excitation %s, inhibition %s (medians)"
              .formatted(median(balance.excitation()), median(balance.inhibition())));
    }
  }

  private static String median(double[] values) {
    return Words.number("%.3f", Quantiles.of(values).median());
  }

  private static String two(double value) {
    return Words.number("%.2f", value);
  }

  private static String percent(Share share) {
    return share.isKnown() ? Words.percent(share.value(), share.error()) : "-";
  }
}
