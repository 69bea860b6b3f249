package io.entrain.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.session.Meaning;
import io.entrain.session.reading.AreaColumn;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.Role;
import io.entrain.session.storage.Hdf5Arrays;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the area of each unit of an NWB file: that of its first electrode, of its peak channel, or of its group of electrodes. The area of
 * an electrode is in one of its columns, or it is that of its group.
 */
final class NwbAreas {
  private static final String ELECTRODES = "/general/extracellular_ephys/electrodes/";
  private static final String LOCATION = "location";

  /** Columns of units with the {@code id} of an electrode, best first. The Allen Institute uses the first. */
  private static final List<String> CHANNELS = List.of("peak_channel_id", "peak_electrode_id", "electrode_id");

  private final Hdf5Arrays arrays;
  private final NwbTable units;
  private final int count;

  private NwbAreas(NwbTable units, int count) {
    this.arrays = units.arrays();
    this.units = units;
    this.count = count;
  }

  /** Adds the column {@code area}, unless the units have it, or nothing is known. */
  static AttributeTable added(NwbTable table, AttributeTable units, ReadingLog log) {
    AttributeTable named = AreaColumn.added(units);
    boolean given = named.has(AreaColumn.NAME)
        && IntStream.range(0, units.rows()).anyMatch(unit -> AreaColumn.isKnown(named.text(AreaColumn.NAME, unit)));
    List<String[]> known = given ? List.of() : new NwbAreas(table, units.rows()).known(log);
    if (known.isEmpty()) {
      return named;
    }
    String[] areas = new String[units.rows()];
    Arrays.setAll(
        areas, unit -> known.stream().map(each -> each[unit]).filter(AreaColumn::isKnown).findFirst().orElse(known.getFirst()[unit]));
    return named.with(AreaColumn.NAME, areas);
  }

  /** The name of the group of electrodes, as a rule a probe, of each unit; an empty text where it is not known. */
  static List<String> groupNames(NwbTable table, int units, ReadingLog log) {
    String names = ELECTRODES + "group_name";
    return new NwbAreas(table, units).electrodes(log).filter(_ -> table.arrays().has(names))
        .map(rows -> List.of(at(List.of(table.arrays().texts(names)), rows))).orElse(Collections.nCopies(units, ""));
  }

  /** The areas of all units from each source, best first. */
  private List<String[]> known(ReadingLog log) {
    List<String[]> known = new ArrayList<>();
    Optional<int[]> rows = electrodes(log);
    if (rows.isPresent()) {
      List<String> columns = arrays.names().stream().filter(name -> name.startsWith(ELECTRODES))
          .map(name -> name.substring(ELECTRODES.length())).toList();
      List<String> areas = new ArrayList<>(Meaning.AREA.all(columns));
      areas.sort((left, right) -> Boolean.compare(right.equals(LOCATION), left.equals(LOCATION)));
      for (String column : areas) {
        known.add(at(List.of(arrays.texts(ELECTRODES + column)), rows.get()));
        log.use(ELECTRODES + column, Role.UNIT_COLUMN);
      }
      groups(ELECTRODES + "group", log).ifPresent(locations -> known.add(at(locations, rows.get())));
    }
    groups(units.group() + "electrode_group", log).ifPresent(locations -> known.add(at(locations, IntStream.range(0, count).toArray())));
    return known;
  }

  /** The location of the group that each element of an array refers to. */
  private Optional<List<String>> groups(String name, ReadingLog log) {
    Optional<List<String>> locations = arrays.has(name) ? arrays.described(name, LOCATION) : Optional.empty();
    locations.ifPresent(_ -> log.use(name, Role.UNIT_COLUMN));
    return locations;
  }

  private static String[] at(List<String> locations, int[] rows) {
    return Arrays.stream(rows).mapToObj(row -> row >= 0 && row < locations.size() ? locations.get(row) : "").toArray(String[]::new);
  }

  /** The row of the electrode of each unit; -1 if there is none. */
  private Optional<int[]> electrodes(ReadingLog log) {
    if (units.has("electrodes")) {
      log.use(units.group() + "electrodes", Role.UNIT_COLUMN);
      int[] all = Arrays.stream(arrays.numbers(units.group() + "electrodes")).mapToInt(row -> (int) row).toArray();
      int[] offsets = units.hasOffsets("electrodes") ? units.offsets("electrodes", all.length) : new int[0];
      int[] rows = new int[count];
      Arrays.setAll(rows, unit -> {
        int first = offsets.length == 0 ? unit : offsets[unit];
        return first < all.length && (offsets.length == 0 || offsets[unit + 1] > first) ? all[first] : -1;
      });
      return Optional.of(rows);
    }
    Optional<String> channel = CHANNELS.stream().filter(units::has).findFirst();
    if (channel.isEmpty() || !arrays.has(ELECTRODES + "id")) {
      return Optional.empty();
    }
    List<Double> ids = Arrays.stream(arrays.numbers(ELECTRODES + "id")).boxed().toList();
    return Optional.of(Arrays.stream(arrays.numbers(units.group() + channel.get())).mapToInt(ids::indexOf).toArray());
  }
}
