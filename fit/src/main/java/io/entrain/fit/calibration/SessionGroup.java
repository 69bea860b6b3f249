package io.entrain.fit.calibration;

import io.entrain.fit.design.CommonSettings;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.network.NeuronRange;
import io.entrain.recordings.SessionPart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Consecutive sessions of a pooled recording that are calibrated together, and their neurons. */
public record SessionGroup(List<String> sessions, NeuronRange neurons) {
  /**
   * Divides the sessions into groups with at least {@link CommonSettings#MIN_SUBNETWORK_NEURONS} neurons, unless all together have fewer.
   *
   * @return empty if the neurons of the sessions do not follow each other
   */
  public static List<SessionGroup> of(List<SessionPart> sessions, DesignOverrides overrides) {
    int minNeurons = overrides.count(CommonSettings.MIN_SUBNETWORK_NEURONS);
    int total = sessions.stream().mapToInt(session -> session.neurons().length).sum();
    List<SessionGroup> groups = new ArrayList<>();
    List<String> names = new ArrayList<>();
    int first = 0;
    int end = 0;
    for (SessionPart session : sessions) {
      if (!Arrays.equals(session.neurons(), IntStream.range(end, end + session.neurons().length).toArray())) {
        return List.of();
      }
      names.add(session.name());
      end += session.neurons().length;
      if (end == total || (end - first >= minNeurons && total - end >= minNeurons)) {
        groups.add(new SessionGroup(List.copyOf(names), new NeuronRange(first, end)));
        names.clear();
        first = end;
      }
    }
    return groups;
  }
}
