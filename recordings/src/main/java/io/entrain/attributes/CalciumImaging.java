package io.entrain.attributes;

import io.entrain.config.expression.Condition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Marks the units whose activity comes from calcium imaging, so that no result calls it spikes. */
public final class CalciumImaging {
  /** The column of the units with the mean rate to which a deconvolved trace was scaled, Hz. It is empty for other units. */
  public static final String ASSUMED_RATE = "assumed_rate";

  private CalciumImaging() {}

  /** Says how the activity of the imaged units was obtained, as a clause; empty if there are none. */
  public static Optional<String> describe(AttributeTable units) {
    List<String> rates = units.texts(ASSUMED_RATE).stream().filter(rate -> Condition.number(rate) > 0).toList();
    String assumed = rates.stream().distinct().sorted(AttributeTable::compareCells).collect(Collectors.joining(" or "));
    return rates.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("the activity of %d cells was recorded by calcium imaging, and each deconvolved trace was scaled to an assumed mean rate of "
                + "%s Hz, so their firing rates and spike statistics were not measured").formatted(rates.size(), assumed));
  }

  /** What tables and figures call the mean rates of these units. */
  public static String rateLabel(AttributeTable units) {
    return describe(units).isPresent() ? "assumed firing rate (Hz)" : "firing rate (Hz)";
  }
}
