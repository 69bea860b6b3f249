package io.entrain.fit.signals;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.config.upgrade.EarlierResults;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.Json;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How well single held-out trials are predicted, in bits per spike above the mean rate of each unit.
 *
 * @param psth the best of three estimates of the mean response in each condition
 * @param withoutRecurrence without the synapses among the hidden neurons; null if there are none
 * @param glmGain the GLM minus the PSTH
 * @param networkGain the network minus the PSTH
 * @param ahead the signals that the network gets before they happen, because the units lead them
 * @param leads those of the time series among them, which in a cross-validation all fits must have found
 */
public record SignalScore(
    int trials, double binMs, double psth, double glm, double network, @Nullable Double withoutRecurrence, Difference glmGain,
    Difference networkGain, Difference networkMinusGlm, List<String> signals, List<String> ahead, List<Lead> leads) {

  /**
   * A signal that the units lead.
   *
   * @param leadMs by how much
   * @param readMs the network gets it up to so much earlier than it happens
   */
  public record Lead(String signal, double leadMs, double readMs) {}

  /** The score in the summary of a fit; empty if it has none. */
  public static Optional<SignalScore> read(Path summary) {
    return Json.readExact(summary, JsonNode.class).filter(json -> json.hasNonNull("signals"))
        .map(json -> Json.read(EarlierResults.signalScore(json.get("signals")), SignalScore.class));
  }

  /** The scores in the summaries of several fits; empty unless each has one. */
  public static List<SignalScore> ofFits(List<Path> summaries) {
    List<SignalScore> fits = summaries.stream().flatMap(summary -> read(summary).stream()).toList();
    return fits.size() == summaries.size() ? fits : List.of();
  }

  /** The mean over the fits of a cross-validation, with standard errors over all their trials; empty unless each has a score. */
  public static Optional<SignalScore> mean(List<Path> summaries) {
    List<SignalScore> fits = ofFits(summaries);
    if (fits.isEmpty()) {
      return Optional.empty();
    }
    // Fits with other seeds score the same trials, and have the same PSTH there.
    List<SignalScore> folds =
        List.copyOf(fits.stream().collect(Collectors.toMap(SignalScore::psth, fit -> fit, (one, _) -> one, TreeMap::new)).values());
    Function<Function<SignalScore, Difference>, Difference> mean = which -> new Difference(
        Vectors.mean(fits, fit -> which.apply(fit).value),
        Math.sqrt(Vectors.mean(fits, fit -> which.apply(fit).error * which.apply(fit).error) / folds.size()));
    double cut = Vectors.mean(fits, fit -> Objects.requireNonNullElse(fit.withoutRecurrence, Double.NaN));
    return Optional.of(
        new SignalScore(
            folds.stream().mapToInt(SignalScore::trials).sum(), fits.getFirst().binMs, Vectors.mean(fits, SignalScore::psth),
            Vectors.mean(fits, SignalScore::glm), Vectors.mean(fits, SignalScore::network), Double.isNaN(cut) ? null : cut,
            mean.apply(SignalScore::glmGain), mean.apply(SignalScore::networkGain), mean.apply(SignalScore::networkMinusGlm),
            fits.getFirst().signals, fits.stream().flatMap(fit -> fit.ahead.stream()).distinct().toList(), meanLeads(fits)));
  }

  private static List<Lead> meanLeads(List<SignalScore> fits) {
    return fits.stream().flatMap(fit -> fit.leads.stream())
        .collect(Collectors.groupingBy(Lead::signal, LinkedHashMap::new, Collectors.toList())).values().stream()
        .filter(leads -> leads.size() == fits.size())
        .map(leads -> new Lead(leads.getFirst().signal, Vectors.mean(leads, Lead::leadMs), Vectors.mean(leads, Lead::readMs))).toList();
  }

  /** A difference between two scores in the same trials, and its standard error over these. */
  public record Difference(double value, double error) {
    /** 1 or -1 if it exceeds two standard errors, and otherwise 0. */
    public int sign() {
      return Math.abs(value) > 2 * error ? (int) Math.signum(value) : 0;
    }
  }
}
