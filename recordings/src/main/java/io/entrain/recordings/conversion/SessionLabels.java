package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.EqualValues;
import io.entrain.config.expression.ComparedValue;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.conversion.ConvertedSession.Rows;
import io.entrain.recordings.session.Recording;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Gives the labels of all sessions one spelling, so that {@code Left} in one and {@code left} in another select the same trials. */
final class SessionLabels {
  /** These columns have names, which stay as they are. */
  private static final Set<String> NAMES = Set.of("id", "name", "source", SessionPart.COLUMN);

  private SessionLabels() {}

  /** Returns one session with the letter case that the filter expressions use for its labels. */
  static Recording spelledAsIn(ConversionSettings settings, Recording session) {
    return session.withUnits(spelledAsIn(settings, session.units())).withTrialTable(spelledAsIn(settings, session.trials().table()));
  }

  /** The same for a table of units or trials. */
  static AttributeTable spelledAsIn(ConversionSettings settings, AttributeTable table) {
    Stream<String> ofStimulations = settings.stimulations().stream().flatMap(each -> Stream.of(each.trials(), each.units()));
    List<ComparedValue> compared = Stream.of(settings.trials().stream(), settings.units().stream(), ofStimulations).flatMap(each -> each)
        .flatMap(filter -> Condition.comparedValues(filter).stream()).toList();
    AttributeTable result = table;
    for (String column : table.columns()) {
      List<String> literals = compared.stream().filter(each -> each.column().equalsIgnoreCase(column)).map(ComparedValue::value)
          .filter(text -> Double.isNaN(Condition.numberOrTruth(text))).toList();
      if (!literals.isEmpty() && !NAMES.contains(column)) {
        result = new EqualValues(List.of(literals, table.texts(column))).canonical(result, column);
      }
    }
    return result;
  }

  /** As {@link #respelling}, for all columns of texts. Numbers stay as they are, because they may be names, such as 3.1 and 3.10. */
  static UnaryOperator<Rows> ofTexts(List<Rows> sessions, Consumer<String> notes) {
    List<AttributeTable> tables = sessions.stream().map(Rows::table).toList();
    List<String> columns = tables.stream().flatMap(table -> table.columns().stream()).distinct().filter(
        column -> tables.stream().flatMap(table -> table.texts(column).stream())
            .allMatch(text -> Double.isNaN(Condition.number(text)) || text.equals("0") || text.equals("1")))
        .toList();
    UnaryOperator<AttributeTable> respell = respelling(tables, columns, notes);
    return rows -> rows.with(respell.apply(rows.table()));
  }

  /** Returns a function that gives some columns of a table the spelling of the first session with each value. */
  static UnaryOperator<AttributeTable> respelling(List<AttributeTable> tables, List<String> columns, Consumer<String> notes) {
    Map<String, EqualValues> changed = new LinkedHashMap<>();
    for (String column : columns.stream().filter(name -> !NAMES.contains(name)).toList()) {
      List<List<String>> cells = tables.stream().map(table -> table.texts(column)).toList();
      EqualValues values = new EqualValues(cells);
      cells.stream().flatMap(List::stream).distinct().filter(text -> !values.canonical(text).equals(text))
          .filter(text -> Condition.number(text) != Condition.number(values.canonical(text))).findFirst().ifPresent(text -> {
            changed.put(column, values);
            notes.accept(
                "similar-labels: %s has %s and %s in different sessions, which count as the same"
                    .formatted(column, SafeText.quoted(values.canonical(text)), SafeText.quoted(text)));
          });
    }
    return table -> {
      AttributeTable result = table;
      for (Map.Entry<String, EqualValues> column : changed.entrySet()) {
        result = column.getValue().canonical(result, column.getKey());
      }
      return result;
    };
  }
}
