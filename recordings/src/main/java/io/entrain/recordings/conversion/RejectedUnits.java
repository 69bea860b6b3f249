package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.recordings.session.Meaning;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Leaves out the units that a sorter, a pipeline for imaging or a person has rejected, unless the user's filter names that column. */
final class RejectedUnits {
  private static final Set<String> LABELS = Set.of("noise", "rejected", "reject", "artifact", "artefact");

  private final AttributeTable units;
  private final Optional<String> filter;
  private final Choice choice;

  private RejectedUnits(AttributeTable units, Optional<String> filter, Choice choice) {
    this.units = units;
    this.filter = filter;
    this.choice = choice;
  }

  static void drop(AttributeTable units, Optional<String> filter, Choice choice) {
    RejectedUnits rejected = new RejectedUnits(units, filter, choice);
    rejected.dropLabelled();
    rejected.dropValue(Meaning.ACCEPTED.all(units.columns()), 0);
    rejected.dropValue(Meaning.REJECTED.all(units.columns()), 1);
  }

  /** The first column with a label decides, so that a person overrules a sorter. */
  private void dropLabelled() {
    List<String> columns = Meaning.QUALITY.all(units.columns());
    if (areNamed(columns)) {
      return;
    }
    for (int unit : choice.kept()) {
      columns.stream().filter(column -> !units.text(column, unit).isEmpty()).findFirst().ifPresent(column -> {
        String label = units.text(column, unit).strip().toLowerCase(Locale.ROOT);
        if (LABELS.contains(label)) {
          choice.drop(unit, "labelled as " + label + " in " + column);
        }
      });
    }
  }

  private void dropValue(List<String> columns, int value) {
    for (String column : areNamed(columns) ? List.<String>of() : columns) {
      choice.dropIf(
          unit -> Condition.numberOrTruth(units.text(column, unit)) == value,
          "rejected in the source (%s is %d; --keep-units \"%1$s >= 0\" keeps them)".formatted(column, value));
    }
  }

  private boolean areNamed(List<String> columns) {
    return columns.stream().anyMatch(column -> ConversionSettings.mentions(filter, column));
  }
}
