package io.entrain.perturbation;

import io.entrain.attributes.Indices;
import io.entrain.perturbation.ReadoutChange.Measure;
import io.entrain.perturbation.ReadoutChange.Quantity;
import io.entrain.perturbation.ReadoutChange.Status;
import io.entrain.perturbation.ReadoutEffect.Route;
import io.entrain.training.readout.ChoiceRule;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutScore;
import io.entrain.training.readout.ReadoutTrials;
import io.entrain.training.readout.ReadoutTrials.Trial;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Measures how the outputs and choices of trials differ from those of their twins. */
final class ReadoutComparison {
  private static final int ALL = ReadoutChange.ALL;

  private final Route route;
  private final ReadoutTrials reference;
  private final Readout readout;
  private final List<Trial> alone;
  private final List<Trial> changed;
  private final IntPredicate affected;
  private final List<ReadoutChange> changes = new ArrayList<>();

  private ReadoutComparison(Route route, ReadoutEffect.Twins twins, IntPredicate affected) {
    this.route = route;
    this.affected = affected;
    reference = twins.alone();
    readout = reference.readout();
    alone = reference.trials();
    changed = twins.changed().trials();
  }

  /**
   * The changes of all quantities that are defined.
   *
   * @param affected whether the change can reach a row of the outputs
   * @param scored whether the wanted outputs also hold for the changed trials
   */
  static List<ReadoutChange> of(Route route, ReadoutEffect.Twins twins, IntPredicate affected, boolean scored) {
    ReadoutComparison comparison = new ReadoutComparison(route, twins, affected);
    boolean known = scored && twins.alone().plan().wanted().areKnown();
    IntStream.range(0, comparison.readout.decisions()).forEach(decision -> comparison.addDecision(decision, known));
    if (comparison.readout.choice() != ChoiceRule.LARGEST_AT_EACH_TIME) {
      comparison.addOutputs(known);
    }
    return comparison.changes;
  }

  private void addDecision(int decision, boolean known) {
    boolean reached = readout.choice() == ChoiceRule.LARGEST_AT_EACH_TIME ? affected.test(decision) : reaches(reference.plan()::asked);
    if (known) {
      add(
          new Quantity(Measure.ACCURACY, decision, ALL, ALL), reached,
          ReadoutScore.classes(readout, alone.stream().mapToInt(trial -> trial.right()[decision]).toArray()),
          trial -> trial.choices()[decision] == trial.right()[decision] ? 1 : 0);
    }
    List<int[]> tasks = byTask(trial -> trial.choices()[decision] != Readout.NO_CHOICE);
    for (int index = 0; index < readout.labels().size(); index++) {
      int label = index;
      ToDoubleFunction<Trial> chosen = trial -> trial.choices()[decision] == label ? 1 : 0;
      add(new Quantity(Measure.SHARE, decision, label, ALL), reached, tasks, chosen);
      for (int[] members : tasks.size() > 1 ? tasks : List.<int[]>of()) {
        add(new Quantity(Measure.SHARE, decision, label, alone.get(members[0]).task()), reached, List.of(members), chosen);
      }
    }
    if (!tasks.isEmpty()) {
      Estimate switched = mean(tasks, pair -> alone.get(pair).choices()[decision] == changed.get(pair).choices()[decision] ? 0 : 1);
      add(new Quantity(Measure.SWITCHED, decision, ALL, ALL), reached, Estimate.UNKNOWN, switched);
    }
  }

  private void addOutputs(boolean known) {
    List<int[]> scored = byTask(Trial::isScored);
    ToDoubleFunction<Trial> unexplained = reference.unexplained();
    if (known && !scored.isEmpty() && !Double.isNaN(unexplained.applyAsDouble(alone.get(scored.getFirst()[0])))) {
      int trials = scored.stream().mapToInt(members -> members.length).sum();
      add(
          new Quantity(Measure.R2, ALL, ALL, ALL), reaches(reference.plan().wanted()::of), scored,
          trial -> 1 - trials * unexplained.applyAsDouble(trial));
    }
    Estimate square = mean(byTask(_ -> true), pair -> meanSquare(alone.get(pair).outputs(), changed.get(pair).outputs()));
    double distance = Math.sqrt(square.mean());
    add(
        new Quantity(Measure.DISTANCE, ALL, ALL, ALL), reaches((_, _) -> null), Estimate.UNKNOWN,
        new Estimate(distance, distance == 0 ? 0 : square.error() / (2 * distance)));
    boolean reached = reaches(reference.plan()::asked);
    for (int index = 0; index < readout.channels().size(); index++) {
      int channel = index;
      add(
          new Quantity(Measure.OUTPUT, ALL, channel, ALL), reached, byTask(trial -> !Float.isNaN(trial.means()[channel])),
          trial -> trial.means()[channel]);
    }
  }

  private static double meanSquare(float[] one, float[] other) {
    double sum = 0;
    for (int at = 0; at < one.length; at++) {
      double difference = (double) one[at] - other[at];
      sum += difference * difference;
    }
    return sum / one.length;
  }

  /** The times at which a trial is read: those that are not NaN, or all if the result is null. */
  private interface Times {
    float @Nullable [][] of(int task, int trial);
  }

  /** Whether the change can reach a time at which any trial is read. */
  private boolean reaches(Times times) {
    int[] rows = Indices.where(readout.timesMs().length, affected);
    return alone.stream().anyMatch(trial -> {
      float[][] read = times.of(trial.task(), trial.number());
      return Arrays.stream(rows)
          .anyMatch(row -> read == null || IntStream.range(0, read[row].length).anyMatch(channel -> !Float.isNaN(read[row][channel])));
    });
  }

  /** The indices of some of the pairs, for each task that has any. */
  private List<int[]> byTask(Predicate<Trial> counted) {
    return IntStream.rangeClosed(0, alone.getLast().task())
        .mapToObj(task -> Indices.where(alone.size(), pair -> alone.get(pair).task() == task && counted.test(alone.get(pair))))
        .filter(members -> members.length > 0).toList();
  }

  /** {@code sets}: the pairs that count, in sets of equal weight. */
  private void add(Quantity quantity, boolean reached, List<int[]> sets, ToDoubleFunction<Trial> value) {
    if (!sets.isEmpty()) {
      add(
          quantity, reached, mean(sets, pair -> value.applyAsDouble(alone.get(pair))),
          mean(sets, pair -> value.applyAsDouble(changed.get(pair)) - value.applyAsDouble(alone.get(pair))));
    }
  }

  private void add(Quantity quantity, boolean reached, Estimate without, Estimate change) {
    boolean atChance = ReadoutChange.heldOut(readout, quantity).filter(score -> !score.isAboveChance()).isPresent();
    Status status = !reached ? Status.ZERO_BY_CONSTRUCTION : atChance ? Status.AT_CHANCE : Status.MEASURED;
    changes.add(new ReadoutChange(route, quantity, status, without, status == Status.AT_CHANCE ? Estimate.UNKNOWN : change));
  }

  private static Estimate mean(List<int[]> sets, IntToDoubleFunction ofPair) {
    return Estimate.average(sets.stream().map(members -> Estimate.of(Arrays.stream(members).mapToDouble(ofPair).toArray())).toList());
  }
}
