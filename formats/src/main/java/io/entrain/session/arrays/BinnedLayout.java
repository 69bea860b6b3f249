package io.entrain.session.arrays;

import io.entrain.attributes.AttributeTable;
import io.entrain.session.Meaning;
import io.entrain.session.Misreading.Assumed;
import io.entrain.session.Recording;
import io.entrain.session.Segments;
import io.entrain.session.Trials;
import io.entrain.session.bins.BinnedTable;
import io.entrain.session.bins.ConditionArrays;
import io.entrain.session.bins.ImagingTraces;
import io.entrain.session.bins.StoredTimeAxis;
import io.entrain.session.bins.TimeAxis;
import io.entrain.session.bins.TrialMatrices;
import io.entrain.session.reading.AreaColumn;
import io.entrain.session.reading.AxisNames;
import io.entrain.session.reading.BinTimes;
import io.entrain.session.reading.MissingOption;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.ReadingOptions.Values;
import io.entrain.session.reading.Role;
import io.entrain.session.storage.NamedArray;
import io.entrain.session.storage.NumberGrid;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads an array of binned activity with what its file says of its axes, times, units and trials. */
record BinnedLayout(NamedArray array, Descriptions descriptions, Optional<PynappleFile> pynapple, ReadingOptions options, ReadingLog log) {
  /** The axes of the activity of a single unit. */
  private static final Set<String> RASTER_AXES = Set.of("trial,time", "time,trial");
  private static final Set<String> HERTZ = Set.of("hz", "spikes/s", "1/s", "sp/s");
  private static final Set<String> SPIKES = Set.of("spikes", "spike", "counts", "count", "spikes/bin");

  /** Reads a list with a matrix for each trial. Other arrays of the same structure describe the trials. */
  Recording ofTrials(List<NumberGrid> matrices) throws IOException {
    BinnedTable table = TrialMatrices.join(array.name(), matrices, options, log);
    AttributeTable named = descriptions.trials();
    AttributeTable others = descriptions.unnamed(array.group(), matrices.size(), Role.TRIAL_COLUMN);
    AttributeTable trials = named.rows() == matrices.size() ? others.with(named) : others;
    return recording(table, trials, Segments.from(0), options.withAxes("trial,time,unit"));
  }

  /** Reads a list with an array of three axes for each condition. Other arrays of the same length describe the conditions. */
  Recording ofConditions(List<NumberGrid> arrays) throws IOException {
    ConditionArrays joined = ConditionArrays.join(array.name(), arrays, options, log);
    double[] numbers = IntStream.rangeClosed(1, arrays.size()).asDoubleStream().toArray();
    AttributeTable conditions = AttributeTable.ofRows(arrays.size()).with("condition", numbers)
        .with(descriptions.unnamed(array.group(), arrays.size(), Role.TRIAL_COLUMN));
    AttributeTable trials = conditions.select(joined.conditionOfTrial());
    AttributeTable named = descriptions.trials();
    return recording(
        joined.table(), named.rows() == trials.rows() ? trials.with(named) : trials, Segments.from(0), options.withAxes("trial,time,unit"));
  }

  /** Reads an array with two or three axes. {@code arrays}: all of the file. */
  Recording ofTable(double[] values, List<NamedArray> arrays) throws IOException {
    if (options.values().isEmpty() && ImagingTraces.isFluorescence(array)
        && array.file().unit(array.name()).filter(unit -> HERTZ.contains(unit.toLowerCase(Locale.ROOT))).isEmpty()) {
      throw ImagingTraces.refusal(array.name());
    }
    if (array.shape().length == 2 && options.axes().filter(RASTER_AXES::contains).isPresent()) {
      BinnedTable raster = new BinnedTable(array.name(), new long[] {array.shape()[0], array.shape()[1], 1}, values);
      return recording(raster, descriptions.trials(), Segments.from(0), options.withAxes(options.axes().get() + ",unit"));
    }
    BinnedTable table = new BinnedTable(array.name(), array.shape(), values);
    ReadingOptions named = TimeAxis.named(array.file().dimensions(array.name()), options, log);
    int trials = descriptions.rows(AxisNames.TRIAL);
    Optional<StoredTimeAxis> stored = StoredTimeAxis.find(array, TimeAxis.positions(table, named)[1], arrays)
        .filter(time -> array.shape().length == 2 || time.axis() != 0 || time.array().length() != trials);
    int bins = stored.map(time -> Math.toIntExact(array.shape()[time.axis()])).orElse(0);
    ReadingOptions known =
        TimeAxis.of(table, Map.of("trial", trials, "time", bins, "unit", descriptions.rows(AxisNames.UNIT)), named, log);
    int axis = TimeAxis.positions(table, known)[1];
    Optional<BinTimes> times = Optional.empty();
    if (stored.isPresent() && stored.get().axis() == axis) {
      double originS = pynapple.isPresent() ? pynapple.get().timeSupport()[0][0] : 0;
      times = stored.get().read(Math.toIntExact(array.shape()[axis]), originS, known, log);
    }
    if (times.isEmpty() && known.binWidthS().isEmpty() && known.samplingHz().isEmpty()) {
      refuseWithStoredWidth(arrays);
    }
    return recording(
        table, descriptions.trials(), times.map(BinTimes::segments).orElse(Segments.from(0)),
        times.map(found -> known.withBin(found.binWidthS())).orElse(known));
  }

  /** Names a scalar such as {@code bin_size}. It is not used unasked: it has no unit, and may be the width of another analysis. */
  private void refuseWithStoredWidth(List<NamedArray> arrays) throws IOException {
    for (NamedArray other : arrays) {
      if (other.is(NamedArray.Form.NUMBERS) && other.length() == 1 && other.last().matches("(?i)bin_?(size|width).*")) {
        throw MissingOption.refusal(
            "--source-bin", "10ms", "%s does not say how long its bins are; the file has %s = %s, which may be their length"
                .formatted(array.name(), other.name(), AttributeTable.cell(other.numbers()[0])));
      }
    }
  }

  private Recording recording(BinnedTable table, AttributeTable trials, Segments segments, ReadingOptions known) throws IOException {
    AttributeTable described = AreaColumn.added(descriptions.units(table.units(known), false));
    AttributeTable units = pynapple.isPresent() ? pynapple.get().named(described, log) : described;
    return table.recording(units, Trials.of(trials, options.trialUnit()), segments, withValues(known), log);
  }

  /** The options with what the unit or the name of the array says of its values. */
  private ReadingOptions withValues(ReadingOptions known) throws IOException {
    Optional<String> unit = array.file().unit(array.name()).map(text -> text.toLowerCase(Locale.ROOT));
    if (unit.filter(SPIKES::contains).isPresent()) {
      return known.withStatedValues(Values.COUNTS, log);
    } else if (unit.filter(HERTZ::contains).isEmpty() && ImagingTraces.isDeconvolved(array.name(), array.file().names())) {
      return known.withStatedValues(Values.DECONVOLVED, log);
    }
    ReadingOptions named =
        BinnedTable.withNamedValues(array.name(), unit.map(HERTZ::contains).orElse(array.rank(Meaning.RATES) >= 0), known, log);
    unit.ifPresent(_ -> log.assume(Assumed.NOTHING));
    return named;
  }
}
