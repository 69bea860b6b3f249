package io.entrain.comparison;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where the responses of a fitted network come from: its score after some synapses are cut. Nothing is trained again, but each neuron gets
 * its mean rate back. Scores are fractions of the variance, and negative if they are worse than those of a constant rate in each condition.
 *
 * @param ofMeanRates whether the scores refer to the mean rates that were learned, because the recording has no repeated trials
 * @param intact the score with all synapses
 * @param withoutRecurrence the score with the synapses from the inputs alone
 * @param withoutRecordedOutputs the score without the synapses from the recorded neurons; null if there are no hidden neurons
 * @param shifts the scores with shifted events; only a network with pulses has them
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Ablation(
    boolean ofMeanRates, int hiddenNeurons, double intact, double withoutRecurrence, @Nullable Double withoutRecordedOutputs,
    List<ShiftScore> shifts) {
  /** Nothing is concluded about a network that explains less than this. */
  static final double MIN_SCORE = 0.2;
  /** Synapses are needed if less than this fraction of the score is left without them. */
  private static final double NEEDED = 0.25;
  /** They matter little if more than this fraction is left. */
  private static final double DISPENSABLE = 0.75;

  /** A stored summary may lack the shifts. */
  public Ablation {
    shifts = List.copyOf(Objects.requireNonNullElse(shifts, List.of()));
  }

  /** Reads the ablation in the summary of a fit; empty if the file is missing or damaged, or has none. */
  public static Optional<Ablation> read(Path summary) {
    try {
      return Optional.ofNullable(Json.read(Json.readExact(Files.readString(summary), JsonNode.class).get("ablation"), Ablation.class));
    } catch (IOException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** The mean over the fits of a cross-validation with these summaries; empty unless each of them has an ablation. */
  public static Optional<Ablation> mean(List<Path> summaries) {
    List<Ablation> fits = summaries.stream().flatMap(summary -> read(summary).stream()).filter(fit -> !fit.ofMeanRates).toList();
    if (fits.isEmpty() || fits.size() < summaries.size()) {
      return Optional.empty();
    }
    double withoutOutputs = Vectors.mean(fits, fit -> Objects.requireNonNullElse(fit.withoutRecordedOutputs, Double.NaN));
    List<ShiftScore> shifts = fits.getFirst().shifts.stream()
        .map(first -> fits.stream().flatMap(fit -> fit.shifts.stream()).filter(each -> each.event().equals(first.event())).toList())
        .filter(ofEvent -> ofEvent.size() == fits.size()).map(ShiftScore::mean).toList();
    return Optional.of(
        new Ablation(
            false, (int) Math.round(Vectors.mean(fits, Ablation::hiddenNeurons)), Vectors.mean(fits, Ablation::intact),
            Vectors.mean(fits, Ablation::withoutRecurrence), Double.isNaN(withoutOutputs) ? null : withoutOutputs, shifts));
  }

  /** The scores and what follows from them, as sentences. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public String text() {
    String learned =
        ofMeanRates ? "The network explains " + percent(intact) + " of the variance of the mean rates that it has learned. " : "";
    String recurrence = "Without recurrent synapses, the network scores "
        + sentence(withoutRecurrence, "the responses need them", "they and the inputs both matter", "it mainly replays its inputs");
    return withoutRecordedOutputs == null
        ? learned + recurrence
        : learned + recurrence + " Without the outputs of the recorded neurons, it scores " + sentence(
            withoutRecordedOutputs, "the " + hiddenNeurons + " hidden neurons need them",
            "they and the " + hiddenNeurons + " hidden neurons both matter",
            "they are mainly a read-out of the " + hiddenNeurons + " hidden neurons");
  }

  private String sentence(double score, String needed, String between, String dispensable) {
    return percent(score) + conclusion(score, needed, between, dispensable).map(words -> ": " + words).orElse("") + ".";
  }

  /** Chooses among the words for how much the synapses are needed that leave this score; empty if the intact network is too poor. */
  public Optional<String> conclusion(double score, String needed, String between, String dispensable) {
    String unlessNeeded = score > DISPENSABLE * intact ? dispensable : between;
    return intact < MIN_SCORE ? Optional.empty() : Optional.of(score < NEEDED * intact ? needed : unlessNeeded);
  }

  static String percent(double score) {
    return Math.round(100 * score) + " %";
  }
}
