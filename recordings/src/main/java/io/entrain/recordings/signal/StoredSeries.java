package io.entrain.recordings.signal;

import io.entrain.files.DataFileException;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import io.entrain.recordings.session.storage.NamedArray;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a file says about one of its arrays as a signal. No values are read.
 *
 * @param group the arrays of its group
 */
record StoredSeries(NamedArray array, List<NamedArray> group) {
  static final String DATA = "data";
  static final String TIMESTAMPS = "timestamps";
  static final String COLUMNS = "columns";

  Optional<NamedArray> beside(String name) {
    return group.stream().filter(each -> each.last().equals(name)).findFirst();
  }

  boolean isTimes() {
    return Meaning.BIN_TIME.fits(array.last());
  }

  long rows() {
    return array.isVector() || array.shape().length == 0 ? array.length() : array.shape()[0];
  }

  /** The first time of a series of NWB, which has its rate as an attribute. */
  Optional<NamedArray> startingTime() {
    return beside("starting_time").filter(_ -> !isTimes());
  }

  /** The vector with the time of each row. */
  Optional<NamedArray> times() {
    return group.stream().filter(each -> !isTimes() && array.shape().length < 3 && each.isVector() && each.length() == rows())
        .filter(each -> Meaning.BIN_TIME.fits(each.last())).findFirst();
  }

  /** The number beside it that is a sampling rate, unless the group has the activity, whose rate it then is. */
  Optional<NamedArray> rate() {
    boolean ofActivity = group.stream().filter(each -> !each.name().equals(array.name()) && !Meaning.BIN_TIME.fits(each.last())).anyMatch(
        each -> each.is(NamedArray.Form.LIST)
            || Stream.of(Meaning.SPIKE_TIME, Meaning.COUNTS, Meaning.RATES)
                .anyMatch(meaning -> each.length() > 1 && each.rank(meaning) >= 0));
    return group.stream().filter(each -> !ofActivity && isRate(each)).findFirst();
  }

  private static boolean isRate(NamedArray array) {
    return array.is(NamedArray.Form.NUMBERS) && array.length() == 1 && Meaning.SAMPLING_RATE.fits(array.last());
  }

  /** Whether an array has the rate of another one, or the names of its channels. */
  static boolean isDescription(NamedArray array) {
    return isRate(array) || array.last().equals(COLUMNS);
  }

  /** Whether an array says where its times belong or when they end, which only a table can use. */
  static boolean qualifiesTimes(NamedArray array) {
    return Stream.of(Meaning.TRIAL, Meaning.END_OF_TRIAL, Meaning.DURATION_OF_TRIAL).anyMatch(meaning -> meaning.fits(array.last()));
  }

  /** The member of a TsGroup of pynapple to which each row belongs. */
  Optional<NamedArray> members() {
    return beside("index").filter(each -> each.length() == rows() && beside("keys").isPresent());
  }

  /** The kind that NWB states by the type of a series, or by its continuity. */
  Optional<SignalKind> stated() {
    if (isOfType(array.group(), "IntervalSeries")) {
      return Optional.of(SignalKind.INTERVALS);
    }
    String continuity = array.file() instanceof Hdf5Arrays arrays ? arrays.attribute(array.name(), "continuity").orElse("") : "";
    return switch (continuity) {
      case "continuous" -> Optional.of(continuous());
      case "step" -> Optional.of(SignalKind.HELD);
      case "instantaneous" -> Optional.of(SignalKind.EVENTS);
      default -> Optional.empty();
    };
  }

  SignalKind continuous() {
    return SignalRows.continuousIn(array.file().unit(array.name()).orElse(array.last()));
  }

  /** Whether it is filed with the events of an NWB file, where people keep other series, too. */
  boolean isAmongEvents() {
    return isOfType(array.group().replaceFirst("[^/]+/$", ""), "BehavioralEvents");
  }

  private boolean isOfType(String path, String type) {
    String node = path.replaceFirst("(?<=.)/$", "");
    try {
      return array.file() instanceof Hdf5Arrays arrays && arrays.file().hasAttribute(node, "neurodata_type")
          && arrays.file().textAttribute(node, "neurodata_type").equals(type);
    } catch (DataFileException _) {
      return false; // a group in another file
    }
  }

  /** Whether a group is a table of intervals, as in NWB or pynapple. */
  static boolean hasIntervals(List<NamedArray> group) {
    List<String> names = group.stream().map(NamedArray::last).toList();
    return Meaning.BEGINNING_OF_TRIAL.in(names).isPresent() && Meaning.END_OF_TRIAL.in(names).isPresent()
        && Meaning.BIN_TIME.in(names).isEmpty();
  }
}
