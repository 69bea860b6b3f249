package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.hdf5.Shapes;
import io.entrain.recordings.ColumnMeaning;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.TimeScale;
import io.entrain.recordings.signal.SignalRows.Channels;
import io.entrain.recordings.signal.SignalRows.Form;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** A signal in an array of NWB, pynapple, NumPy, MATLAB or HDF5. */
final class SignalArrays {
  /** The share by which the length of a row may differ from the usual interval of its times. */
  private static final double TOLERANCE = 0.02;

  private final SignalSource source;
  private final SignalWindows windows;
  private final StoredSeries series;
  private final NamedArray array;
  private final Consumer<String> notes;
  private final int rows;

  SignalArrays(SignalSource source, StoredSeries series, SignalWindows windows, Consumer<String> notes) {
    this.source = source;
    this.windows = windows;
    this.series = series;
    this.notes = notes;
    array = series.array().readable();
    rows = (int) series.rows();
  }

  /** {@code wanted}: the kind as which it will be read, if that is known. */
  SignalRows rows(Optional<SignalKind> wanted) throws IOException {
    if (series.startingTime().isPresent()) {
      return atRate(series.startingTime().get());
    } else if (series.times().isPresent()) {
      return withTimes(series.times().get(), wanted.or(series::stated).equals(Optional.of(SignalKind.EVENTS)));
    } else if (array.last().equals(StoredSeries.DATA) && series.beside(StoredSeries.TIMESTAMPS).isPresent() && source.binS().isEmpty()) {
      throw source.refusal("has the shape " + Shapes.describe(array.shape()) + ", but needs a row of channels for each of its timestamps");
    }
    double[] values = array.numbers();
    long[] shape = array.shape();
    int trials = windows.table().rows();
    boolean vector = array.isVector() && source.binS().isEmpty();
    boolean mayBeSamples = !series.isTimes() && (source.binS().isPresent() || wanted.isEmpty()
        ? !vector || !ColumnMeaning.namesTimes(array.last())
        : wanted.get() != SignalKind.EVENTS && wanted.get() != SignalKind.INTERVALS && !(vector && rows == trials));
    double binS = mayBeSamples ? lengthOfRowS(vector) : source.binS().orElse(windows.timing().binWidthS());
    if (vector && Arrays.equals(shape, new long[] {1, 2}) && wanted.equals(Optional.of(SignalKind.INTERVALS)) && values[0] < values[1]) {
      return boxes(new double[] {values[0]}, new double[] {values[1]});
    } else if (series.isTimes() && array.isVector() || vector && wanted.orElse(SignalKind.EVENTS) == SignalKind.EVENTS) {
      return events(values, wanted.isPresent());
    } else if (vector && rows == trials) {
      return ofTrials(Vectors.of(2 * trials, i -> values[i / 2]), new long[] {trials, 2}, windows.timing().lengthS() / 2);
    }
    long[] ofTrials = trials == 1 && shape.length < 3 ? new long[] {1, rows, values.length / Math.max(1, rows)} : shape;
    boolean mayHaveTimes = trials == 1
        ? source.binS().isPresent() || !fitsTrials(ofTrials, binS)
        : rows != trials || values.length == 2 * rows && !fitsTrials(shape, binS);
    if (shape.length == 2 && !array.isVector() && mayHaveTimes) {
      Optional<SignalRows> timed = withTimeColumn(columns(values, 0, rows, (int) shape[1]), wanted);
      if (timed.isPresent()) {
        return timed.get();
      }
    }
    if (source.binS().isEmpty() || rows == 0 || ofTrials.length == 3 || ofTrials.length == 2 && ofTrials[0] == trials) {
      return ofTrials(values, ofTrials, binS);
    }
    Channels channels = channels(values);
    return onOneClock(channels.names(), Form.NUMBERS, series.stated(), Track.ofBins(binS, channels.values()));
  }

  /** That which the user gives, or else the bin of the recording. A sampling rate in the file must agree with it. */
  private double lengthOfRowS(boolean vector) throws IOException {
    double binS = source.binS().orElse(windows.timing().binWidthS());
    double rateHz = rateHz();
    if (!(rateHz > 0)) {
      return binS;
    } else if (!vector && Math.abs(binS * rateHz - 1) < TOLERANCE) {
      return 1 / rateHz;
    }
    throw source.refusal(
        ("has no times, and %s in its file says %s Hz. If its rows begin at time 0, or with the window of each trial, give their length as "
            + "@%sms. %s").formatted(
                series.rate().orElseThrow().last(), AttributeTable.cell(rateHz), AttributeTable.cell(Math.rint(1e9 / rateHz) / 1e6),
                vector
                    ? "If it has the times of events in seconds, say so with `signal_kind`"
                    : "If that is the rate of something else, save the signal in a file of its own"));
  }

  /** NaN if the file has no sampling rate beside the array. */
  private double rateHz() throws IOException {
    Optional<NamedArray> rate = series.rate();
    return rate.isPresent() ? rate.get().numbers()[0] : Double.NaN;
  }

  private SignalRows atRate(NamedArray start) throws IOException {
    double rateHz = array.file().numberAttribute(start.name(), "rate");
    if (!(rateHz > 0)) {
      throw source.refusal("needs a rate above 0 as an attribute of " + start.name());
    }
    double firstS = start.numbers()[0];
    requireAgreement(firstS, 1 / rateHz);
    Channels channels = channels(array.numbers());
    return onOneClock(channels.names(), Form.NUMBERS, series.stated(), Track.atRate(firstS, rateHz, channels.values()));
  }

  /** {@code inAnyOrder}: whether the rows are events, whose times need not ascend. */
  private SignalRows withTimes(NamedArray times, boolean inAnyOrder) throws IOException {
    double[] stored = times.numbers();
    double interval = source.binS().isEmpty() ? 0 : Quantiles.of(Track.changes(stored)).median();
    boolean countsSamples = rateHz() > 0 && rows > 1 && Arrays.stream(Track.changes(stored)).allMatch(change -> change == 1);
    double unitS = TimeScale.secondsPerUnit(times, countsSamples ? 1 / rateHz() : unitThatFits(interval).orElse(1));
    requireAgreement(rows == 0 ? 0 : unitS * stored[0], unitS * interval);
    double[] timesS = scaled(stored, unitS);
    if (array.is(NamedArray.Form.TEXTS)) {
      return labelled(timesS, array);
    } else if (series.members().isPresent()) {
      if (!array.isVector()) {
        throw source.refusal("is a TsGroup whose members have several channels; give each of them as a signal of its own");
      }
      return events(timesS, Channels.ofLabels(source, List.of(series.members().get().texts()), array.numbers()), Form.NUMBERS);
    }
    Channels channels = channels(array.numbers());
    Track track = track(timesS, channels.values(), inAnyOrder);
    boolean events = series.isAmongEvents() && track.intervalS() > Series.MAX_GAP_S
        && channels.values().stream().flatMapToDouble(Arrays::stream).allMatch(value -> value > 0);
    return onOneClock(channels.names(), Form.NUMBERS, series.stated().or(() -> Optional.of(SignalKind.EVENTS).filter(_ -> events)), track);
  }

  /** The unit in which an interval is the length of a row that the user has given, s. */
  private OptionalDouble unitThatFits(double interval) {
    return DoubleStream.of(1, 1e-3, 1e-6).filter(unitS -> Math.abs(interval * unitS / source.binS().orElse(Double.NaN) - 1) < TOLERANCE)
        .findFirst();
  }

  /** With a length of the rows, the user says that they begin at time 0. */
  private void requireAgreement(double firstS, double intervalS) {
    if (source.binS().isPresent() && (unitThatFits(intervalS).orElse(0) != 1 || Math.abs(firstS) > (1 + TOLERANCE) * intervalS)) {
      throw source.refusal(
          "has times in its file, which begin at %s and are %s apart; leave out the length after @"
              .formatted(Track.seconds(firstS), Track.seconds(intervalS)));
    }
  }

  /** A first column that ascends has the times if nothing else could, or if it advances by the length of a row. */
  private Optional<SignalRows> withTimeColumn(List<double[]> columns, Optional<SignalKind> wanted) throws IOException {
    double[] first = columns.getFirst();
    double[] changes = Track.changes(first);
    OptionalDouble unitS = source.binS().isEmpty() ? OptionalDouble.of(1) : unitThatFits(Quantiles.of(changes).median());
    boolean mayCount = source.binS().isEmpty() && Arrays.stream(changes).allMatch(change -> change == 1);
    if (rows < 2 || unitS.isEmpty() || mayCount || !Arrays.stream(changes).allMatch(change -> change > 0)) {
      return Optional.empty();
    }
    List<double[]> values = columns.subList(1, columns.size());
    double[] timesS = scaled(first, unitS.getAsDouble());
    boolean pairs = values.size() == 1 && source.binS().isEmpty() && IntStream.range(0, rows)
        .allMatch(row -> values.getFirst()[row] > first[row] && (row + 1 == rows || values.getFirst()[row] <= first[row + 1]));
    if (pairs && wanted.orElse(SignalKind.INTERVALS) == SignalKind.INTERVALS) {
      return Optional.of(boxes(timesS, values.getFirst()));
    }
    notes.accept("its first column ascends, and is taken for the times");
    return Optional.of(onOneClock(names(values.size()), Form.NUMBERS, series.stated(), Track.of(timesS, values)));
  }

  private SignalRows boxes(double[] startsS, double[] stopsS) {
    Track boxes = Intervals.boxes(Indices.all(startsS.length), startsS, stopsS, Channels.ofOnes(source, startsS.length).values(), false);
    return onOneClock(List.of(source.name()), Form.BOXES, Optional.of(SignalKind.INTERVALS), boxes);
  }

  /** {@code known}: whether the user says that they are events, so that their order does not matter. */
  private SignalRows events(double[] stored, boolean known) throws IOException {
    double[] timesS = scaled(stored, TimeScale.secondsPerUnit(array, 1));
    if (series.isTimes() && series.members().isPresent()) {
      return labelled(timesS, series.members().get());
    } else if (!known && Arrays.stream(Track.changes(Vectors.defined(timesS))).anyMatch(change -> change < 0)) {
      throw source.refusal(
          series.beside(array.last() + "_index").isPresent()
              ? "has times that count anew in each row of its table; give a table with the columns trial and time_from_start_time"
              : "is a vector without times, so it must have the times of events in ascending order. If it has the values of %d bins "
                  .formatted(rows) + "from time 0 on, add their length, such as @10ms");
    }
    return events(timesS, Channels.ofOnes(source, rows), Form.TIMES);
  }

  private SignalRows labelled(double[] timesS, NamedArray labels) throws IOException {
    Channels ones = Channels.ofOnes(source, rows);
    return events(timesS, rows == 0 ? ones : Channels.ofLabels(source, List.of(labels.texts()), ones.values().getFirst()), Form.LABELS);
  }

  private SignalRows events(double[] timesS, Channels channels, Form form) {
    int[] timed = Indices.where(rows, row -> Double.isFinite(timesS[row]));
    return onOneClock(channels.names(), form, Optional.of(SignalKind.EVENTS), Track.sorted(timed, timesS, channels.values()));
  }

  private Track track(double[] timesS, List<double[]> channels, boolean inAnyOrder) {
    for (int row = 0; row < timesS.length; row++) {
      if (!Double.isFinite(timesS[row])) {
        throw source.refusal("has a sample without a time");
      } else if (!inAnyOrder && row > 0 && timesS[row] < timesS[row - 1]) {
        throw source
            .refusal("its times must ascend, but one is " + Track.seconds(timesS[row]) + "; if it has events, say so with `signal_kind`");
      }
    }
    return inAnyOrder ? Track.sorted(Indices.all(rows), timesS, channels) : Track.of(timesS, channels);
  }

  private SignalRows onOneClock(List<String> channels, Form form, Optional<SignalKind> stated, Track track) {
    windows.requireOneClock(source, false);
    return new SignalRows(channels, form, stated, continuous(channels), Collections.nCopies(windows.used().length, track), windows.fromS());
  }

  private SignalKind continuous(List<String> channels) {
    return series.continuous().isAngle() ? series.continuous() : SignalRows.continuousIn(channels);
  }

  private boolean fitsTrials(long[] shape, double binS) {
    return shape.length >= 2 && shape.length <= 3 && shape[0] == windows.table().rows()
        && Math.abs(shape[1] - windows.timing().lengthS() / binS) <= 1e-6;
  }

  private SignalRows ofTrials(double[] values, long[] shape, double binS) throws IOException {
    int trials = windows.table().rows();
    if (!fitsTrials(shape, binS) || values.length == 0) {
      String bins = AttributeTable.cell(Math.rint(1e6 * windows.timing().lengthS() / binS) / 1e6);
      String start = (trials == 1 ? "(" : "(" + trials + " trials, ") + bins + " bins";
      throw source.refusal(
          ("has the shape %s and no times, so it must be %s) or %2$s, channels), with the window in bins of %s. Give another length of "
              + "its rows as in @10ms, or a table with times").formatted(Shapes.describe(array.shape()), start, Track.seconds(binS)));
    }
    int bins = (int) shape[1];
    int channels = values.length / trials / bins;
    List<String> names = names(channels);
    List<Track> tracks = Arrays.stream(windows.used()).mapToObj(trial -> Track.ofBins(binS, columns(values, trial * bins, bins, channels)))
        .toList();
    return new SignalRows(names, Form.NUMBERS, series.stated(), continuous(names), tracks, new double[tracks.size()]);
  }

  private Channels channels(double[] values) throws IOException {
    int count = Math.max(1, values.length / Math.max(1, rows));
    Optional<NamedArray> conversion = series.beside("channel_conversion").filter(_ -> array.last().equals(StoredSeries.DATA));
    if (conversion.isPresent()) {
      double[] factors = conversion.get().numbers();
      if (factors.length != count) {
        throw source.refusal("has %d channels, so its channel_conversion must have as many numbers".formatted(count));
      }
      double stated = array.file().numberAttribute(array.name(), "offset");
      double offset = Double.isNaN(stated) ? 0 : stated; // NWB adds it after all factors
      return new Channels(
          names(count), columns(Vectors.of(values.length, i -> (values[i] - offset) * factors[i % count] + offset), 0, rows, count));
    }
    return new Channels(names(count), columns(values, 0, rows, count));
  }

  private List<String> names(int channels) throws IOException {
    SignalRows.requireFewChannels(source, channels);
    Optional<NamedArray> names = series.beside(StoredSeries.COLUMNS).filter(each -> each.isVector() && each.length() == channels);
    return names.isPresent() ? List.of(names.get().texts()) : IntStream.rangeClosed(1, channels).mapToObj(Integer::toString).toList();
  }

  /** Some rows of a matrix, by column. */
  private static List<double[]> columns(double[] matrix, int firstRow, int count, int width) {
    return IntStream.range(0, width).mapToObj(column -> Vectors.of(count, row -> matrix[(firstRow + row) * width + column])).toList();
  }

  private static double[] scaled(double[] times, double unitS) {
    return Arrays.stream(times).map(time -> unitS * time).toArray();
  }
}
