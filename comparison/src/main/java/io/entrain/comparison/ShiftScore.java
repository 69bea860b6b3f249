package io.entrain.comparison;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether the response of a network follows an event: its scores in the recorded response, aligned to the event, as fractions of the
 * variance.
 *
 * <p>Nothing is concluded if the standard error exceeds 15 points, or if a larger loss is within two standard errors of that limit.
 *
 * @param shiftMs how much earlier and later than usual the event came
 * @param error the standard error that the simulated trials give the difference between the usual score and one of the others
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ShiftScore(String event, double shiftMs, double usual, double earlier, double later, double error) {
  /** A response follows its event if no shift costs more than this. */
  private static final double MAX_LOSS = 0.15;
  /** A loss within this number of standard errors can be chance. */
  private static final double CHANCE_ERRORS = 2;

  /** The mean of the scores of one event in several fits. */
  static ShiftScore mean(List<ShiftScore> fits) {
    return new ShiftScore(
        fits.getFirst().event, fits.getFirst().shiftMs, Vectors.mean(fits, ShiftScore::usual), Vectors.mean(fits, ShiftScore::earlier),
        Vectors.mean(fits, ShiftScore::later), Math.sqrt(Vectors.mean(fits, fit -> fit.error * fit.error) / fits.size()));
  }

  /** Whether the network has the response at all three times; null if the scores are too uncertain to tell. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public @Nullable Boolean follows() {
    double loss = usual - Math.min(earlier, later);
    if (loss > MAX_LOSS) {
      return loss > MAX_LOSS + CHANCE_ERRORS * error ? Boolean.FALSE : null;
    }
    return error <= MAX_LOSS ? Boolean.TRUE : null;
  }

  /** The scores and what follows from them, as sentences. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public String text() {
    String scores = "After %s, the network scores %s, and %s or %s if this event comes %d ms earlier or later (\u00b1 %d): ".formatted(
        SafeText.printableWords(event), Ablation.percent(usual), Ablation.percent(earlier), Ablation.percent(later), Math.round(shiftMs),
        Math.round(100 * error));
    Boolean follows = follows();
    if (follows == null) {
      return scores + "this does not tell whether the response follows the event.";
    }
    if (follows) {
      return scores + "the response follows the event.";
    }
    boolean waits = later >= usual - MAX_LOSS - CHANCE_ERRORS * error;
    return scores + "the response does not follow the event."
        + (waits ? " This is usual if the activity precedes the event, as it precedes a movement." : "");
  }
}
