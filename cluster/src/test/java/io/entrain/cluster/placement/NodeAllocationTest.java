package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.protocol.Capacity;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeProcess;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.store.SharedDirectoryProbe.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The managers are texts: the name of their node. */
class NodeAllocationTest {
  private static final String RUN = "run";
  private static final Reading FOUND = new Reading("probe", true, "", "");

  private final NodeAllocation<String> allocation =
      new NodeAllocation<>(
          "n0:1", new PlacementSettings(1, Duration.ofSeconds(1), Duration.ofDays(1), 0, Duration.ofSeconds(100)), "/data");
  private Duration now = Duration.ZERO;

  @BeforeEach
  void demandNodes() {
    allocation.demand(List.of(new Demand(RUN, 0, Footprint.UNKNOWN)));
  }

  private static List<Effect<String>> withoutReports(List<Effect<String>> effects) {
    return effects.stream().filter(effect -> !(effect instanceof Effect.Report)).toList();
  }

  static NodeFacts facts(String name) {
    return facts(name, NodeFacts.CONTROLLER, NodeFacts.WORKER);
  }

  private static NodeFacts facts(String name, String... roles) {
    NodeProcess process = new NodeProcess(1, 1, List.of(), "", 1, Instant.EPOCH);
    return new NodeFacts(
        name, Capacity.ofThreads(1), 1,
        new NodeFacts.Membership(name + ":1", "", new NodeFacts.LinkAddress("", 0), List.of(roles), process));
  }

  private MembershipProbe probe(String nonce) {
    return new MembershipProbe("/data", nonce, now);
  }

  private List<Effect<String>> join(String name) {
    allocation.up(name + ":1");
    return allocation.described(facts(name), name, now);
  }

  private List<Effect<String>> answer(String name) {
    allocation.described(facts(name), name, now);
    return allocation.read(name, "first", FOUND, now);
  }

  private static List<String> granted(List<Effect<String>> effects) {
    return effects.stream()
        .filter(Effect.Grant.class::isInstance)
        .flatMap(effect -> ((Effect.Grant<String>) effect).granted().stream())
        .map(NodeTable.Node::manager)
        .toList();
  }

  @Test
  void shouldGiveARunTheNodesThatAnswer() {
    join("n1");
    join("n2");
    MembershipProbe probe = probe("first");
    assertThat(allocation.request(RUN, probe)).containsExactly(new Effect.Ask<>(RUN, probe, List.of("n1", "n2")));
    assertThat(answer("n1")).isEmpty();
    List<Effect<String>> effects = answer("n2");
    assertThat(effects.getFirst()).isEqualTo(new Effect.EndProbe<>(RUN, probe));
    assertThat(granted(effects)).containsExactly("n1", "n2");
  }

  @Test
  void shouldAskAgainWhenANodeJoinsDuringTheProbe() {
    join("n1");
    MembershipProbe probe = probe("first");
    allocation.request(RUN, probe);
    assertThat(withoutReports(join("n2"))).containsExactly(new Effect.Ask<>(RUN, probe, List.of("n1", "n2")));
  }

  @Test
  void shouldReportNodesThatJoinLater() {
    join("n1");
    allocation.request(RUN, probe("first"));
    answer("n1");
    assertThat(withoutReports(join("n2"))).containsExactly(new Effect.RebalanceLater<>(RUN));
    assertThat(allocation.rebalance(RUN)).singleElement()
        .isInstanceOfSatisfying(
            Effect.Answer.class,
            answer -> assertThat(answer.answer())
                .isInstanceOfSatisfying(NodeProtocol.Changed.class, changed -> assertThat(changed.reason()).isEqualTo("n2 joined")));
  }

  @Test
  void shouldDismissADrainedNodeAfterTheRunHasReleasedIt() {
    join("n1");
    allocation.request(RUN, probe("first"));
    answer("n1");
    assertThat(withoutReports(allocation.drain("n1"))).singleElement().isInstanceOf(Effect.Answer.class);
    assertThat(withoutReports(allocation.release(RUN))).containsExactly(new Effect.Dismiss<>(List.of("n1")));
  }

  private static List<NodeProtocol.Answer> answers(List<Effect<String>> effects) {
    return effects.stream().filter(Effect.Answer.class::isInstance).map(effect -> ((Effect.Answer<String>) effect).answer()).toList();
  }

  private void grant(String... names) {
    for (String name : names) {
      join(name);
    }
    allocation.request(RUN, probe("first"));
    for (String name : names) {
      answer(name);
    }
  }

  @Test
  void shouldLeaveOutANodeThatCannotWriteAnyMore() {
    grant("n1", "n2");
    assertThat(allocation.testWriting()).containsExactly(new Effect.TestWriting<>(RUN, "/data", List.of("n1", "n2")));
    allocation.writingTested("n1", "/data", "");
    assertThat(answers(allocation.writingTested("n2", "/data", "cannot write to /data: read-only"))).containsExactly(
        new NodeProtocol.Noticed("n2 is left out: it cannot write to /data: read-only", Cause.DISK),
        new NodeProtocol.Changed("n2 is left out: it cannot write to /data: read-only", Cause.DISK));
    assertThat(allocation.nodes().problems(allocation.leases().excluded()))
        .containsExactly("n2 is left out: it cannot write to /data: read-only");
  }

  @Test
  void shouldUseANodeAgainThatCanWriteAgain() {
    grant("n1", "n2");
    allocation.testWriting();
    allocation.writingTested("n1", "/data", "");
    allocation.writingTested("n2", "/data", "cannot write");
    allocation.request(RUN, probe("first"));
    answer("n1");
    assertThat(granted(allocation.timeout(RUN, now))).containsExactly("n1");
    allocation.testWriting();
    allocation.writingTested("n1", "/data", "");
    assertThat(allocation.writingTested("n2", "/data", "")).containsExactly(new Effect.RebalanceLater<>(RUN));
    assertThat(allocation.nodes().problems(allocation.leases().excluded())).isEmpty();
  }

  @Test
  void shouldHandOverTheLeadIfOnlyThisNodeCannotWrite() {
    grant("n0", "n1");
    allocation.testWriting();
    allocation.writingTested("n1", "/data", "");
    assertThat(allocation.writingTested("n0", "/data", "cannot write to /data"))
        .contains(new Effect.HandOver<>("n0 leads the runs, but it cannot write to /data; another node takes over"));
  }

  @Test
  void shouldHandOverTheLeadOfANodeThatDoesNotSimulate() {
    allocation.described(facts("n0", NodeFacts.CONTROLLER), "n0", now);
    join("n1");
    assertThat(allocation.nodes().available()).containsOnlyKeys("n1");
    assertThat(allocation.testWriting()).containsExactly(new Effect.TestWriting<>("", "/data", List.of("n0", "n1")));
    allocation.writingTested("n0", "/data", "cannot write to /data");
    assertThat(withoutReports(allocation.writingTested("n1", "/data", ""))).last().isInstanceOf(Effect.HandOver.class);
  }

  @Test
  void shouldNotHandOverTheLeadIfNobodyElseMayLead() {
    join("n0");
    allocation.up("n1:1");
    allocation.described(facts("n1", NodeFacts.WORKER), "n1", now);
    allocation.testWriting();
    allocation.writingTested("n0", "/data", "cannot write to /data");
    assertThat(withoutReports(allocation.writingTested("n1", "/data", ""))).noneMatch(Effect.HandOver.class::isInstance);
  }

  @Test
  void shouldFailARunThatNoNodeCanWrite() {
    grant("n0", "n1");
    Failure failure = new Failure(FailureKind.STORAGE_REFUSED, "permission denied", null);
    allocation.testWriting(RUN, failure);
    allocation.writingTested("n1", "/data", "cannot write");
    assertThat(answers(allocation.writingTested("n0", "/data", "cannot write"))).containsExactly(new NodeProtocol.Unusable(failure));
  }

  /** A single file may have the wrong owner. */
  @Test
  void shouldFailARunIfAllNodesCanWriteToItsDirectory() {
    grant("n0", "n1");
    Failure failure = new Failure(FailureKind.STORAGE_REFUSED, "permission denied", null);
    allocation.testWriting(RUN, failure);
    allocation.writingTested("n1", "/data", "");
    assertThat(answers(allocation.writingTested("n0", "/data", ""))).containsExactly(new NodeProtocol.Unusable(failure));
  }

  @Test
  void shouldReportASlowNodeOnce() {
    grant("n1", "n2", "n3");
    List<NodeProtocol.Answer> answers = new ArrayList<>();
    for (int loop = 0; loop < 2 * SlowNodes.LOOPS; loop++) {
      answers.addAll(answers(allocation.waited(RUN, new LoopWaits(1, Map.of("n1", 0.1, "n2", 0.85, "n3", 0.1), 0))));
    }
    assertThat(answers).containsExactly(
        new NodeProtocol.Noticed(
            "the other nodes wait for n2 in 75 % of the time; without it, loops could be 4.0 times as fast", Cause.PROGRESS));
  }

  /** The answers to as many loops as are needed to measure a size. */
  private List<NodeProtocol.Answer> measure(double seconds, double exchangeShare) {
    return IntStream.range(0, RunSize.MIN_LOOPS).boxed()
        .flatMap(_ -> answers(allocation.waited(RUN, new LoopWaits(seconds, Map.of(), exchangeShare))).stream()).toList();
  }

  @Test
  void shouldTakeNodesFromARunThatTheyMakeSlowerAndSayWhy() {
    grant("n1", "n2", "n3");
    assertThat(measure(50, 0.9)).containsExactly(
        new NodeProtocol.Changed(
            "it gives up nodes, because a loop takes 50.0 s on 3 nodes (90 % of it for the exchange of spikes), and may be as fast on 1",
            Cause.PROGRESS));
    allocation.release(RUN);
    allocation.request(RUN, probe("first"));
    assertThat(Stream.of("n1", "n2", "n3").flatMap(name -> granted(answer(name)).stream())).containsExactly("n1");
    assertThat(measure(20, 0)).containsExactly(
        new NodeProtocol.Noticed(
            "the run uses 1 of the 3 nodes that it could get: a loop takes 20.0 s on 1 node, 50.0 s on 3 nodes", Cause.PROGRESS));
    assertThat(measure(20, 0)).isEmpty();
  }

  @Test
  void shouldLeaveARunOfAFixedSizeItsNodes() {
    allocation.demand(List.of(new Demand(RUN, 3, Footprint.UNKNOWN)));
    grant("n1", "n2", "n3");
    assertThat(measure(50, 0.9)).isEmpty();
  }

  @Test
  void shouldLeaveOutANodeThatStaysTooSlow() {
    NodeAllocation<String> strict =
        new NodeAllocation<>("n0:1", new PlacementSettings(1, Duration.ofSeconds(1), Duration.ofDays(1), 3, Duration.ZERO), "/data");
    for (String name : List.of("n1", "n2")) {
      strict.up(name + ":1");
      strict.described(facts(name), name, now);
    }
    strict.demand(List.of(new Demand(RUN, 0, Footprint.UNKNOWN)));
    strict.request(RUN, probe("first"));
    for (String name : List.of("n1", "n2")) {
      strict.described(facts(name), name, now);
      strict.read(name, "first", FOUND, now);
    }
    List<NodeProtocol.Answer> answers = new ArrayList<>();
    for (int loop = 0; loop < SlowNodes.LOOPS; loop++) {
      answers.addAll(answers(strict.waited(RUN, new LoopWaits(1, Map.of("n1", 0.0, "n2", 0.75), 0))));
    }
    assertThat(answers).last().isInstanceOfSatisfying(
        NodeProtocol.Changed.class, changed -> assertThat(changed.reason()).startsWith("n2 is left out: loops take 4.0 times longer"));
    assertThat(strict.nodes().available()).containsOnlyKeys("n1");
  }

  @ParameterizedTest
  @CsvSource({"48, 1", "4096, 2"})
  void shouldBeginOnlyASmallTrainingOnOneNode(int neurons, int expected) {
    allocation.demand(List.of(new Demand(RUN, 0, new Footprint(neurons, 0, false, _ -> 0))));
    join("n1");
    join("n2");
    allocation.request(RUN, probe("first"));
    answer("n1");
    assertThat(granted(answer("n2"))).hasSize(expected);
  }

  @Test
  void shouldGiveTasksNoNodeThatDoesNotSeeTheirDirectory() {
    join("n1");
    allocation.request(RUN, Demand.Work.ofTasks(5, "n1"), probe("first"));
    join("n2");
    join("n3");
    assertThat(allocation.read("n2", "first", new Reading("probe", false, "", ""), now)).noneMatch(Effect.GrantOne.class::isInstance);
    assertThat(answer("n3")).anyMatch(Effect.GrantOne.class::isInstance);
    assertThat(allocation.drain("n3")).contains(new Effect.Answer<>(RUN, new NodeProtocol.Reclaimed("n3", "n3 is being drained")));
    assertThat(allocation.resizeTasks(RUN, 5, List.of("n3"))).contains(new Effect.Dismiss<>(List.of("n3")));
  }
}
