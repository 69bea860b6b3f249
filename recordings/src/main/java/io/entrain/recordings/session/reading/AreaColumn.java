package io.entrain.recordings.session.reading;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.Meaning;
import java.util.Locale;
import java.util.Set;

/** The column of units with the area in which they were recorded. Laboratories give it different names; figures need this one. */
public final class AreaColumn {
  public static final String NAME = "area";

  /** What programs write if nobody has said where the electrode was. */
  private static final Set<String> UNKNOWN = Set.of("", "unknown", "none", "n/a", "na", "nan", "null", "undefined");

  private AreaColumn() {}

  /** Adds the column, if the units have it under another name. */
  public static AttributeTable added(AttributeTable units) {
    return units.has(NAME)
        ? units
        : Meaning.AREA.in(units.columns()).map(column -> units.with(NAME, AttributeJoin.names(units, column))).orElse(units);
  }

  /** Whether a cell names an area. */
  public static boolean isKnown(String area) {
    return !UNKNOWN.contains(area.strip().toLowerCase(Locale.ROOT));
  }
}
