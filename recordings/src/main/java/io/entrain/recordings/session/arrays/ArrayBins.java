package io.entrain.recordings.session.arrays;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.bins.BinLayout;
import io.entrain.recordings.session.bins.BinnedTable;
import io.entrain.recordings.session.bins.ImagingTraces;
import io.entrain.recordings.session.bins.StatedValues;
import io.entrain.recordings.session.bins.StoredTimeAxis;
import io.entrain.recordings.session.reading.AreaColumn;
import io.entrain.recordings.session.reading.Axes;
import io.entrain.recordings.session.reading.AxisNames;
import io.entrain.recordings.session.reading.BinTimes;
import io.entrain.recordings.session.reading.PossibleAxes;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.Descriptions;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NamedArray.Form;
import io.entrain.recordings.session.storage.NumberGrid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Settles the axes, times, values, units and trials of an array of binned activity, or of a list of them.
 *
 * @param arrays all of the file
 */
record ArrayBins(
    NamedArray array, List<NamedArray> arrays, Descriptions descriptions, Optional<PynappleFile> pynapple, ReadingOptions options,
    ReadingLog log) {
  private static final Set<String> HERTZ = Set.of("hz", "spikes/s", "1/s", "sp/s");
  private static final Set<String> SPIKES = Set.of("spikes", "spike", "counts", "count", "spikes/bin");
  private static final AttributeTable NO_FIELDS = AttributeTable.ofRows(0);

  /** {@code tables}: the array itself, or the elements of the list. */
  BinLayout of(List<NumberGrid> tables) throws IOException {
    if (!array.is(Form.LIST)) {
      return ofTable(tables.getFirst().values());
    }
    return tables.stream().anyMatch(table -> table.shape().length == 3) ? ofConditions(tables) : ofMatrices(tables);
  }

  /** A list with a matrix for each trial, or for each unit. Other arrays of the same structure describe these. */
  private BinLayout ofMatrices(List<NumberGrid> matrices) throws IOException {
    if (matrices.stream().anyMatch(matrix -> matrix.values().length == 0 || matrix.shape().length != 2)) {
      throw new ConfigException(
          array.name() + " has trials without activity, or with other dimensions; each must have a matrix of units and times");
    }
    boolean sameRows = matrices.stream().mapToInt(NumberGrid::rows).distinct().count() == 1;
    boolean sameColumns = matrices.stream().mapToInt(NumberGrid::columns).distinct().count() == 1;
    if (!sameRows && !sameColumns) {
      throw new ConfigException(array.name() + " has matrices that differ in both dimensions; all trials must have the same units");
    }
    long[] shape = {
      matrices.size(), matrices.stream().mapToInt(NumberGrid::rows).max().orElse(0),
      matrices.stream().mapToInt(NumberGrid::columns).max().orElse(0)};
    // Trials may differ in their length, and units in their number of trials.
    Predicate<Axes> explainsSizes =
        axes -> sameRows && sameColumns || axes.position(axes.position(Axes.TRIAL) == 0 ? Axes.TIME : Axes.TRIAL) == (sameRows ? 2 : 1);
    boolean ofGpfa = array.last().equals("spikes") && array.file().names().contains(array.group() + "trialId");
    ReadingOptions given = options.axes().map(ArrayBins::withAxisOfList).map(options::withAxes).orElse(options);
    AttributeTable named = descriptions.trials();
    Axes axes =
        new PossibleAxes(array.name(), shape, List.of("trial,unit,time", "trial,time,unit", "unit,trial,time", "unit,time,trial"))
            .keepNamed(array.file().dimensions(array.name()), given, log).keep(explainsSizes)
            .keepLength(Axes.TRIAL, descriptions.countTrials(named, options))
            .keepLength(Axes.UNIT, descriptions.rows(AxisNames.UNIT)).keep(each -> !ofGpfa || each.equals(Axes.of("trial,unit,time")))
            .settle(given.axes());
    if (!explainsSizes.test(axes)) {
      throw new ConfigException("--axes " + axes + ": the matrices of " + array.name() + " differ in length along another axis");
    }
    BinnedTable table = BinnedTable.stacked(array.name(), sameColumns ? matrices : matrices.stream().map(NumberGrid::transposed).toList());
    List<String> order = axes.order();
    boolean ofTrials = axes.position(Axes.TRIAL) == 0;
    AttributeTable fields = descriptions.fields(matrices.size(), ofTrials ? Role.TRIAL_COLUMN : Role.UNIT_COLUMN);
    return layout(
        table, sameColumns ? axes : new Axes(List.of(order.get(0), order.get(2), order.get(1))), ofTrials ? NO_FIELDS : fields,
        ofTrials ? Descriptions.joined(fields, named) : named, Optional.empty());
  }

  /** The user may name only the axes of the matrices. The list then has the third one. */
  private static String withAxisOfList(String given) {
    List<String> order = Axes.of(given).order();
    return order.size() != 2 ? given : (order.contains(Axes.UNIT) ? Axes.TRIAL : Axes.UNIT) + "," + given;
  }

  /** A list with an array of three axes for each condition. Other arrays of the same length describe the conditions. */
  private BinLayout ofConditions(List<NumberGrid> tables) throws IOException {
    if (tables.stream().anyMatch(each -> each.shape().length > 3)) {
      throw new ConfigException(
          array.name() + " has arrays with more than three axes; save one with trials, time and units for each condition");
    }
    List<long[]> shapes = tables.stream().filter(each -> each.values().length > 0).map(ArrayBins::withThreeAxes).toList();
    Predicate<Axes> hasSameUnits = axes -> shapes.stream().mapToInt(shape -> axes.length(Axes.UNIT, shape)).distinct().count() == 1;
    AttributeTable named = descriptions.trials();
    int count = options.trials().separate().map(Trials::count).orElse(named.rows());
    Axes axes = PossibleAxes.ofBins(array.name(), shapes.getFirst()).keep(hasSameUnits)
        .keep(each -> shapes.stream().mapToInt(shape -> each.length(Axes.TRIAL, shape)).sum() == count)
        .keepLength(Axes.UNIT, descriptions.rows(AxisNames.UNIT)).settle(options.axes());
    if (!hasSameUnits.test(axes)) {
      throw new ConfigException("--axes " + axes + ": " + array.name() + " would have arrays with different numbers of units");
    }
    List<NumberGrid> trials = new ArrayList<>();
    IntStream.Builder conditionOfTrial = IntStream.builder();
    for (int condition = 0; condition < tables.size(); condition++) {
      BinnedTable own = new BinnedTable(array.name(), withThreeAxes(tables.get(condition)), tables.get(condition).values());
      for (int trial = 0; own.values().length > 0 && trial < axes.length(Axes.TRIAL, own.shape()); trial++) {
        trials.add(own.trial(axes, trial));
        conditionOfTrial.add(condition);
      }
    }
    log.note(array.name() + " has an array for each condition; the column condition of the trials numbers them from 1");
    AttributeTable conditions =
        AttributeTable.ofRows(tables.size()).with("condition", IntStream.rangeClosed(1, tables.size()).asDoubleStream().toArray())
            .with(descriptions.fields(tables.size(), Role.TRIAL_COLUMN));
    return layout(
        BinnedTable.stacked(array.name(), trials), Axes.of("trial,time,unit"), NO_FIELDS,
        Descriptions.joined(conditions.select(conditionOfTrial.build().toArray()), named), Optional.empty());
  }

  /** MATLAB leaves out a last axis of length 1. */
  private static long[] withThreeAxes(NumberGrid array) {
    long[] shape = {1, 1, 1};
    System.arraycopy(array.shape(), 0, shape, 0, array.shape().length);
    return shape;
  }

  private BinLayout ofTable(double[] values) throws IOException {
    if (options.values().isEmpty() && ImagingTraces.isFluorescence(array) && unit().filter(HERTZ::contains).isEmpty()) {
      throw ImagingTraces.refusal(array.name());
    }
    Optional<StoredTimeAxis> stored = StoredTimeAxis.find(array, arrays);
    stored.ifPresent(time -> log.use(time.array().name(), Role.BIN_TIMES));
    AttributeTable trials = descriptions.trials();
    Axes axes = axes(stored, options.trials().separate().orElseGet(() -> Trials.of(trials, options.trialUnit())));
    int bins = axes.length(Axes.TIME, array.shape());
    Optional<BinTimes> times = Optional.empty();
    if (stored.isPresent() && stored.get().fits(bins)) {
      times = stored.get().read(bins, pynapple.isPresent(), options, log);
    } else {
      stored.ifPresent(time -> log.leaveOut(time.array().name(), "it does not have a time for each of the " + bins + " bins"));
    }
    try {
      return layout(new BinnedTable(array.name(), array.shape(), values), axes, NO_FIELDS, trials, times);
    } catch (ConfigException e) {
      throw times.isEmpty() && options.binLengthS().isEmpty() ? withStoredWidth(e) : e;
    }
  }

  private Axes axes(Optional<StoredTimeAxis> stored, Trials trials) throws IOException {
    long[] shape = array.shape();
    boolean isSeries = pynapple.isPresent() || stored.filter(time -> time.isOfSeries(array)).isPresent();
    double storedSpanS = stored.isPresent() ? stored.get().spanS(options) : Double.NaN;
    return PossibleAxes.ofBins(array.name(), shape).keepNamed(array.file().dimensions(array.name()), options, log)
        .keep(axes -> !isSeries || axes.position(Axes.TIME) == 0 && axes.position(Axes.UNIT) > 0)
        .keepLength(Axes.UNIT, descriptions.rows(AxisNames.UNIT))
        .keep(
            axes -> trials.count() == 0 || axes.length(Axes.TRIAL, shape) == trials.count()
                || axes.length(Axes.TRIAL, shape) == 1 && mayContain(trials, axes.length(Axes.TIME, shape), storedSpanS))
        .keep(axes -> stored.filter(time -> time.fits(axes.length(Axes.TIME, shape))).isPresent()).settle(options.axes());
  }

  /** Whether so many consecutive bins last at least half as long as the trials are spread. The last trials may lie beyond them. */
  private boolean mayContain(Trials trials, int bins, double storedSpanS) {
    DoubleSummaryStatistics eventsS = Stream.of(options.ids().alignment(), Trials.START).filter(trials.table()::has).limit(1)
        .flatMapToDouble(column -> Arrays.stream(trials.event(column))).filter(Double::isFinite).summaryStatistics();
    double durationS =
        options.binLengthS().map(widthS -> bins * widthS).orElse(storedSpanS);
    boolean tooShort = 2 * durationS < eventsS.getMax() - eventsS.getMin() && !(storedSpanS > durationS);
    return eventsS.getCount() > 0 && !tooShort;
  }

  /** Names a scalar such as {@code bin_size}. It is not used unasked: it has no unit, and may be the width of another analysis. */
  private ConfigException withStoredWidth(ConfigException refusal) throws IOException {
    for (NamedArray other : arrays) {
      if (other.is(Form.NUMBERS) && other.length() == 1 && other.last().matches("(?i)bin_?(size|width).*")) {
        return new ConfigException(
            "%s; the file has %s = %s, which may be the length of a bin"
                .formatted(refusal.getMessage(), other.name(), AttributeTable.cell(other.numbers()[0])),
            refusal);
      }
    }
    return refusal;
  }

  /** {@code fields}: of a structure with an element for each unit. */
  private BinLayout layout(BinnedTable table, Axes axes, AttributeTable fields, AttributeTable trials, Optional<BinTimes> times)
      throws IOException {
    AttributeTable described =
        AreaColumn.added(descriptions.units(axes.length(Axes.UNIT, table.shape()), false).with(fields.without("id")));
    AttributeTable units = CellDecisions.added(pynapple.isPresent() ? pynapple.get().named(described, log) : described, array, arrays, log);
    ReadingOptions known = withValues(table.values()).withAxes(axes.toString());
    if (times.isEmpty() && known.values().equals(Optional.of(Values.DECONVOLVED))) {
      known.binWidthS().ifPresent(frameS -> requireExactFrames(frameS, axes.length(Axes.TIME, table.shape())));
    }
    return BinLayout.of(table, units, Trials.of(trials, options.trialUnit()), times, known);
  }

  /** Frames of 33 ms are probably those of 30 Hz, and the difference adds up. */
  private static void requireExactFrames(double frameS, int frames) {
    double hz = Math.rint(1 / frameS);
    double driftS = Math.abs(frameS - 1 / hz) * frames;
    if (Math.rint(1000 / hz) / 1000 == frameS && driftS > frameS) {
      throw new ConfigException(
          String.format(
              Locale.ROOT,
              "--source-bin %.0fms: if this stands for %.0f Hz, it misplaces the last frame by %.2f s; give --sampling-rate %2$.0f in its "
                  + "place, or --sampling-rate %.6f if the length is exact",
              1000 * frameS, hz, driftS, 1 / frameS));
    }
  }

  private Optional<String> unit() {
    return array.file().unit(array.name()).map(text -> text.toLowerCase(Locale.ROOT));
  }

  /** The options with what the unit, the name or the format of the array says of its values. */
  private ReadingOptions withValues(double[] values) throws IOException {
    if (unit().filter(SPIKES::contains).isPresent()) {
      return options.withStatedValues(Values.COUNTS, log);
    } else if (unit().filter(HERTZ::contains).isPresent()) {
      return options.withStatedValues(Values.RATES, log);
    } else if (ImagingTraces.isDeconvolved(array.name(), array.file().names())) {
      return options.withStatedValues(Values.DECONVOLVED, log);
    }
    return pynapple.isPresent()
        ? StatedValues.ofWholeNumbers(values, options, log)
        : StatedValues.ofName(array.name(), values, options, log);
  }
}
