package io.entrain.fit.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitSettings;
import io.entrain.recordings.SessionPart;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionGroupTest {
  private static List<SessionPart> sessions(String sizes) {
    List<SessionPart> sessions = new ArrayList<>();
    int first = 0;
    for (int size : Pattern.compile(" ").splitAsStream(sizes).mapToInt(Integer::parseInt).toArray()) {
      sessions.add(session("s" + sessions.size(), IntStream.range(first, first + size).toArray()));
      first += size;
    }
    return sessions;
  }

  private static SessionPart session(String name, int... neurons) {
    return new SessionPart(name, "", neurons, new int[0], new int[0]);
  }

  private static DesignOverrides atLeast(int neurons) {
    return FitSettings.parse("min_subnetwork_neurons=" + neurons);
  }

  @ParameterizedTest
  @CsvSource({"10 12 10, 10 12 10", "4 4 4 11, 12 11", "10 10 3, 10 13", "3 4, 7", "3 20 3, 26"})
  void shouldJoinSessionsUntilEachGroupHasEnoughNeurons(String sessions, String groups) {
    assertThat(
        SessionGroup.of(sessions(sessions), atLeast(10)).stream().map(group -> "" + group.neurons().size())
            .collect(Collectors.joining(" ")))
        .isEqualTo(groups);
  }

  @Test
  void shouldFindNoGroupsIfTheNeuronsOfSessionsAreInterleaved() {
    assertThat(SessionGroup.of(List.of(session("a", 0, 2), session("b", 1, 3)), atLeast(1))).isEmpty();
  }
}
