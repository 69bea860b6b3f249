package io.entrain.session.bins;

import io.entrain.config.ConfigException;
import io.entrain.session.reading.Doubt;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.storage.NumberGrid;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The activity of several trials as a matrix for each, which may differ in length. GPFA and DataHigh keep it so: a row for each unit. */
public final class TrialMatrices {
  private TrialMatrices() {}

  /**
   * The matrices as one table with the axes trials, time and units.
   *
   * @throws ConfigException if the trials have different units
   */
  public static BinnedTable join(String name, List<NumberGrid> trials, ReadingOptions options, ReadingLog log) {
    List<NumberGrid> filled = trials.stream().filter(trial -> trial.values().length > 0).toList();
    if (filled.size() < trials.size() || filled.stream().anyMatch(trial -> trial.shape().length != 2)) {
      throw new ConfigException(
          name + " has trials without activity, or with other dimensions; each must have a matrix of units and times");
    }
    boolean sameRows = trials.stream().mapToInt(NumberGrid::rows).distinct().count() == 1;
    boolean sameColumns = trials.stream().mapToInt(NumberGrid::columns).distinct().count() == 1;
    if (!sameRows && !sameColumns) {
      throw new ConfigException(name + " has matrices that differ in both dimensions; all trials must have the same units");
    }
    boolean unitsFirst = options.axes().map(axes -> axes.matches("\\s*(trials?\\s*,\\s*)?unit.*")).orElse(sameRows);
    log.note(
        name + " has a matrix for each trial, whose " + (unitsFirst ? "rows" : "columns") + " are taken as units; --axes "
            + (unitsFirst ? "time,unit" : "unit,time") + " says otherwise");
    BinnedTable table = BinnedTable.ofTrials(name, unitsFirst ? trials.stream().map(NumberGrid::transposed).toList() : trials);
    if (sameRows && sameColumns && options.axes().isEmpty()) {
      List<Doubt.Reading> readings = Stream.of("time,unit", "unit,time").map(Doubt.Reading::ofAxes).toList();
      new AxisEvidence(table, Map.of("trial", trials.size())).doubt()
          .map(
              doubt -> new Doubt(
                  name + " has matrices whose columns differ like units, and their rows less", readings, doubt.needsChoice()))
          .ifPresent(log::doubt);
    }
    return table;
  }
}
