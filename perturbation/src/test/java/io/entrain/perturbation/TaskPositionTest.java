package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.perturbation.TimeBins.Period;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

/** Positions of given spikes of two neurons: four bins of 100 ms, of which the second has the perturbation. */
class TaskPositionTest {
  private static final TimeBins BINS = new TimeBins(1, new int[] {0, 100, 200, 300, 400}, 1, 2);
  private static final int[] BOTH = {0, 1};
  private static final int TRIALS = 8;

  /** Trials in which the neurons fire these numbers of spikes in each bin, and one more now and then. */
  private static List<TrialResponse> trials(int[] first, int[] second) {
    return IntStream.range(0, TRIALS).mapToObj(trial -> {
      short[][] counts = new short[BINS.count()][2];
      for (int bin = 0; bin < counts.length; bin++) {
        counts[bin][0] = (short) (first[bin] + (trial / 2 + bin) % 2);
        counts[bin][1] = (short) (second[bin] + trial / 4);
      }
      return new TrialResponse(counts, Map.of());
    }).toList();
  }

  private static List<TrialResponse> constant(int first, int second) {
    return trials(new int[] {first, first, first, first}, new int[] {second, second, second, second});
  }

  private static TrialPairs unchanged(List<TrialResponse> trials) {
    return new TrialPairs(BINS, trials, trials, false);
  }

  private static TaskPosition position(List<TrialPairs> tasks, int task) {
    return TaskPosition.of(tasks.stream().map(pairs -> TaskAxis.Activity.of(pairs, BOTH)).toList(), task);
  }

  @Test
  void shouldBeTheShareOfTheWayFromTheOtherTask() {
    TrialPairs changed = new TrialPairs(BINS, constant(30, 10), trials(new int[] {30, 25, 30, 30}, new int[] {10, 15, 10, 10}), false);
    TaskPosition position = position(List.of(unchanged(constant(10, 30)), changed), 1);
    assertThat(position.other()).isZero();
    assertThat(position.in(Period.BEFORE)).isEqualTo(new Estimate(1, 0));
    assertThat(position.in(Period.DURING).mean()).isCloseTo(0.75, Offset.offset(1e-9));
    assertThat(position.changed().get(1)).isEqualTo(position.in(Period.DURING));
    assertThat(position.distanceHz()[0]).isCloseTo(200, Offset.offset(1e-9));
  }

  @Test
  void shouldCountTrialsThatEndNearerToAnyOtherTask() {
    List<TrialPairs> tasks = List.of(
        new TrialPairs(BINS, constant(30, 10), trials(new int[] {30, 30, 10, 10}, new int[] {10, 10, 90, 90}), false),
        unchanged(constant(10, 10)), unchanged(constant(10, 90)));
    TaskPosition position = position(tasks, 0);
    assertThat(position.other()).isEqualTo(1);
    assertThat(position.nearerAlone()).isZero();
    assertThat(position.nearerChanged()).isEqualTo(1);
  }

  @Test
  void shouldBeUndefinedWhereTheTasksDoNotDiffer() {
    TrialPairs own = unchanged(trials(new int[] {20, 20, 30, 30}, new int[] {20, 20, 10, 10}));
    TaskPosition position = position(List.of(own, unchanged(constant(20, 20))), 0);
    assertThat(position.changed().subList(0, 2)).allSatisfy(bin -> assertThat(bin.mean()).isNaN());
    assertThat(position.changed().subList(2, 4)).allSatisfy(bin -> assertThat(bin.mean()).isEqualTo(1));
    assertThat(position(List.of(own), 0).other()).isEqualTo(-1);
  }
}
