package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.hdf5.Shapes;
import io.entrain.recordings.SignalLayout.Signal;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.storage.ArrayFile;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.TimeScale;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A signal in a file with arrays: NWB, pynapple, NumPy, MATLAB or HDF5. */
final class SignalArrays {
  private final SignalSource source;
  private final SignalWindows windows;
  private final List<NamedArray> arrays;
  private final NamedArray array;

  SignalArrays(SignalSource source, ArrayFile file, SignalWindows windows) throws IOException {
    this.source = source;
    this.windows = windows;
    arrays = NamedArray.of(file);
    array = chosen(file).readable();
  }

  /** A group of NWB or a file of pynapple stands for its values, or for its times if it has none. */
  private NamedArray chosen(ArrayFile file) {
    String part = source.part();
    List<String> names = part.isEmpty() ? List.of("d", "t") : List.of(part, part + "/data", part + "/timestamps");
    for (String name : names) {
      List<NamedArray> exact = arrays.stream().filter(each -> each.name().equals(name)).toList();
      List<NamedArray> found = exact.isEmpty() ? arrays.stream().filter(each -> each.name().endsWith("/" + name)).toList() : exact;
      if (found.size() > 1) {
        throw source.refusal("may be any of these; give its whole path: " + SafeText.list(found, 5, NamedArray::name));
      } else if (found.size() == 1) {
        return found.getFirst();
      }
    }
    if (part.isEmpty() && arrays.size() == 1) {
      return arrays.getFirst();
    }
    throw source.refusal(
        "must be a column of the trials, a file, or one of the arrays of " + file.path() + ": "
            + SafeText.list(arrays, 20, NamedArray::name));
  }

  private Optional<NamedArray> beside(String name) {
    return arrays.stream().filter(each -> each.name().equals(array.group() + name)).findFirst();
  }

  /** {@code events}: whether the signal is known to be a list of events; empty if only the file can tell. */
  SignalWindows.Cut cut(Optional<Boolean> events) throws IOException {
    double[] values = array.numbers();
    long[] shape = array.shape();
    int rows = array.isVector() ? values.length : (int) shape[0];
    Optional<double[]> timesS = timesS(rows);
    if (timesS.isPresent()) {
      int channels = rows == 0 ? 1 : values.length / rows;
      SignalReader.requireAscending(source, timesS.get(), "");
      return onOneClock(signal(channels), new Samples(timesS.get(), values, channels));
    } else if (array.isVector() && events.orElse(source.binS().isEmpty())) {
      return events(values);
    }
    boolean single = windows.table().rows() == 1;
    boolean ofTrials = single || shape.length == 3 || shape.length == 2 && shape[0] == windows.table().rows();
    if (!ofTrials && source.binS().isPresent() && rows > 0) {
      int channels = values.length / rows;
      return onOneClock(signal(channels), Samples.ofBins(0, source.binS().getAsDouble(), values, channels));
    }
    return ofTrials(values, single && shape.length < 3 ? new long[] {1, rows, values.length / Math.max(1, rows)} : shape);
  }

  /** The times of the rows, if the file has them beside the array: a vector, or a first time with a rate as in NWB. */
  private Optional<double[]> timesS(int rows) throws IOException {
    if (source.binS().isPresent() || Meaning.BIN_TIME.fits(array.last())) {
      return Optional.empty();
    }
    List<NamedArray> vectors = arrays.stream()
        .filter(each -> each.group().equals(array.group()) && each.isVector() && Meaning.BIN_TIME.fits(each.last())).toList();
    Optional<NamedArray> start = beside("starting_time");
    if (start.isPresent()) {
      double firstS = start.get().numbers()[0];
      double rateHz = array.file().numberAttribute(start.get().name(), "rate");
      return Optional.of(Vectors.of(rows, row -> firstS + row / rateHz));
    }
    for (NamedArray times : vectors) {
      if (times.length() == rows && array.shape().length < 3) {
        return Optional.of(seconds(times, times.numbers()));
      }
    }
    return Optional.empty();
  }

  private static double[] seconds(NamedArray times, double[] stored) {
    double unitS = TimeScale.secondsPerUnit(times, 1);
    return Arrays.stream(stored).map(time -> unitS * time).toArray();
  }

  private SignalWindows.Cut events(double[] stored) {
    double[] timesS = seconds(array, Vectors.defined(stored));
    if (IntStream.range(1, timesS.length).anyMatch(i -> timesS[i] < timesS[i - 1])) {
      throw source.refusal(
          "is a vector without times, so it must have the times of events in ascending order. If it has the values of %d bins from time 0 "
              .formatted(stored.length) + "on, add their length, such as @10ms");
    }
    return onOneClock(new Signal(source.name(), true, List.of(source.name())), new Samples(timesS, Vectors.of(timesS.length, _ -> 1), 1));
  }

  private SignalWindows.Cut onOneClock(Signal signal, Samples samples) {
    windows.requireOneClock(source, false);
    return windows.cut(source, signal, _ -> samples, windows.fromS());
  }

  private SignalWindows.Cut ofTrials(double[] values, long[] shape) throws IOException {
    int trials = windows.table().rows();
    double binS = source.binS().orElse(windows.timing().binWidthS());
    double bins = windows.timing().lengthS() / binS;
    if (shape.length < 2 || shape.length > 3 || shape[0] != trials || Math.abs(shape[1] - bins) > 1e-6 || values.length == 0) {
      String start = (trials == 1 ? "(" : "(" + trials + " trials, ") + AttributeTable.cell(Math.rint(1e6 * bins) / 1e6) + " bins";
      throw source.refusal(
          ("has the shape %s and no times, so it must be %s) or %2$s, channels), with the window in bins of %s. Give another length of "
              + "its rows as in @10ms, or a table with times").formatted(Shapes.describe(array.shape()), start, Samples.seconds(binS)));
    }
    int size = values.length / trials;
    int channels = size / (int) shape[1];
    return windows.cut(
        source, signal(channels), trial -> Samples.ofBins(0, binS, Arrays.copyOfRange(values, trial * size, (trial + 1) * size), channels),
        new double[trials]);
  }

  private Signal signal(int channels) throws IOException {
    SignalReader.requireFewChannels(source, channels);
    Optional<NamedArray> names = beside("columns").filter(each -> each.isVector() && each.length() == channels);
    return new Signal(
        source.name(), false,
        names.isPresent() ? List.of(names.get().texts()) : IntStream.rangeClosed(1, channels).mapToObj(Integer::toString).toList());
  }
}
