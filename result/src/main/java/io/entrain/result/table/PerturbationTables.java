package io.entrain.result.table;

import io.entrain.perturbation.Effect;
import io.entrain.perturbation.Effect.PeriodEffect;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupCounts;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationResults.NeuronSet;
import io.entrain.perturbation.TaskEffects;
import io.entrain.perturbation.TaskPosition;
import io.entrain.perturbation.TimeBins;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Attachment;
import io.entrain.result.CsvTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The results of a perturbation as CSV files. Neurons and tasks count from 1, times from the end of the stimulus. */
public final class PerturbationTables {
  private PerturbationTables() {}

  /** With recorded trials, bins also get their time from the event. */
  public static List<Attachment> of(PerturbationResults results, Optional<RecordedTrials> recorded) {
    Clock clock = new Clock(results.bins(), recorded);
    String name = results.choice().fileName();
    List<Attachment> tables = new ArrayList<>();
    tables.add(Attachment.table(name, () -> summary(results)));
    tables.add(Attachment.table(name + "-areas", () -> areas(results, clock)));
    tables.add(Attachment.table(name + "-neurons", () -> neurons(results, clock)));
    if (results.recovery().isDefined()) {
      tables.add(Attachment.table(name + "-recovery", () -> recovery(results, clock)));
    }
    if (results.tasks().size() > 1) {
      tables.add(Attachment.table(name + "-tasks", () -> positions(results, clock)));
    }
    return tables;
  }

  /** A row for each task, period, and set of neurons: the perturbed ones, none (sham), and the controls. */
  private static CsvTable summary(PerturbationResults results) {
    CsvTable table = new CsvTable(
        "task", "from_ms", "to_ms", "neurons", "rate_hz", "pairs", "event_pairs", "event_change_hz", "beyond_percent", "change_hz",
        "change_sem_hz", "correlation_without", "correlation_with", "half_time_ms", "position", "position_sem",
        "nearer_other_without_percent", "nearer_other_with_percent", "set");
    for (int task = 0; task < results.tasks().size(); task++) {
      TaskEffects effects = results.tasks().get(task);
      for (Period period : Period.values()) {
        add(table, results.bins(), task, period, results.perturbed(), effects.perturbation(), effects.halfTimeMs(), "perturbation");
        add(table, results.bins(), task, period, new NeuronSet(new int[0], Double.NaN), effects.sham(), Double.NaN, "sham");
        for (int control = 0; control < effects.controls().size(); control++) {
          NeuronSet set = results.controls().get(control);
          add(table, results.bins(), task, period, set, effects.controls().get(control), Double.NaN, "control " + (control + 1));
        }
      }
    }
    return table;
  }

  private static void add(
      CsvTable table, TimeBins bins, int task, Period period, NeuronSet set, Effect effect, double halfTimeMs, String name) {
    PeriodEffect part = effect.in(period);
    TaskPosition position = effect.position();
    if (bins.begin(period) < bins.end(period)) {
      table.add(
          task + 1, bins.edgeMs(bins.begin(period)), bins.edgeMs(bins.end(period)), set.neurons().length, set.rateHz(), effect.pairs(),
          effect.events(), effect.eventChangeHz().mean(), 100 * part.beyond(), part.changeHz(),
          part.correlationAlone().mean(), part.correlationChanged().mean(), halfTimeMs, position.in(period), 100 * position.nearerAlone(),
          100 * position.nearerChanged(), name);
    }
  }

  /** Makes tables with a row for each bin. Their last column has the time from the event to which recorded trials are aligned. */
  private record Clock(TimeBins bins, Optional<RecordedTrials> recorded) {
    CsvTable table(String... names) {
      return new CsvTable(Stream.concat(Stream.of(names), recorded.stream().map(_ -> "bin_start_from_event_ms")).toArray(String[]::new));
    }

    List<Double> edgesMs(int bin) {
      return List.of(bins.edgeMs(bin), bins.edgeMs(bin + 1));
    }

    void add(CsvTable table, int bin, Object... cells) {
      table.add(List.of(cells), recorded.stream().map(trials -> bins.edgeMs(bin) + trials.startMs()).toList());
    }
  }

  private static CsvTable recovery(PerturbationResults results, Clock clock) {
    CsvTable table = clock.table("bin_start_ms", "bin_end_ms", "recovery", "recovery_sem");
    for (int bin = 0; bin < results.bins().count(); bin++) {
      clock.add(table, bin, clock.edgesMs(bin), results.recovery().course().get(bin));
    }
    return table;
  }

  /** A row for each task and bin. */
  private static CsvTable positions(PerturbationResults results, Clock clock) {
    CsvTable table = clock.table(
        "task", "other_task", "bin_start_ms", "bin_end_ms", "distance_hz", "position", "position_sem", "sham_position",
        "sham_position_sem");
    for (int task = 0; task < results.tasks().size(); task++) {
      TaskPosition position = results.tasks().get(task).perturbation().position();
      TaskPosition sham = results.tasks().get(task).sham().position();
      for (int bin = 0; position.other() >= 0 && bin < results.bins().count(); bin++) {
        clock.add(
            table, bin,
            task + 1, position.other() + 1, clock.edgesMs(bin), position.distanceHz()[bin],
            position.changed().get(bin), sham.changed().get(bin));
      }
    }
    return table;
  }

  /** A row for each task, group of neurons and bin. */
  private static CsvTable areas(PerturbationResults results, Clock clock) {
    CsvTable table = clock.table(
        "task", "bin_start_ms", "bin_end_ms", "neurons", "without_hz", "without_sem_hz", "with_hz", "with_sem_hz", "change_hz",
        "change_sem_hz", "area");
    for (int task = 0; task < results.tasks().size(); task++) {
      for (GroupEffect group : results.groups()) {
        GroupCounts counts = group.tasks().get(task);
        List<Estimate> alone = counts.aloneHz();
        List<Estimate> changed = counts.changedHz();
        List<Estimate> change = counts.changeHz();
        for (int bin = 0; bin < results.bins().count(); bin++) {
          clock.add(
              table, bin, task + 1, clock.edgesMs(bin), counts.neurons(), alone.get(bin), changed.get(bin), change.get(bin), group.name());
        }
      }
    }
    return table;
  }

  /** A row for each task, neuron and bin. Hidden neurons have none. */
  private static CsvTable neurons(PerturbationResults results, Clock clock) {
    CsvTable table = clock.table("task", "neuron", "bin_start_ms", "bin_end_ms", "without_hz", "change_hz", "change_sem_hz");
    for (int task = 0; task < results.tasks().size(); task++) {
      TaskEffects effects = results.tasks().get(task);
      for (int neuron = 0; neuron < results.recordedNeurons(); neuron++) {
        for (int bin = 0; bin < results.bins().count(); bin++) {
          clock.add(
              table, bin,
              task + 1, neuron + 1, clock.edgesMs(bin), effects.ratesHz()[bin][neuron],
              effects.neurons().get(bin).meanHz()[neuron], effects.neurons().get(bin).errorHz()[neuron]);
        }
      }
    }
    return table;
  }
}
