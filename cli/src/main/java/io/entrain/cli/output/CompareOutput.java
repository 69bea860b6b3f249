package io.entrain.cli.output;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.CalciumImaging;
import io.entrain.comparison.Comparison;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.MeanRateScore;
import io.entrain.comparison.SpikeStatistics;
import io.entrain.comparison.StimulationEffect;
import io.entrain.comparison.StimulationScore;
import io.entrain.comparison.Variability;
import io.entrain.comparison.VarianceShare;
import io.entrain.figure.ComparisonFigures;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.job.CompareJob;
import io.entrain.job.CompareRatesJob;
import io.entrain.linalg.Quantiles;
import io.entrain.metrics.InputBalance;
import io.entrain.plot.FigureFiles;
import io.entrain.plot.Format;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Prints and draws the comparison of a network with a recording. */
public final class CompareOutput {
  /** The fields of a stimulation that its score lacks, as JSON. */
  private record StimulationFields(int trials, double correlation, double ceiling, double chance) {}

  private CompareOutput() {}

  static void printAll(CompareJob.Result result, Format format, JobConsole console) {
    print(result, console);
    printDifference(result.results().score(), console.screen);
    printScores(result.results().stimulationScores(), console.screen);
    printJson(result, console.screen);
    draw(result, format, console);
  }

  public static void print(CompareJob.Result result, JobConsole console) {
    Screen screen = console.screen;
    result.period().ifPresent(screen::line);
    printTables(screen, result.results(), result.heldOutFold() > 0 ? "HELD-OUT TRIALS" : "RECORDED TRIALS");
    result.denoising().ifPresent(
        method -> screen.detail("Denoised baseline: " + percent(result.results().score().explainedByDenoised()) + ", from " + method));
    printSessions(result.results().sessions(), screen);
    result.results().variability().ifPresent(variability -> printVariability(variability, screen));
    printStimulations(result.results().stimulations(), screen);
    result.singleTrials().ifPresent(
        score -> screen.detail(
            String.format(
                Locale.ROOT,
                "correlation of fluctuations in held-out trials with those that the weights predict: %.3f (shuffle control %.3f); "
                    + "couplings estimated from the recording reach %.3f, and shared factors alone %.3f",
                score.network(), score.chance(), score.couplings(), score.factors())));
    console.endStep();
  }

  public static void print(CompareRatesJob.Result result, Screen screen) {
    TextTable table = new TextTable("TASK", "NEURONS", "RATE (HZ)", "RECORDED", "EXPLAINED", "AROUND THE MEAN", "CORRELATION");
    for (MeanRateScore score : result.scores()) {
      screen.result(Json.of(score).put("task", score.task() + 1).put("checkpoint_loop", result.loop()));
      table.add(
          String.valueOf(score.task() + 1), SafeText.printable(score.role()) + " (" + score.neurons() + ")",
          twoDecimals(score.networkHz()), twoDecimals(score.recordedHz()), twoDecimals(score.explained()),
          twoDecimals(score.explainedAroundMean()), twoDecimals(score.correlation()));
    }
    table.lines().forEach(screen::line);
    screen.text(
        "EXPLAINED is the fraction of the variance over time of the recorded mean rates; AROUND THE MEAN is the same without each "
            + "neuron's mean rate. Trained neurons have learned these rates, so their scores are no cross-validation.");
    screen.detail("wrote " + result.file());
  }

  /** An object for each group of trials and neurons, and one for each stimulation. */
  public static void printJson(CompareJob.Result result, Screen screen) {
    for (VarianceShare share : result.results().shares()) {
      screen.result(
          JobConsole.json(share, result.warnings()).put("checkpoint_loop", result.loop()).put("folder", result.folder().toString())
              .<ObjectNode>set("variability", result.results().variability().map(Json::of).orElse(null)));
    }
    for (StimulationEffect effect : result.results().stimulations()) {
      StimulationFields fields = new StimulationFields(effect.trials(), effect.correlation(), effect.ceiling(), effect.chance());
      screen.result(Json.of(effect.score()).<ObjectNode>setAll(Json.of(fields)));
    }
  }

  public static void draw(CompareJob.Result result, Format format, JobConsole console) {
    List<Path> figures = console.during("drawing figures", () -> FigureFiles.write(ComparisonFigures.of(result.results()), result.folder(), format));
    Stream.concat(figures.stream(), result.files().stream()).forEach(file -> console.screen.detail("wrote " + file));
  }

  /** Prints the figure that depends least on which trials are held out, if it is known. */
  public static void printDifference(VarianceShare score, Screen screen) {
    if (score.hasDifference()) {
      VarianceShare.Share difference = score.denoisedDifference();
      screen.text("Network minus denoised baseline: " + points(difference.value(), difference.error()) + " (paired s.e. over trials).");
    }
  }

  /** A difference between two shares and its error, in percentage points. */
  static String points(double difference, double error) {
    return String.format(Locale.ROOT, "%+.1f \u00b1 %.1f points", 100 * difference, 100 * error);
  }

  /** Prints the size of each effect beside its baseline. */
  public static void printScores(List<StimulationScore> stimulations, Screen screen) {
    if (!stimulations.isEmpty()) {
      screen.line("");
      stimulations.forEach(score -> screen.text(score.text()));
    }
  }

  private static void printVariability(Variability variability, Screen screen) {
    TextTable table = new TextTable("VARIABILITY", "FANO FACTOR", "NOISE CORRELATIONS: R WITH HELD OUT", "SHARED VARIANCE");
    variability.forEach(
        (trials, own) -> table.add(
            "in " + trials.replace(' ', '-') + " trials", twoDecimals(own.fanoFactor()),
            twoDecimals(own.noiseCorrelationMatch()), RunText.number("%.1f %%", 100 * own.sharedVariance())));
    table.lines().forEach(screen::detail);
    screen.detail(
        "These are counts in windows of " + Math.round(variability.windowMs()) + " ms, of the " + variability.neurons()
            + " neurons above 1 Hz.");
    screen.detail("Judge single trials by this table. The median correlation of counts is near 0 even if neurons share much variance.");
  }

  private static void printSessions(List<VarianceShare> sessions, Screen screen) {
    TextTable table = new TextTable("SESSION", "NEURONS", "TRIALS", "NETWORK", "BASELINE");
    for (VarianceShare share : sessions) {
      table.add(
          SafeText.printable(share.neurons()), String.valueOf(share.neuronCount()), String.valueOf(share.trialCount()),
          percent(share.explained()), percent(share.baseline()));
    }
    table.linesUnlessEmpty().forEach(screen::detail);
  }

  private static void printStimulations(List<StimulationEffect> effects, Screen screen) {
    TextTable table = new TextTable("STIMULATION", "TRIALS", "CHANGE (HZ)", "RECORDED", "CORRELATION", "CEILING", "SHUFFLED");
    for (StimulationEffect effect : effects) {
      table.add(
          SafeText.printable(effect.name()) + (effect.learned() ? "" : " (not learned)"), String.valueOf(effect.trials()),
          twoDecimals(effect.networkHz()), twoDecimals(effect.recordedHz()),
          twoDecimals(effect.correlation()), twoDecimals(effect.ceiling()), twoDecimals(effect.chance()));
    }
    table.linesUnlessEmpty().forEach(screen::line);
  }

  /** {@code trials}: heading of the trials in which network and baseline are compared. */
  private static void printTables(Screen screen, ComparisonResults results, String trials) {
    Comparison comparison = results.comparison();
    InputBalance balance = results.balance();
    List<VarianceShare> shares = results.shares();
    TextTable table = new TextTable("MEDIAN", "NETWORK", "RECORDING", "KS STATISTIC");
    add(table, CalciumImaging.rateLabel(results.neurons()), comparison, SpikeStatistics::ratesHz);
    add(table, "CV of intervals", comparison, SpikeStatistics::intervalCv);
    add(table, "Fano factor", comparison, SpikeStatistics::fano);
    add(table, "correlation of counts", comparison, SpikeStatistics::countCorrelations);
    table.lines().forEach(screen::detail);
    screen.detail("The Fano factor and the correlation above are those of counts in whole trials.");
    String scored = " (" + results.scoredTrials() + " trials)";
    double ceiling = median(comparison.ceiling());
    screen.detail(
        String.format(Locale.ROOT, "correlation of responses: median %.3f", median(comparison.correlation()))
            + (Double.isNaN(ceiling) ? "" : String.format(Locale.ROOT, "; at most %.3f can be expected", ceiling)) + scored);
    double bits = median(comparison.bitsPerSpike());
    if (!Double.isNaN(bits)) {
      screen.detail(String.format(Locale.ROOT, "bits per spike: median %.3f", bits) + scored);
      if (bits < 0) {
        screen.detail(
            "Below 0: most neurons are predicted worse than by their mean rate. In the explained variance, strong responses count most.");
      }
    }
    if (Quantiles.of(balance.excitation()).count() > 0) {
      screen.detail(
          String.format(
              Locale.ROOT, "mean synaptic current in the network: excitation %.3f, inhibition %.3f (medians)",
              median(balance.excitation()),
              median(balance.inhibition())));
    }
    TextTable variance = new TextTable("RECORDED TRIALS", "NEURONS", "EXPLAINABLE VARIANCE", "EXPLAINED BY THE NETWORK");
    for (VarianceShare share : shares) {
      variance.add(
          share.trials() + " (" + share.trialCount() + ")", share.neurons() + " (" + share.neuronCount() + ")",
          percent(share.explainable()), percent(share.explained()));
    }
    variance.lines().forEach(screen::detail);
    if (shares.getFirst().trials().equals("fitted") && shares.getFirst().explained().value() > 1.005) {
      screen.detail("More than 100 % in fitted trials: the network has also learned some of their noise. Judge it by held-out trials.");
    }
    TextTable baseline = new TextTable(trials, "NEURONS", "NETWORK", results.baseline().toUpperCase(Locale.ROOT));
    shares.stream().filter(share -> share.explainedByMean().isKnown()).forEach(
        share -> baseline.add(
            String.valueOf(share.trialCount()), share.neurons() + " (" + share.neuronCount() + ")", percent(share.explained()),
            percent(share.explainedByMean())));
    baseline.linesUnlessEmpty().forEach(screen::detail);
    if (shares.stream().allMatch(share -> Double.isNaN(share.explained().value()))) {
      screen.text(
          "the explained variance is not known: it needs two trials of the network, and two of a recorded task that it has not learned, "
              + "with more than noise");
    }
    screen.detail("The Kolmogorov-Smirnov (KS) statistic is 0 for equal distributions, and 1 if they do not overlap.");
  }

  private static void add(TextTable table, String name, Comparison comparison, Function<SpikeStatistics, double[]> measure) {
    double[] model = measure.apply(comparison.model());
    double[] recorded = measure.apply(comparison.recorded());
    table.add(name, text(median(model)), text(median(recorded)), text(Comparison.distance(model, recorded)));
  }

  private static String text(double value) {
    return RunText.number("%.3f", value);
  }

  private static String twoDecimals(double value) {
    return RunText.number("%.2f", value);
  }

  private static double median(double[] values) {
    return Quantiles.of(values).median();
  }

  static String percent(VarianceShare.Share share) {
    return share.isKnown() ? RunText.percent(share.value(), share.error()) : "-";
  }
}
