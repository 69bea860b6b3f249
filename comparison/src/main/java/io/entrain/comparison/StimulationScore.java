package io.entrain.comparison;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How well a network predicts the size of what a stimulation changes in the other neurons. Unknown values are NaN.
 *
 * @param learned whether the network has learned other trials with this stimulation
 * @param networkHz the predicted change of their mean rate
 * @param recordedHz the recorded one
 * @param recordedErrorHz its standard error over trials
 * @param explained the R^2 of the changes of single neurons, relative to predicting no change. It is not corrected for noise
 * @param commonFactorHz the change of the mean rate that the baseline predicts, which multiplies all rates by one learned factor,
 *     raised to the relative dose
 * @param commonFactorExplained the R^2 of this baseline
 * @param direction {@code excite} or {@code inhibit}, as the user has stated it
 * @param extrapolated whether the dose is outside of the range of the learned ones
 * @param paradoxical whether the recorded rates of the stimulated neurons change against the direction
 * @param current the one with which the network simulates the stimulation; NaN if it holds the neurons at their recorded rates
 */
public record StimulationScore(
    String stimulation, boolean learned, double networkHz, double recordedHz, double recordedErrorHz, double explained,
    double commonFactorHz, double commonFactorExplained, @Nullable String direction, double intensity, boolean extrapolated,
    boolean paradoxical, double current) {
  /** The table of a comparison with these scores. */
  public static final String FILE = "comparison-stimulations.csv";

  /** A smaller difference to the R^2 of the baseline counts as none. */
  private static final double MIN_GAIN = 0.02;

  /** The relative error of the mean change: -1 if none is predicted. NaN unless the recorded one exceeds two standard errors. */
  @JsonProperty(value = "size_error", access = JsonProperty.Access.READ_ONLY)
  public double sizeError() {
    return Math.abs(recordedHz) > 2 * recordedErrorHz ? networkHz / recordedHz - 1 : Double.NaN;
  }

  /** The result in sentences for people. */
  @JsonProperty(value = "text", access = JsonProperty.Access.READ_ONLY)
  public String text() {
    return String.format(
        Locale.ROOT, "Stimulation %s (%s): the other neurons change by %+.2f Hz in the network and by %+.2f%s Hz in the recording%s.%s%s",
        SafeText.printableWords(stimulation), status(), networkHz, recordedHz,
        Double.isNaN(recordedErrorHz) ? "" : String.format(Locale.ROOT, " \u00b1 %.2f", recordedErrorHz), size(), singleNeurons(),
        stimulatedNeurons());
  }

  private String status() {
    return learned ? "learned" : extrapolated ? "predicted, outside of the learned doses" : "predicted";
  }

  private String stimulatedNeurons() {
    String paradox =
        paradoxical ? " The response is paradoxical: the stimulated neurons fire " + ("excite".equals(direction) ? "less." : "more.") : "";
    if (!Double.isNaN(current)) {
      return paradox + String.format(
          Locale.ROOT, " The network gives %s a current of %+.2f, and predicts only the others.",
          paradoxical ? "them" : "the stimulated neurons", current);
    }
    return paradoxical ? paradox + " The network holds them at these rates, so it does not predict the effect of a current." : "";
  }

  private String size() {
    if (Double.isNaN(sizeError())) {
      return Double.isNaN(recordedErrorHz) ? "" : ", which is within its noise";
    }
    return sizeError() < -1
        ? ", so the sign is wrong"
        : String.format(Locale.ROOT, ", an error of %+d %% in size", Math.round(100 * sizeError()));
  }

  private String singleNeurons() {
    if (!Double.isFinite(explained)) {
      return "";
    }
    if (explained < 0) {
      String factor = String.format(Locale.ROOT, "; a common factor for all rates has %.2f", commonFactorExplained);
      return String.format(
          Locale.ROOT, " R\u00b2 over neurons is %.2f, worse than predicting no change%s.", explained,
          Double.isFinite(commonFactorExplained) ? factor : "");
    }
    double gain = explained - commonFactorExplained;
    String relation = gain > MIN_GAIN ? "better than" : gain < -MIN_GAIN ? "worse than" : "about as good as";
    String baseline = Double.isFinite(gain)
        ? String.format(Locale.ROOT, ", %s the %.2f of a common factor for all rates", relation, commonFactorExplained)
        : "";
    return String.format(Locale.ROOT, " R\u00b2 over neurons is %.2f%s.", explained, baseline);
  }

  /** The stored scores of one comparison, or their means in several. Those share trials, so their mean has no smaller error. */
  public static List<StimulationScore> read(List<Path> directories) {
    List<AttributeTable> tables =
        directories.stream().map(each -> each.resolve(FILE)).filter(Files::exists).map(AttributeCsv::readTexts).toList();
    AttributeTable all = AttributeTable.concatenate(tables);
    return all.groups("stimulation").values().stream().map(all::select).map(
        rows -> new StimulationScore(
            rows.text("stimulation", 0), rows.text("learned", 0).equals("yes"), mean(rows, "network_hz"), mean(rows, "recorded_hz"),
            mean(rows, "recorded_error_hz"), mean(rows, "explained"), mean(rows, "common_factor_hz"),
            mean(rows, "common_factor_explained"),
            rows.texts("direction").stream().filter(word -> !word.isEmpty()).findFirst().orElse(null), mean(rows, "intensity"),
            rows.texts("extrapolated").contains("yes"), rows.texts("paradoxical").contains("yes"),
            mean(rows, "current")))
        .toList();
  }

  private static double mean(AttributeTable rows, String column) {
    return rows.has(column) ? Vectors.mean(rows.numbers(column)) : Double.NaN;
  }
}
