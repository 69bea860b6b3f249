package io.entrain.recordings.session.bins;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.spikes.LabelledSpikes;
import io.entrain.recordings.session.spikes.SpikeIds;
import io.entrain.recordings.session.spikes.SpikeLabels;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A table whose rows are the bins of all units, if other columns or the times divide it into trials.
 *
 * @param rows the times as the file has them, with the columns that are no units
 * @param time the name of the column with the times
 */
public record WideTrials(Path file, LabelledSpikes rows, String time) {
  /** Numbers the runs of ascending times; empty unless there are several, and all begin with the same time. */
  public static Optional<SpikeLabels> restarts(double[] times) {
    int[] runs = new int[times.length];
    for (int row = 1; row < times.length; row++) {
      boolean restarts = times[row] <= times[row - 1];
      if (restarts && (times[row] != times[0] || times[row - 1] == times[0] || row + 1 == times.length)) {
        return Optional.empty();
      }
      runs[row] = runs[row - 1] + (restarts ? 1 : 0);
    }
    List<String> numbers = IntStream.rangeClosed(1, runs[runs.length - 1] + 1).mapToObj(Integer::toString).toList();
    return Optional.of(new SpikeLabels("trial", runs.length, row -> runs[row], numbers)).filter(_ -> numbers.size() > 1);
  }

  /**
   * Settles the meaning of the table.
   *
   * @param values the activity, {@code [row * units + unit]}
   * @param certain whether the names of the columns show that they are units
   * @throws DataFileException if the rows are no bins
   */
  public BinLayout layout(double[] values, AttributeTable units, boolean certain, ReadingOptions options, ReadingLog log) {
    LabelledSpikes scaled = RowTimes.inSeconds(rows, options);
    double[] timesS = scaled.timesS();
    List<SpikeLabels> known = rows.trialParts(options.ids());
    double stepS = new ClockTimes(timesS, timesS.length, rows.combine(known)).stepS().orElseThrow(this::unequalSteps);
    RowKey key = RowKey.find(timesS, stepS, known, rows.columns(), options.ids());
    List<SpikeLabels> parts = RowKey.joined(key.added(), known);
    Optional<SpikeLabels> unknown =
        key.added().stream().filter(column -> !RowKey.isOfTrials(column, options.ids()) && !certain).findFirst();
    boolean mayOmitZeros =
        units.rows() == 1 && key.occupancy().fill() < 1 && Arrays.stream(values).allMatch(value -> value > 0 && value % 1 == 0);
    if (key.occupancy().fill() < Occupancy.MIN_COMPLETE || mayOmitZeros) {
      throw unequalSteps();
    } else if (unknown.isPresent()) {
      throw Question.refusal(
          "the same time occurs with several values of " + unknown.get().name()
              + "; say with --unit-id that they are units, or with --trial-id that they are trials",
          List.of(SpikeIds.answer("--unit-id", List.of(unknown.get())), SpikeIds.answer("--trial-id", parts)));
    } else if (!key.occupancy().isUnique()) {
      throw new DataFileException(
          file, "has several lines for " + time + " " + AttributeTable.cell(rows.timesS()[key.occupancy().repeatedRow()]),
          "a bin must occur once in each trial");
    }
    RowBins bins = new RowBins(file, RowTrials.of(scaled, parts, stepS, true, options, log), stepS);
    double[] activity = bins.layOut(units.rows(), false, options, log);
    for (int row = 0; row < timesS.length; row++) {
      System.arraycopy(values, row * units.rows(), activity, bins.place(row) * units.rows(), units.rows());
    }
    return bins.layout(String.valueOf(file.getFileName()), activity, units, time, options, log);
  }

  private DataFileException unequalSteps() {
    return new DataFileException(file, "the steps of " + time + " differ within trials", "all steps must be equal, apart from gaps");
  }
}
