package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.EqualValues;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import java.util.Optional;
import java.util.function.Predicate;

/** Compares what two sources say about the same trials. */
public final class TrialAgreement {
  /** Times that differ by less are the same, s. */
  static final double SAME_S = 1e-3;

  private TrialAgreement() {}

  /** Describes the first difference in the chosen columns that both have. Empty cells, beginnings and ends do not count. */
  public static Optional<String> difference(Trials one, Trials other, Predicate<String> chosen) {
    for (String column : one.table().columns().stream().filter(other.table()::has).filter(chosen).toList()) {
      boolean bound = column.equals(Trials.START) || column.equals(Trials.STOP);
      for (int trial = 0; !bound && trial < Math.min(one.count(), other.count()); trial++) {
        String first = one.table().text(column, trial);
        String second = other.table().text(column, trial);
        double apartS = Math.abs(Condition.number(first) * one.secondsPerUnit() - Condition.number(second) * other.secondsPerUnit());
        if (!first.isEmpty() && !second.isEmpty() && !EqualValues.areEqual(first, second)
            && !(apartS < Math.min(SAME_S, one.secondsPerUnit() / 2))) {
          return Optional.of("in trial %d, %s is %s and %s".formatted(trial + 1, column, SafeText.quoted(first), SafeText.quoted(second)));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns a recording with the chosen columns of equally many other trials, as far as it lacks them. */
  public static Recording withColumns(Recording recording, Trials other, Predicate<String> chosen) {
    AttributeTable table = recording.trials().table();
    for (String column : other.table().columns()) {
      if (other.count() == table.rows() && !table.has(column) && chosen.test(column)) {
        table = table.with(column, other.table().texts(column).toArray(String[]::new));
      }
    }
    return recording.withTrialTable(table);
  }
}
