package io.entrain.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.session.Meaning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the unit of each spike if its id may have parts, as where units are numbered on each probe, tetrode or channel. Such an id is its
 * parts with hyphens between them, such as {@code 7-1}.
 */
final class UnitIds {
  /** A number that a program has written as a fraction, such as 3.0. */
  private static final Pattern WHOLE = Pattern.compile("^(\\d+)\\.0+$");

  /** Whether a column is a part of the id. */
  private enum Finding {
    PART, NO_PART, PROBABLY_NO_PART, UNKNOWN
  }

  private final List<String> columns;
  private final boolean given;
  /** Whether spikes name their trials, so that their times may count from the beginning of each. */
  private final boolean byTrial;
  private final Map<List<Object>, Integer> numbers = new HashMap<>();
  /** The combinations of values that occur in the columns, as texts. */
  private final List<List<String>> combinations = new ArrayList<>();
  private final SortedSet<Integer> chosen = new TreeSet<>();
  private int[] unitOfCombination = new int[0];

  /** {@code names}: all columns or arrays with a value for each spike. {@code unit}: the one with the unit. */
  UnitIds(List<String> names, String unit, ReadingOptions options) {
    given = !options.unitId().isEmpty();
    byTrial = Meaning.SPIKE_TRIAL.in(names).isPresent();
    Stream<String> others = Stream.of(Meaning.SPIKE_SESSION, Meaning.SPIKE_GROUP, Meaning.SPIKE_CHANNEL)
        .flatMap(meaning -> names.stream().filter(name -> meaning.fits(bare(name))));
    columns = given ? given(names, options) : Stream.concat(others, Stream.of(unit)).toList();
  }

  /** The names that the user has given as the parts, as the file spells them. */
  static List<String> given(List<String> names, ReadingOptions options) {
    return options.unitId().stream().map(
        wanted -> names.stream().filter(name -> AttributeTable.columnName(name).equalsIgnoreCase(AttributeTable.columnName(wanted)))
            .findFirst().orElseThrow(
                () -> new ConfigException(
                    "--unit-id " + wanted + ": must be a column with a value for each spike; these are " + String.join(", ", names))))
        .toList();
  }

  /** Such as {@code tetrodes} for {@code spike_tetrodes}, and {@code probe} for {@code probe_id}. */
  private static String bare(String name) {
    return name.replaceFirst("(?i)^spikes?_?(?=.)", "").replaceFirst("(?i)(?<=.)_?(ids?|index|number|name)$", "");
  }

  /** The columns that may be parts of the id. */
  List<String> columns() {
    return columns;
  }

  /** Returns the number of a combination of values, which counts up from 0. {@code values}: a text or a number for each column. */
  int combination(IntFunction<Object> values) {
    Object[] own = new Object[columns.size()];
    Arrays.setAll(own, values);
    return numbers.computeIfAbsent(Arrays.asList(own), key -> {
      combinations.add(key.stream().map(UnitIds::text).toList());
      return combinations.size() - 1;
    });
  }

  private static String text(Object value) {
    return value instanceof Double number ? AttributeTable.cell(number) : WHOLE.matcher(value.toString()).replaceFirst("$1");
  }

  /**
   * Chooses the parts, and returns the units.
   *
   * @param ofSpikes the combination of each spike; replaced by its unit
   * @param sortCodes whether the last column is known to count the units of each channel, unless the spikes show otherwise
   */
  UnitLabels units(int[] ofSpikes, double[] timesS, boolean sortCodes, ReadingLog log) {
    chosen.add(columns.size() - 1);
    Map<Integer, Finding> doubtful = new TreeMap<>();
    for (int column = 0; column < columns.size() - 1; column++) {
      Finding finding = given ? Finding.PART : examine(column, ofSpikes, timesS, sortCodes);
      if (finding == Finding.PART) {
        chosen.add(column);
      } else if (finding != Finding.NO_PART) {
        doubtful.put(column, finding);
      }
    }
    if (!doubtful.isEmpty()) {
      log.doubt(doubt(doubtful));
    }
    UnitLabels labels = labels(chosen);
    unitOfCombination = labels.unitOfSpike();
    Arrays.setAll(ofSpikes, spike -> unitOfCombination[ofSpikes[spike]]);
    AttributeTable units = labels.units();
    for (int column : chosen.headSet(columns.size() - 1)) {
      String[] cells = new String[units.rows()];
      IntStream.range(0, combinations.size()).forEach(i -> cells[unitOfCombination[i]] = combinations.get(i).get(column));
      units = units.with(Meaning.SPIKE_SESSION.fits(bare(columns.get(column))) ? "session" : columns.get(column), cells);
      if (!given) {
        log.note(
            columns.getLast() + " counts the units of each " + columns.get(column) + ", so both together name a unit, such as "
                + units.text("id", ofSpikes[0]) + "; --unit-id says otherwise");
      }
    }
    return new UnitLabels(ofSpikes, units);
  }

  /** A unit lies on one probe or tetrode. But it may have been tracked across sessions, and its peak channel may vary. */
  private Finding examine(int column, int[] ofSpikes, double[] timesS, boolean sortCodes) {
    UnitLabels merged = labels(chosen);
    UnitLabels values = labels(List.of(column));
    String name = bare(columns.get(column));
    if (labels(chosenWith(List.of(column))).units().rows() == merged.units().rows()) {
      return Finding.NO_PART;
    } else if (Meaning.SPIKE_GROUP.fits(name)) {
      return Finding.PART;
    } else if (Meaning.SPIKE_SESSION.fits(name)) {
      return !byTrial && overlap(values, ofSpikes, timesS) ? Finding.PART : Finding.PROBABLY_NO_PART;
    }
    PeakChannels evidence = new PeakChannels(merged.unitOfSpike(), values.unitOfSpike(), ofSpikes, timesS);
    if (evidence.areCertain()) {
      return Finding.NO_PART;
    }
    return sortCodes ? Finding.PART : evidence.areLikely() ? Finding.PROBABLY_NO_PART : Finding.UNKNOWN;
  }

  /** Whether sessions overlap in time. Each then has its own clock, so their spikes cannot be merged. */
  private static boolean overlap(UnitLabels sessions, int[] ofSpikes, double[] timesS) {
    List<DoubleSummaryStatistics> spans = Stream.generate(DoubleSummaryStatistics::new).limit(sessions.units().rows()).toList();
    IntStream.range(0, timesS.length).forEach(spike -> spans.get(sessions.unitOfSpike()[ofSpikes[spike]]).accept(timesS[spike]));
    List<DoubleSummaryStatistics> sorted = spans.stream().sorted(Comparator.comparingDouble(DoubleSummaryStatistics::getMin)).toList();
    return IntStream.range(1, sorted.size()).anyMatch(i -> sorted.get(i).getMin() < sorted.get(i - 1).getMax());
  }

  /** The readings have all of the doubtful columns, one of them, or none. */
  private Doubt doubt(Map<Integer, Finding> doubtful) {
    Set<List<Integer>> added = new LinkedHashSet<>(List.of(List.copyOf(doubtful.keySet())));
    doubtful.keySet().forEach(column -> added.add(List.of(column)));
    added.add(List.of());
    String names = doubtful.keySet().stream().map(columns::get).collect(Collectors.joining(" and "));
    return new Doubt(
        "the same " + columns.getLast() + " occurs with several values of " + names + ", and may be one unit or several",
        added.stream().map(this::chosenWith).map(this::reading).toList(), doubtful.containsValue(Finding.UNKNOWN));
  }

  private List<Integer> chosenWith(List<Integer> added) {
    return Stream.concat(chosen.stream(), added.stream()).sorted().toList();
  }

  private Doubt.Reading reading(List<Integer> parts) {
    List<String> names = parts.stream().map(columns::get).toList();
    return new Doubt.Reading("--unit-id " + SafeText.shellWord(String.join(",", names)), options -> options.withUnitId(names));
  }

  /** The units of the combinations if their ids have these parts. */
  private UnitLabels labels(Collection<Integer> parts) {
    return UnitLabels.of(
        combinations.stream().map(values -> parts.stream().map(values::get).collect(Collectors.joining("-"))).toArray(String[]::new));
  }

  /** The columns that {@link #units} has chosen. */
  List<String> chosen() {
    return chosen.stream().map(columns::get).toList();
  }

  /** The unit to which {@link #units} has assigned a combination. */
  int unitOf(int combination) {
    return unitOfCombination[combination];
  }
}
