package io.entrain.recordings.session.arrays;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.bins.LongTable;
import io.entrain.recordings.session.reading.AxisNames;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.spikes.LabelledSpikes;
import io.entrain.recordings.session.spikes.SpikeLabels;
import io.entrain.recordings.session.spikes.SpikeLists;
import io.entrain.recordings.session.spikes.SpikeRanges;
import io.entrain.recordings.session.spikes.UnitLabels;
import io.entrain.recordings.session.storage.Descriptions;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NamedArray.Form;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The arrays with the spikes of one session. They are in one group, or their names say in the same way which session it is.
 *
 * @param times a list with the times of each unit, or the time of each spike
 * @param units the unit of each spike; or the number of spikes of each unit; empty for a list, or for a single unit
 * @param trials the trial of each spike, if there is such an array
 */
public record SpikeArrays(NamedArray times, Optional<NamedArray> units, Optional<NamedArray> trials) {
  /** Largest group in which all arrays are read to find the numbers of spikes. */
  private static final int MAX_GROUP = 100;

  /** Words of groups with a list of units. */
  private static final Set<String> UNITS = Set.of("unit", "neuron", "cell", "cluster", "spike", "spiketrain");

  /**
   * Finds the spikes of the only session in a file; empty if there are no spikes.
   *
   * @throws DataFileException if there are several sessions
   */
  public static Optional<SpikeArrays> find(Path path, List<NamedArray> arrays) throws IOException {
    List<SpikeArrays> all = all(arrays);
    List<String> sessions = all.stream().map(SpikeArrays::session).distinct().toList();
    if (sessions.size() > 1) {
      List<String> choices = all.stream().map(SpikeArrays::choice).distinct().toList();
      String what = "contains several recordings";
      throw new DataFileException(path, what, "choose one with --dataset: " + choices, Question.of(what, "--dataset", choices));
    }
    return all.stream().min(Comparator.comparingInt(spikes -> spikes.times.rank(Meaning.SPIKE_TIME)));
  }

  /** The spikes whose times are in an array that the user has chosen. */
  public static Optional<SpikeArrays> of(NamedArray times, List<NamedArray> arrays) throws IOException {
    if (times.readable().is(Form.LIST)) {
      return Optional.of(new SpikeArrays(times, Optional.empty(), trials(times, arrays)));
    }
    Optional<NamedArray> units = times.isVector() ? units(times, arrays) : Optional.empty();
    return units.map(found -> new SpikeArrays(times, units, trials(times, arrays)));
  }

  /** The spikes of a single unit: the chosen vector, the only one, or the only one that is called spike times. */
  static Optional<SpikeArrays> ofOneUnit(ArrayChoice choice, List<NamedArray> arrays) {
    List<NamedArray> vectors =
        choice.array().map(List::of).orElse(choice.arrays()).stream().filter(array -> array.is(Form.NUMBERS) && array.isVector()).toList();
    List<NamedArray> found = vectors.stream().filter(array -> vectors.size() == 1 || array.rank(Meaning.SPIKE_TIME) >= 0).toList();
    return found.size() == 1
        ? Optional.of(new SpikeArrays(found.getFirst(), Optional.empty(), trials(found.getFirst(), arrays)))
        : Optional.empty();
  }

  /** The spikes of all sessions that the file could be about: those in the outermost groups, with the clearest names. */
  private static List<SpikeArrays> all(List<NamedArray> arrays) throws IOException {
    List<SpikeArrays> found = new ArrayList<>();
    Set<Object> known = new HashSet<>();
    for (NamedArray array : arrays) {
      if (array.rank(Meaning.SPIKE_TIME) >= 0 && !array.is(Form.TEXTS) && !known.contains(array.identity())) {
        boolean clear = words(array).contains("spike");
        if (array.is(Form.UNREADABLE) && clear) {
          found.add(new SpikeArrays(array, Optional.empty(), Optional.empty()));
        } else if (array.is(Form.LIST) ? words(array).stream().anyMatch(UNITS::contains) : array.isVector()) {
          of(array, arrays).ifPresent(found::add);
        }
        known.add(array.identity());
      }
    }
    if (found.isEmpty()) {
      apart(arrays).ifPresent(found::add);
    }
    found.removeIf(spikes -> spikes.times.is(Form.UNREADABLE) && found.stream().anyMatch(other -> !other.times.is(Form.UNREADABLE)));
    List<SpikeArrays> clear = found.stream().filter(spikes -> words(spikes.times).contains("spike")).toList();
    List<SpikeArrays> likely = clear.isEmpty() ? found : clear;
    int depth = likely.stream().mapToInt(spikes -> depth(spikes.times)).min().orElse(0);
    return likely.stream().filter(spikes -> depth(spikes.times) == depth).toList();
  }

  private static int depth(NamedArray array) {
    return (int) array.name().replaceFirst("^/", "").chars().filter(character -> character == '/').count();
  }

  private static Set<String> words(NamedArray array) {
    return Arrays.stream(array.name().split("/")).flatMap(part -> Spelling.of(part).words().stream()).collect(Collectors.toSet());
  }

  /** Times and units in different groups, if there is only one array of each. */
  private static Optional<SpikeArrays> apart(List<NamedArray> arrays) {
    List<NamedArray> times =
        arrays.stream().filter(array -> array.isVector() && array.rank(Meaning.SPIKE_TIME) >= 0 && words(array).contains("spike")).toList();
    List<NamedArray> units =
        arrays.stream().filter(array -> array.isVector() && array.rank(Meaning.SPIKE_UNIT) >= 0 && words(array).contains("spike")).toList();
    return times.size() == 1 && units.size() == 1 && times.getFirst().length() == units.getFirst().length()
        ? Optional.of(new SpikeArrays(times.getFirst(), Optional.of(units.getFirst()), Optional.empty()))
        : Optional.empty();
  }

  /** The unit of each spike, or else the number of spikes of each unit, or where the spikes of each unit end. */
  private static Optional<NamedArray> units(NamedArray times, List<NamedArray> arrays) throws IOException {
    String session = times.session(Meaning.SPIKE_TIME);
    Optional<NamedArray> labels = arrays.stream()
        .filter(
            array -> array.length() == times.length() && array.isVector() && array.group().equals(times.group())
                && !array.name().equals(times.name()) && array.rank(Meaning.SPIKE_UNIT) >= 0
                && array.session(Meaning.SPIKE_UNIT).equals(session))
        .min(Comparator.comparingInt(array -> array.rank(Meaning.SPIKE_UNIT)));
    if (labels.isPresent()) {
      return labels;
    }
    List<NamedArray> group = arrays.stream().filter(array -> array.group().equals(times.group())).limit(MAX_GROUP + 1L).toList();
    for (NamedArray array : group.size() > MAX_GROUP ? List.<NamedArray>of() : group) {
      if (array.is(Form.NUMBERS) && array.isVector() && array.length() > 1 && array.length() < times.length()
          && ranges(array, times.length()).isPresent()) {
        return Optional.of(array);
      }
    }
    return Optional.empty();
  }

  /** Where the spikes of each unit begin, if an array says so. */
  private static Optional<int[]> ranges(NamedArray array, long spikes) throws IOException {
    return SpikeRanges.of(array.numbers(), spikes, Spelling.of(array.last()).words().contains("index"));
  }

  /** The spikes with all arrays beside them that have a value for each. The times must be a vector. */
  LongTable labelled(double[] timesS, List<NamedArray> arrays) throws IOException {
    NamedArray own = units.orElse(times);
    UnitLabels labels =
        units.isPresent() ? UnitLabels.of(own) : new UnitLabels(new int[timesS.length], AttributeTable.ofRows(1).withConstant("id", "1"));
    String label = units.map(NamedArray::last).orElse("none");
    SpikeLabels unit = new SpikeLabels(label, timesS.length, spike -> labels.unitOfSpike()[spike], labels.units().texts("id"));
    List<SpikeLabels> columns = new ArrayList<>(List.of(unit));
    Optional<SpikeLabels> trial = Optional.empty();
    Map<String, NamedArray> byName = new HashMap<>();
    List<String> continuous = new ArrayList<>();
    for (NamedArray array : arrays) {
      boolean isTrial = trials.equals(Optional.of(array));
      boolean beside = array.isVector() && array.group().equals(own.group()) && array.length() == own.length() && array != own
          && array != times && array.rank(Meaning.SPIKE_TIME) < 0 && labels.units().rows() < timesS.length;
      if (isTrial || beside) {
        Optional<SpikeLabels> column = column(array, isTrial, unit);
        column.ifPresent(columns::add);
        trial = isTrial ? column : trial;
        byName.put(array.last(), array);
        if (column.isEmpty() && array.is(Form.NUMBERS)) {
          continuous.add(array.last());
        }
      }
    }
    LabelledSpikes rows = new LabelledSpikes(timesS, columns, unit, trial, own.group(), true);
    return new LongTable(own.file().path(), rows, times.last(), continuous, name -> numbers(byName.getOrDefault(name, own)));
  }

  private static IntToDoubleFunction numbers(NamedArray array) {
    try {
      double[] numbers = array.numbers();
      return row -> numbers[row];
    } catch (IOException e) {
      throw IoFailures.reading(array.file().path(), e);
    }
  }

  /** Reads an array; empty unless it is categorical. */
  private static Optional<SpikeLabels> column(NamedArray array, boolean required, SpikeLabels unit) throws IOException {
    SpikeLabels.Builder builder = new SpikeLabels.Builder(array.last(), required, unit.codes());
    Stream<?> values = array.is(Form.TEXTS) ? Stream.of(array.texts()) : Arrays.stream(array.numbers()).boxed();
    values.takeWhile(_ -> builder.isCategorical()).forEach(builder::add);
    return builder.isCategorical() ? Optional.of(builder.build()) : Optional.empty();
  }

  /** The times of each unit, if {@link SpikeRanges} give the units; otherwise empty. */
  Optional<SpikeLists> ranges() throws IOException {
    if (units.isEmpty() || units.get().length() == times.length()) {
      return Optional.empty();
    }
    int[] offsets = ranges(units.get(), times.length()).orElseThrow();
    double[] all = times.numbers();
    List<double[]> trains =
        IntStream.range(1, offsets.length).mapToObj(end -> Arrays.copyOfRange(all, offsets[end - 1], offsets[end])).toList();
    return Optional.of(new SpikeLists(trains.size(), 1, trains));
  }

  /** The trial of each spike. If there are as many trials as spikes, an array such as {@code trial_id} describes the trials. */
  private static Optional<NamedArray> trials(NamedArray times, List<NamedArray> arrays) {
    String session = times.session(Meaning.SPIKE_TIME);
    return arrays.stream()
        .filter(
            array -> array.length() == times.length() && array.is(times.form()) && !array.name().equals(times.name())
                && array.rank(Meaning.SPIKE_TRIAL) >= 0 && array.session(Meaning.SPIKE_TRIAL).equals(session))
        .filter(
            array -> words(array).contains("spike") || times.isVector() && arrays.stream()
                .noneMatch(other -> other != array && other.length() == array.length() && Descriptions.isOf(other, AxisNames.TRIAL)))
        .min(Comparator.comparingInt(array -> array.rank(Meaning.SPIKE_TRIAL)));
  }

  /** What the names say of the session; the same for all arrays of one. */
  String session() {
    return times.session(Meaning.SPIKE_TIME);
  }

  /** What chooses this recording with {@code --dataset}: its group, or the array if there is none. */
  private String choice() {
    return session().equals(times.group()) && !times.group().replace("/", "").isEmpty()
        ? times.group().replaceFirst("/$", "")
        : times.name();
  }
}
