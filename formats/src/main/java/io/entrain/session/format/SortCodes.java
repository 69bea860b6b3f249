package io.entrain.session.format;

import io.entrain.session.Meaning;
import io.entrain.session.Spelling;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The units of recording systems such as those of Blackrock and Tucker-Davis, which count the units of each electrode from 1. Their names
 * here are electrode and number, such as {@code 7-1}.
 */
final class SortCodes {
  private static final Set<List<String>> NAMES = Set.of(List.of("unit"), List.of("sort", "code"), List.of("sortcode"));

  private SortCodes() {}

  /** The unit of each spike; with its electrode if there is one, and the same number occurs on several. */
  static UnitLabels labels(SpikeArrays spikes, List<NamedArray> arrays, ReadingLog log) throws IOException {
    NamedArray units = spikes.units().orElseThrow();
    Optional<NamedArray> channels = arrays.stream()
        .filter(array -> array.isVector() && array.group().equals(units.group()) && array.length() == units.length())
        .filter(array -> array.rank(Meaning.SPIKE_CHANNEL) >= 0).findFirst();
    if (channels.isEmpty() || !NAMES.contains(Spelling.of(units.last()).words())) {
      return UnitLabels.of(units);
    }
    String[] codes = units.texts();
    String[] channel = channels.get().texts();
    Map<String, String> first = new HashMap<>();
    boolean several = false;
    for (int spike = 0; spike < codes.length; spike++) {
      String other = first.putIfAbsent(codes[spike], channel[spike]);
      several |= other != null && !other.equals(channel[spike]);
    }
    if (!several) {
      return UnitLabels.of(units);
    }
    for (int spike = 0; spike < codes.length; spike++) {
      codes[spike] = channel[spike] + "-" + codes[spike];
    }
    log.use(channels.get().name(), Role.SPIKE_UNITS);
    log.note(units.name() + " counts the units of each " + channels.get().last() + ", so both together name a unit, such as " + codes[0]);
    return UnitLabels.of(codes);
  }
}
