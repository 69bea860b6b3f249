package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.CalciumImaging;
import io.entrain.attributes.EqualValues;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Joins blocks in which the same units were recorded one after the other. Units are matched by their ids. */
public final class RecordingBlocks {
  private static final String ID = "id";
  /** Blocks with their own clocks are put this far apart, so that no window reaches from one into the next, s. */
  private static final double PAUSE_S = 4096;
  /** Fewer spikes could follow each other by chance. */
  private static final int MIN_SPIKES = 20;

  private final List<Recording> blocks;
  private final List<String> names;
  /** For each block, the position of each of its units among all units. */
  private final List<int[]> positions = new ArrayList<>();
  private final AttributeTable units;

  private RecordingBlocks(List<Recording> blocks, List<String> names) {
    this.blocks = blocks;
    this.names = names;
    List<String> ids = blocks.stream().flatMap(block -> block.units().texts(ID).stream()).distinct().toList();
    Map<String, Integer> rows = new HashMap<>();
    ids.stream().sorted(AttributeTable::compareCells).forEach(id -> rows.put(id, rows.size()));
    for (Recording block : blocks) {
      int[] own = block.units().texts(ID).stream().mapToInt(rows::get).toArray();
      require(Arrays.stream(own).distinct().count() == own.length, "the ids of the units repeat within a block");
      require(
          block.getClass() == blocks.getFirst().getClass() && block.hasOneClock() == blocks.getFirst().hasOneClock(),
          "all must have spike times or all bins, and all for the whole block or all by trial");
      positions.add(own);
    }
    units = describeUnits(ids.size());
  }

  /**
   * Joins blocks. They share a clock if they have the same trials or none, and follow each other. Otherwise, each has its own trials.
   *
   * @param names a name of each, for messages and for a new column of the trials
   * @throws ConfigException if they cannot be such blocks
   */
  public static Recording join(List<Recording> blocks, List<String> names) {
    RecordingBlocks all = new RecordingBlocks(blocks, names);
    return blocks.getFirst() instanceof BinnedRecording first ? all.bins(first) : all.spikes();
  }

  /** Whether some units have the same id, and fire only one after the other. {@code ids}: one for each unit of the recording. */
  public static boolean followEachOther(SpikeRecording joined, List<String> ids) {
    return joined.times().length >= MIN_SPIKES * 2 && successions(joined, ids).distinct().toList().equals(List.of(true));
  }

  /** For each unit that has the id of an earlier one, whether it begins to fire after that one has ended. */
  private static Stream<Boolean> successions(SpikeRecording joined, List<String> ids) {
    IntToDoubleFunction firstS = unit -> joined.times()[joined.offsets()[unit]];
    return IntStream.range(0, ids.size()).filter(unit -> joined.spikes(unit) > 0).boxed()
        .sorted(Comparator.comparingDouble(firstS::applyAsDouble)).collect(Collectors.groupingBy(ids::get)).values().stream().flatMap(
            same -> IntStream.range(1, same.size())
                .mapToObj(i -> firstS.applyAsDouble(same.get(i)) >= joined.times()[joined.offsets()[same.get(i - 1) + 1] - 1]));
  }

  private void require(boolean condition, String reason) {
    if (!condition) {
      throw new ConfigException(
          "--blocks: %s cannot be blocks of the same units: %s. Without this option, they are separate sessions"
              .formatted(SafeText.list(names, 3, SafeText::printable), reason));
    }
  }

  /** The area of a unit must be the same in all blocks. Other attributes, such as its amplitude, become unknown where they differ. */
  private AttributeTable describeUnits(int count) {
    AttributeTable all = AttributeTable.concatenate(blocks.stream().map(Recording::units).toList());
    int[] unitOfRow = positions.stream().flatMapToInt(Arrays::stream).toArray();
    AttributeTable table = AttributeTable.ofRows(count);
    for (String column : all.columns()) {
      String[] cells = Collections.nCopies(count, "").toArray(String[]::new);
      BitSet differing = new BitSet();
      for (int row = 0; row < unitOfRow.length; row++) {
        String known = cells[unitOfRow[row]];
        String text = all.textOr(column, row, known);
        if (known.isEmpty()) {
          cells[unitOfRow[row]] = text;
        } else if (!EqualValues.areEqual(known, text)) {
          require(
              !column.equalsIgnoreCase("area") && !column.equals(CalciumImaging.ASSUMED_RATE),
              "unit %s has the %s %s and %s"
                  .formatted(SafeText.quoted(all.text(ID, row)), column, SafeText.quoted(known), SafeText.quoted(text)));
          differing.set(unitOfRow[row]);
        }
      }
      differing.stream().forEach(unit -> cells[unit] = "");
      table = table.with(column, cells);
    }
    return table;
  }

  private Recording spikes() {
    Recording first = blocks.getFirst();
    if (blocks.stream().allMatch(
        block -> SimultaneousRecordings.difference(first, block)
            .or(() -> TrialAgreement.difference(first.trials(), block.trials(), _ -> true))
            .isEmpty())) {
      SpikeRecording joined = (SpikeRecording) SimultaneousRecordings.join(blocks, names, _ -> true);
      if (successions(joined, joined.units().texts(ID)).allMatch(Boolean::booleanValue)) {
        return merge(List.of(joined), List.of(positions.stream().flatMapToInt(Arrays::stream).toArray()), joined.trials());
      }
    }
    double[] shiftsS = shiftsS();
    List<SpikeRecording> shifted = new ArrayList<>();
    for (int i = 0; i < blocks.size(); i++) {
      SpikeRecording block = (SpikeRecording) blocks.get(i);
      require(
          block.hasOneClock() || i == 0 || !continuesNumbers(block, blocks.get(i - 1)),
          "they seem to be parts of one table of spikes; list all of its trials with --trials");
      shifted.add((block.hasOneClock() ? block.observedOnly(recordedPeriod(block)) : block).shifted(shiftsS[i]));
    }
    return merge(shifted, positions, trials(shiftsS));
  }

  /** Whether a block of spikes by trial has no spikes in the trials that the block before it has, or begins within the last of them. */
  private static boolean continuesNumbers(SpikeRecording block, Recording previous) {
    long silent = Arrays.stream(block.trials().event(Trials.STOP)).filter(stopS -> stopS < block.firstS()).count();
    String last = previous.trials().table().texts("trial").getLast();
    return previous.trials().count() > 2
        && (silent >= previous.trials().count() - 1 || !last.isEmpty() && last.equals(block.trials().table().texts("trial").getFirst()));
  }

  /** The time from the first to the last spike, and the trials that reach into it. */
  private static ObservedTimes recordedPeriod(SpikeRecording block) {
    double[] startsS = block.trials().event(Trials.START);
    double[] stopsS = block.trials().event(Trials.STOP);
    double[] active = {block.firstS(), block.lastS()};
    Stream<double[]> trials = IntStream.range(0, startsS.length).filter(i -> stopsS[i] > active[0] && startsS[i] < active[1])
        .mapToObj(i -> new double[] {startsS[i], stopsS[i]});
    return ObservedTimes.ofAll(block.units().rows(), Stream.concat(Stream.of(active), trials).toArray(double[][]::new));
  }

  /** A unit that a block lacks counts as silent in it, because a table of spikes cannot list such a unit. */
  private SpikeRecording merge(List<SpikeRecording> parts, List<int[]> targets, Trials trials) {
    List<List<double[]>> trains = Stream.<List<double[]>>generate(ArrayList::new).limit(units.rows()).toList();
    List<List<double[]>> observed = Stream.<List<double[]>>generate(ArrayList::new).limit(units.rows()).toList();
    for (int i = 0; i < parts.size(); i++) {
      SpikeRecording part = parts.get(i);
      int[] target = targets.get(i);
      BitSet missing = new BitSet();
      missing.set(0, units.rows());
      for (int unit = 0; unit < target.length; unit++) {
        trains.get(target[unit]).add(Arrays.copyOfRange(part.times(), part.offsets()[unit], part.offsets()[unit + 1]));
        observed.get(target[unit]).addAll(intervals(part.observed(), unit));
        missing.clear(target[unit]);
      }
      missing.stream().forEach(unit -> observed.get(unit).addAll(intervals(part.observed(), 0)));
    }
    int[] offsets = new int[units.rows() + 1];
    Arrays.setAll(offsets, i -> i == 0 ? 0 : offsets[i - 1] + trains.get(i - 1).stream().mapToInt(train -> train.length).sum());
    double[] times = trains.stream().flatMap(List::stream).flatMapToDouble(Arrays::stream).toArray();
    SpikeRecording.sort(times, offsets);
    return new SpikeRecording(
        units, trials, times, offsets,
        parts.getFirst().observed().isAlways()
            ? ObservedTimes.ALWAYS
            : ObservedTimes.of(observed.stream().map(own -> own.toArray(double[][]::new)).toArray(double[][][]::new)));
  }

  private static List<double[]> intervals(ObservedTimes times, int unit) {
    double[] bounds = times.isAlways() ? new double[0] : times.bounds()[unit];
    return IntStream.range(0, bounds.length / 2).mapToObj(i -> Arrays.copyOfRange(bounds, 2 * i, 2 * i + 2)).toList();
  }

  /** What is added to the times of each block, in whole seconds. */
  private double[] shiftsS() {
    require(
        blocks.stream().allMatch(block -> block.trials().count() > 0),
        "they overlap in time, so each needs its own trials, in the column trials of a table for --sessions");
    double[] shiftsS = new double[blocks.size()];
    for (int i = 1; i < shiftsS.length; i++) {
      shiftsS[i] = shiftsS[i - 1] + Math.ceil(span(blocks.get(i - 1)).getMax() - span(blocks.get(i)).getMin()) + PAUSE_S;
    }
    return shiftsS;
  }

  private static DoubleSummaryStatistics span(Recording block) {
    return DoubleStream.concat(DoubleStream.of(block.firstS(), block.lastS()), Arrays.stream(block.trials().event(Trials.START)))
        .filter(Double::isFinite).summaryStatistics();
  }

  private Trials trials(double[] shiftsS) {
    List<Trials> all = blocks.stream().map(Recording::trials).toList();
    double unit = all.getFirst().secondsPerUnit();
    require(all.stream().allMatch(own -> own.secondsPerUnit() == unit), "the times of their trials have different units");
    AttributeTable table = AttributeTable.concatenate(all.stream().map(Trials::table).toList());
    for (String column : table.columns()) {
      if (table.texts(column).stream().anyMatch(text -> !text.isEmpty() && Double.isNaN(Condition.number(text)))) {
        table = new EqualValues(all.stream().map(own -> own.table().texts(column)).toList()).canonical(table, column);
      }
    }
    String[] blockOfTrial = IntStream.range(0, all.size()).boxed()
        .flatMap(i -> Collections.nCopies(all.get(i).count(), names.get(i)).stream()).toArray(String[]::new);
    double[] clocksS = IntStream.range(0, shiftsS.length).boxed()
        .flatMapToDouble(i -> IntStream.range(0, all.get(i).count()).mapToDouble(trial -> shiftsS[i] + all.get(i).clockS(trial))).toArray();
    return new Trials(table.has("block") ? table : table.with("block", blockOfTrial), unit, clocksS);
  }

  private Recording bins(BinnedRecording first) {
    List<BinnedRecording> all = blocks.stream().map(BinnedRecording.class::cast).toList();
    require(all.stream().allMatch(block -> block.units().rows() == units.rows()), "they have different units");
    require(
        all.stream().allMatch(
            block -> block.binWidthS() == first.binWidthS() && (first.hasOneClock()
                || block.bins() == first.bins() && Arrays.equals(block.segments().startS(), first.segments().startS()))),
        "their bins differ");
    float[] counts = new float[Math.toIntExact(all.stream().mapToLong(block -> block.counts().length).sum())];
    int[] firstRows = new int[all.size() + 1];
    for (int i = 0; i < all.size(); i++) {
      float[] own = all.get(i).counts();
      for (int at = 0; at < own.length; at++) {
        counts[(firstRows[i] + at / units.rows()) * units.rows() + positions.get(i)[at % units.rows()]] = own[at];
      }
      firstRows[i + 1] = firstRows[i] + own.length / units.rows();
    }
    if (!first.hasOneClock()) {
      double[] zerosS = all.stream().flatMapToDouble(block -> Arrays.stream(block.zeroS())).toArray();
      return new BinnedRecording(units, trials(new double[0]), zerosS, first.segments(), first.binWidthS(), first.bins(), counts);
    }
    boolean oneClock = all.stream().allMatch(block -> block.trials().count() == 0)
        && IntStream.range(1, all.size()).allMatch(i -> all.get(i).firstS() > all.get(i - 1).lastS() - first.binWidthS() / 2);
    double[] shiftsS = oneClock ? new double[all.size()] : shiftsS();
    List<Integer> indices = IntStream.range(0, all.size()).boxed().toList();
    Segments segments = new Segments(
        indices.stream().flatMapToInt(i -> Arrays.stream(all.get(i).segments().firstBins()).map(bin -> bin + firstRows[i])).toArray(),
        indices.stream().flatMapToDouble(i -> Arrays.stream(all.get(i).segments().startS()).map(time -> time + shiftsS[i])).toArray());
    return new BinnedRecording(units, trials(shiftsS), new double[1], segments, first.binWidthS(), firstRows[all.size()], counts);
  }
}
