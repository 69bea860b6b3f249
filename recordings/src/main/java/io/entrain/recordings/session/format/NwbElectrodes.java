package io.entrain.recordings.session.format;

import io.entrain.hdf5.NumericDataset;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The electrodes of the units of an NWB file, as rows of its table of electrodes. The column {@code electrodes} has no order, and NeuroConv
 * lists all electrodes of the recording in it. So a unit whose electrodes differ lies at its peak channel.
 */
final class NwbElectrodes {
  static final String TABLE = "/general/extracellular_ephys/electrodes/";
  private static final String LISTED = "electrodes";
  private static final String WAVEFORMS = "waveform_mean";

  /** Columns of units with the {@code id} of the peak channel, best first. The Allen Institute uses the first. */
  private static final List<String> PEAK_IDS = List.of("peak_channel_id", "peak_electrode_id", "electrode_id");

  /** Columns of NeuroConv with the row of the peak channel. */
  private static final List<String> PEAK_ROWS = List.of("max_electrode", "max_channel");

  private final NwbTable units;
  private final ReadingLog log;
  private final int[][] listed;
  private final List<int[]> statedPeaks;
  private final Map<Integer, OptionalInt> peaks = new HashMap<>();

  NwbElectrodes(NwbTable units, int count, ReadingLog log) {
    this.units = units;
    this.log = log;
    this.statedPeaks = statedPeaks(units, count);
    this.listed = new int[count][0];
    if (units.has(LISTED)) {
      log.use(units.group() + LISTED, Role.UNIT_COLUMN);
      int[] all = Arrays.stream(units.numbers(LISTED)).mapToInt(row -> (int) row).toArray();
      int[] offsets = units.hasOffsets(LISTED) ? units.offsets(LISTED, all.length) : IntStream.rangeClosed(0, all.length).toArray();
      for (int unit = 0; unit < Math.min(count, offsets.length - 1); unit++) {
        listed[unit] = Arrays.copyOfRange(all, offsets[unit], offsets[unit + 1]);
      }
    }
  }

  /** The row of the peak channel of each unit, from each column that states it; negative if there is none. */
  private static List<int[]> statedPeaks(NwbTable units, int count) {
    Hdf5Arrays arrays = units.arrays();
    List<Double> ids = arrays.has(TABLE + "id") ? Arrays.stream(arrays.numbers(TABLE + "id")).boxed().toList() : List.of();
    Stream<int[]> byId = PEAK_IDS.stream().filter(column -> !ids.isEmpty() && units.hasNumbers(column))
        .map(column -> Arrays.stream(units.numbers(column)).mapToInt(ids::indexOf).toArray());
    Stream<int[]> byRow = PEAK_ROWS.stream().filter(column -> units.hasNumbers(column) && units.hasRowsOfTable(column))
        .map(column -> Arrays.stream(units.numbers(column)).mapToInt(row -> row >= 0 ? (int) row : -1).toArray());
    return Stream.concat(byId, byRow).filter(rows -> rows.length == count).toList();
  }

  /** Whether the file says anything about the electrodes of its units. */
  boolean areKnown() {
    return units.has(LISTED) || !statedPeaks.isEmpty();
  }

  /**
   * The cell of a unit in a column of the electrodes, which is an empty text if the unit has none.
   *
   * @return empty if its electrodes differ in this column, and its peak channel is not known
   */
  Optional<String> cell(List<String> column, int unit) {
    List<String> cells = Arrays.stream(listed[unit]).mapToObj(row -> at(column, row)).distinct().toList();
    if (cells.size() == 1) {
      return Optional.of(cells.getFirst());
    }
    OptionalInt peak = peaks.computeIfAbsent(unit, this::peak);
    return peak.isPresent() || cells.isEmpty() ? Optional.of(at(column, peak.orElse(-1))) : Optional.empty();
  }

  private static String at(List<String> column, int row) {
    return row >= 0 && row < column.size() ? column.get(row) : "";
  }

  private OptionalInt peak(int unit) {
    OptionalInt stated = statedPeaks.stream().mapToInt(rows -> rows[unit])
        .filter(row -> row >= 0 && (listed[unit].length == 0 || Arrays.stream(listed[unit]).anyMatch(own -> own == row))).findFirst();
    return stated.isPresent() || !units.hasNumbers(WAVEFORMS) ? stated : largestWaveform(unit);
  }

  /** The electrode with the largest amplitude from trough to peak. Waveforms have the axes units, samples and listed electrodes. */
  private OptionalInt largestWaveform(int unit) {
    NumericDataset waveforms = units.arrays().stored(units.group() + WAVEFORMS);
    long[] shape = waveforms.shape();
    int electrodes = listed[unit].length;
    if (shape.length != 3 || shape[0] != listed.length || shape[2] != electrodes) {
      return OptionalInt.empty();
    }
    log.use(units.group() + WAVEFORMS, Role.UNIT_COLUMN);
    double[] waveform = new double[Math.toIntExact(shape[1] * electrodes)];
    waveforms.read((long) unit * waveform.length, waveform, 0, waveform.length);
    OptionalInt largest = OptionalInt.empty();
    double largestAmplitude = 0;
    for (int electrode = 0; electrode < electrodes; electrode++) {
      double trough = Double.POSITIVE_INFINITY;
      double peak = Double.NEGATIVE_INFINITY;
      for (int sample = electrode; sample < waveform.length; sample += electrodes) {
        if (!Double.isNaN(waveform[sample])) {
          trough = Math.min(trough, waveform[sample]);
          peak = Math.max(peak, waveform[sample]);
        }
      }
      if (peak - trough > largestAmplitude) {
        largestAmplitude = peak - trough;
        largest = OptionalInt.of(listed[unit][electrode]);
      }
    }
    return largest;
  }
}
