package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.protocol.Capacity;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeMemory;
import io.entrain.cluster.protocol.NodeProcess;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which runs {@link NodeAllocation} refuses for their memory. Each node has room for 1000 MiB at most. */
class AdmissionTest {
  private static final long HEAP = 1150L << 20;

  private final NodeAllocation<String> allocation =
      new NodeAllocation<>("a:1", new PlacementSettings(1, Duration.ZERO, Duration.ZERO, 0, Duration.ZERO), "/root");

  private static NodeFacts facts(String name) {
    NodeProcess process = new NodeProcess(1, HEAP, List.of(), "", 1, Instant.EPOCH);
    NodeMemory memory = new NodeMemory(name.equals("b") ? HEAP : HEAP / 2, HEAP / 2, 2 * HEAP);
    return new NodeFacts(
        name, Capacity.ofThreads(1), 1,
        new NodeFacts.Membership(name + ":1", "", new NodeFacts.LinkAddress("", 0), List.of(NodeFacts.WORKER), process, memory));
  }

  private static Demand demand(String run, int mebibytes, int sharedMebibytes, boolean begun) {
    return new Demand(run, 0, Demand.Work.of(new Footprint(mebibytes * 16, 1 << 16, (long) sharedMebibytes << 20, false, _ -> 0)), begun);
  }

  @BeforeEach
  void joinTwoNodes() {
    join("a");
    join("b");
  }

  private List<Effect<String>> join(String name) {
    allocation.up(name + ":1");
    return allocation.described(facts(name), name, Duration.ZERO);
  }

  private List<Effect<String>> ask(String run, String... nodes) {
    List<Effect<String>> effects = new ArrayList<>(allocation.request(run, new MembershipProbe("/root/" + run, run, Duration.ZERO)));
    for (String node : nodes) {
      effects.addAll(allocation.described(facts(node), node, Duration.ZERO));
      effects.addAll(allocation.read(node, run, new SharedDirectoryProbe.Reading(run, true, "", ""), Duration.ZERO));
    }
    return effects;
  }

  private static List<String> refusals(List<Effect<String>> effects) {
    return effects.stream().flatMap(
        effect -> effect instanceof Effect.Answer(String _, NodeProtocol.Unusable(Failure failure))
            ? Stream.of(failure.message())
            : Stream.empty())
        .toList();
  }

  @Test
  void shouldRefuseANetworkThatFitsNowhereWithoutTakingNodesFromOthers() {
    allocation.demand(List.of(demand("huge", 2100, 0, false), demand("large", 1900, 0, false)));
    assertThat(ask("large", "a", "b")).anyMatch(Effect.Grant.class::isInstance);
    List<Effect<String>> effects = ask("huge", "a", "b");
    assertThat(refusals(effects)).singleElement().asString()
        .startsWith("out of memory: the heap is limited to 1150 MiB on the largest of 2 nodes, but the network needs about 2100 MiB");
    assertThat(effects).noneMatch(effect -> effect instanceof Effect.Answer<String> answer && answer.run().equals("large"));
  }

  @Test
  void shouldCountASharedCovarianceForEachThread() {
    allocation.demand(List.of(demand("shared", 100, 980, false)));
    assertThat(refusals(ask("shared", "a", "b"))).singleElement().asString().contains("980 MiB of them for each thread");
  }

  @Test
  void shouldLetARunWaitThatHasHadNodesBefore() {
    allocation.demand(List.of(demand("begun", 2100, 0, true)));
    assertThat(refusals(ask("begun", "a", "b"))).isEmpty();
    assertThat(join("c")).anyMatch(Effect.Ask.class::isInstance);
  }

  @Test
  void shouldRefuseANetworkOnlyAfterALostNodeHasReturned() {
    allocation.register(List.of("a"));
    allocation.removed("b:1");
    allocation.demand(List.of(demand("huge", 2100, 0, false)));
    assertThat(refusals(ask("huge", "a"))).isEmpty();
    assertThat(refusals(join("b"))).hasSize(1);
  }

  @Test
  void shouldAcceptFewerNeuronsBesideAJob() {
    Footprint network = demand("", 1900, 0, false).work().footprint();
    allocation.demand(List.of(new Demand("fit", 0, new Demand.Work(network, 1, "a"), false)));
    assertThat(refusals(ask("fit", "a", "b"))).hasSize(1);
  }

  @Test
  void shouldAdviseOnlyAHeapThatSufficesAndThatTheMachineHas() {
    List<NodeFacts> nodes = List.of(facts("a"), facts("b"));
    assertThat(demand("", 1100, 0, false).work().shortage(nodes, 1).orElseThrow())
        .endsWith("a heap of at least 1258 MiB; start a with ENTRAIN_JAVA_OPTS=-Xmx1526m, or submit the run with more --nodes");
    assertThat(demand("", 5000, 0, false).work().shortage(nodes, 0).orElseThrow()).endsWith("use machines with more memory, or add nodes");
  }

  @Test
  void shouldGiveAJobThatHasRunOutOfMemoryOnlyALargerNode() {
    Demand.Work work = Demand.Work.ONE_PROCESS.needing(facts("a").largerJobHeapBytes());
    allocation.demand(List.of(new Demand("job", 0, work, false)));
    assertThat(ask("job", "a", "b")).contains(new Effect.Grant<>("job", List.of(new NodeTable.Node<>(facts("b"), "b"))));
    assertThat(work.shortage(List.of(facts("a")), 0)).contains("out of memory: the job needs a node with a job-heap of at least 603 MiB");
  }
}
