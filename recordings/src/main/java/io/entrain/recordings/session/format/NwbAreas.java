package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.reading.AreaColumn;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Finds the area of each unit of an NWB file: that of its {@linkplain NwbElectrodes electrodes}, or of its group of electrodes. The area of
 * an electrode is in one of its columns, or it is that of its group.
 */
final class NwbAreas {
  private static final String ELECTRODES = NwbElectrodes.TABLE;
  private static final String LOCATION = "location";

  private NwbAreas() {}

  /** Adds the column {@code area}, unless the units have it, or nothing is known. */
  static AttributeTable added(NwbTable table, AttributeTable units, ReadingLog log) {
    AttributeTable named = AreaColumn.added(units);
    boolean given = named.has(AreaColumn.NAME)
        && IntStream.range(0, units.rows()).anyMatch(unit -> AreaColumn.isKnown(named.text(AreaColumn.NAME, unit)));
    List<IntFunction<Optional<String>>> sources = given ? List.of() : sources(table, units.rows(), log);
    if (sources.isEmpty()) {
      return named;
    }
    List<Optional<String>> areas = IntStream.range(0, units.rows()).mapToObj(unit -> area(sources, unit)).toList();
    long undecided = areas.stream().filter(Optional::isEmpty).count();
    if (undecided > 0) {
      log.note(
          "%d of %d units have no area: their electrodes lie in several, and neither peak_channel_id, max_electrode nor waveform_mean "
              .formatted(undecided, units.rows()) + "says which one is their peak channel");
    }
    return named.with(AreaColumn.NAME, areas.stream().map(area -> area.orElse("")).toArray(String[]::new));
  }

  /** The name of the group of electrodes, as a rule a probe, of each unit; an empty text where it is not known. */
  static List<String> groupNames(NwbTable table, int units, ReadingLog log) {
    if (!table.arrays().has(ELECTRODES + "group_name")) {
      return Collections.nCopies(units, "");
    }
    List<String> names = List.of(table.arrays().texts(ELECTRODES + "group_name"));
    NwbElectrodes electrodes = new NwbElectrodes(table, units, log);
    return IntStream.range(0, units).mapToObj(unit -> electrodes.cell(names, unit).orElse("")).toList();
  }

  /** The answer of the first source that names an area, or that finds several; in that case, it is empty. */
  private static Optional<String> area(List<IntFunction<Optional<String>>> sources, int unit) {
    return sources.stream().map(source -> source.apply(unit)).filter(area -> area.map(AreaColumn::isKnown).orElse(true)).findFirst()
        .orElseGet(() -> sources.getFirst().apply(unit));
  }

  /** What gives the area of a unit, best first. */
  private static List<IntFunction<Optional<String>>> sources(NwbTable units, int count, ReadingLog log) {
    Hdf5Arrays arrays = units.arrays();
    List<IntFunction<Optional<String>>> sources = new ArrayList<>();
    NwbElectrodes electrodes = new NwbElectrodes(units, count, log);
    if (electrodes.areKnown()) {
      List<String> columns = arrays.names().stream().filter(name -> name.startsWith(ELECTRODES))
          .map(name -> name.substring(ELECTRODES.length())).toList();
      List<String> areas = new ArrayList<>(Meaning.AREA.all(columns));
      areas.sort((left, right) -> Boolean.compare(right.equals(LOCATION), left.equals(LOCATION)));
      for (String column : areas) {
        List<String> cells = Arrays.asList(arrays.texts(ELECTRODES + column));
        sources.add(unit -> electrodes.cell(cells, unit));
        log.use(ELECTRODES + column, Role.UNIT_COLUMN);
      }
      groups(arrays, ELECTRODES + "group", log).ifPresent(locations -> sources.add(unit -> electrodes.cell(locations, unit)));
    }
    groups(arrays, units.group() + "electrode_group", log)
        .ifPresent(locations -> sources.add(unit -> Optional.of(unit < locations.size() ? locations.get(unit) : "")));
    return sources;
  }

  /** The location of the group that each element of an array refers to. */
  private static Optional<List<String>> groups(Hdf5Arrays arrays, String name, ReadingLog log) {
    Optional<List<String>> locations = arrays.has(name) ? arrays.described(name, LOCATION) : Optional.empty();
    locations.ifPresent(_ -> log.use(name, Role.UNIT_COLUMN));
    return locations;
  }
}
