package io.entrain.job.variant;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The networks of a sweep that differ only in their seeds. The measure is the explained variance.
 *
 * @param settings what they have in common, such as {@code penlambda = 0.01}; empty if that is everything
 * @param complete number of those that are trained and tested
 * @param explained explained variance of the complete networks, in the order of the sweep; without those for which it is not defined
 * @param best the complete network that explains most; empty if there is none
 */
public record KindSummary(String settings, int networks, int complete, List<Double> explained, Optional<NetworkResult> best) {
  public KindSummary {
    explained = List.copyOf(explained);
  }

  /** Summarises each kind, in the order of the sweep. */
  public static List<KindSummary> of(List<NetworkResult> results) {
    Map<String, List<NetworkResult>> kinds =
        results.stream().collect(Collectors.groupingBy(result -> result.combination().kind(), LinkedHashMap::new, Collectors.toList()));
    return kinds.entrySet().stream().map(kind -> of(kind.getKey(), kind.getValue())).toList();
  }

  private static KindSummary of(String settings, List<NetworkResult> results) {
    List<NetworkResult> measured = results.stream().filter(result -> !Double.isNaN(result.explained())).toList();
    return new KindSummary(
        settings, results.size(),
        Math.toIntExact(results.stream().filter(result -> result.state() == NetworkResult.State.COMPLETE).count()),
        measured.stream().map(NetworkResult::explained).toList(),
        measured.stream().max(Comparator.comparingDouble(NetworkResult::explained)));
  }

  /** Mean over seeds; NaN if there are no values. */
  public double mean() {
    return explained.stream().mapToDouble(Double::doubleValue).average().orElse(Double.NaN);
  }

  /** Estimated standard deviation over seeds; NaN if there are fewer than two values. */
  public double deviation() {
    double mean = mean();
    double squares = explained.stream().mapToDouble(value -> (value - mean) * (value - mean)).sum();
    return explained.size() < 2 ? Double.NaN : Math.sqrt(squares / (explained.size() - 1));
  }
}
