package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.format.ArrayFiles;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.storage.NamedArray;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A signal that a file offers.
 *
 * @param part what names it in a {@link SignalSource}
 * @param kind empty if the file does not state it
 * @param arrays the names of the arrays that belong to it
 */
public record SignalOffer(String part, Optional<SignalKind> kind, List<String> arrays) {
  /** The series, events and intervals among the arrays of a file. {@code used}: the arrays that are something else. */
  public static List<SignalOffer> in(Path file, Set<String> used) {
    try {
      return !ArrayFiles.hasArrays(file)
          ? List.of()
          : ArrayFiles.read(
              file, new ReadingLog(),
              arrays -> NamedArray.of(arrays).stream().filter(array -> !used.contains(array.name()) && array.refusal().isEmpty())
                  .collect(Collectors.groupingBy(NamedArray::group, LinkedHashMap::new, Collectors.toList())).values().stream()
                  .flatMap(SignalOffer::inGroup).toList());
    } catch (DataFileException _) {
      return List.of(); // reading it as a recording has said what is wrong
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** The columns of a table that may be a signal; none if it has no times, or names units. */
  public static List<SignalOffer> in(AttributeTable table) {
    List<String> times = SignalTable.timeColumns(table);
    if (times.size() != 1 || Meaning.SPIKE_UNIT.in(table.columns()).isPresent()) {
      return List.of();
    }
    return table.columns().stream().filter(name -> !times.contains(name) || table.columns().size() == 1)
        .filter(name -> !Meaning.TRIAL.fits(name)).map(name -> new SignalOffer(name, Optional.empty(), List.of())).toList();
  }

  private static Stream<SignalOffer> inGroup(List<NamedArray> group) {
    String whole = group.getFirst().group().replaceAll("^/|/$", "");
    List<String> names = group.stream().map(NamedArray::name).toList();
    StoredSeries any = new StoredSeries(group.getFirst(), group);
    Optional<NamedArray> data = any.beside(StoredSeries.DATA);
    if (!whole.isEmpty() && data.isPresent()) {
      return Stream.of(new StoredSeries(data.get(), group)).filter(SignalOffer::isSeries).map(each -> of(whole, each, names));
    } else if (!whole.isEmpty() && group.size() == 1 && any.beside(StoredSeries.TIMESTAMPS).isPresent()) {
      return Stream.of(new SignalOffer(whole, Optional.of(SignalKind.EVENTS), names));
    } else if (any.beside("start_time").isPresent() && StoredSeries.hasIntervals(group) && !whole.endsWith("invalid_times")) {
      return Stream.of(new SignalOffer(whole, Optional.of(SignalKind.INTERVALS), names));
    }
    return group.stream().map(array -> new StoredSeries(array, group)).filter(each -> each.times().isPresent() && isSeries(each))
        .map(each -> of(each.array().name().replaceFirst("^/", ""), each, List.of(each.array().name(), each.times().orElseThrow().name())));
  }

  private static boolean isSeries(StoredSeries series) {
    return series.rows() > 1 && series.array().shape().length < 3 && series.array().length() / series.rows() <= SignalReader.MAX_CHANNELS
        && !series.array().is(NamedArray.Form.LIST) && (series.startingTime().isPresent() || series.times().isPresent());
  }

  private static SignalOffer of(String part, StoredSeries series, List<String> arrays) {
    return new SignalOffer(part, series.stated().or(() -> Optional.of(series.continuous()).filter(SignalKind::isAngle)), arrays);
  }
}
