package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.reading.Numbering;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The trial of each spike.
 *
 * @param trialOfSpike row of the trial in the table, from 0
 * @param table the trials, a row for each
 */
public record TrialNames(int[] trialOfSpike, AttributeTable table) {
  /**
   * Finds the trials that numbers mean: names in the table of trials, or its rows.
   *
   * @param what array with the numbers; for messages
   * @param numbers the trial of each spike
   * @param trials trials of the file; without rows if nothing is known of them
   * @param listed the numbers of the trials in a separate table; none if they are not known
   */
  public static TrialNames of(String what, double[] numbers, AttributeTable trials, Numbering numbering, List<Double> listed) {
    Optional<String> key = Meaning.TRIAL.in(trials.columns()).or(() -> Optional.of("id").filter(trials::has));
    if (key.isPresent()) {
      Map<Double, Integer> rows = new HashMap<>();
      double[] names = trials.numbers(key.get());
      IntStream.range(0, names.length).forEach(row -> rows.put(names[row], row));
      if (rows.size() == names.length && Arrays.stream(numbers).allMatch(rows::containsKey)) {
        return new TrialNames(Arrays.stream(numbers).mapToInt(rows::get).toArray(), trials);
      }
    }
    if (trials.rows() > 0) {
      return new TrialNames(numbering.rows(what, "trials", numbers, trials.rows()), trials);
    }
    if (listed.stream().filter(Double::isFinite).distinct().count() < listed.stream().filter(Double::isFinite).count()
        && Arrays.stream(numbers).distinct().allMatch(listed::contains) && 2 * Set.copyOf(listed).size() <= listed.size()) {
      throw new ConfigException(
          "the numbers in the table of trials repeat, so " + what + " alone does not name a trial; both tables need the column in which "
              + "the numbers begin anew, such as session");
    }
    if (!listed.isEmpty() && Arrays.stream(numbers).distinct().allMatch(listed::contains)) {
      double[] sorted = listed.stream().mapToDouble(Double::doubleValue).sorted().toArray();
      return of(what, numbers, AttributeTable.ofRows(sorted.length).with("trial", sorted), numbering, List.of());
    }
    // Trials without spikes may be missing, also before the others; but trials 11 to 18 are eight.
    int least = (int) Math.clamp(Arrays.stream(numbers).min().orElse(1), 0, Integer.MAX_VALUE);
    int first = least > Arrays.stream(numbers).max().orElse(1) - least + 1 ? least : Math.min(least, 1);
    int[] rows = new Numbering(Optional.of(first), false).rows(what, "trials", numbers, 0);
    double[] names = IntStream.rangeClosed(first, first + Arrays.stream(rows).max().orElse(0)).asDoubleStream().toArray();
    return new TrialNames(rows, AttributeTable.ofRows(names.length).with("trial", names));
  }
}
