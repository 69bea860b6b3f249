package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.memory.Footprint;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which runs {@link NodeAllocation} refuses for their memory. Each node has room for 1000 MiB at most. */
class AdmissionTest {
  private final SimulatedDirectory directory = new SimulatedDirectory();

  private static Demand demand(String run, int mebibytes, int sharedMebibytes, boolean begun) {
    Footprint network =
        new Footprint(mebibytes * 16, 1 << 16, (long) sharedMebibytes << 20, false, _ -> 0, ShardPlacementTest.PROPORTIONAL);
    return new Demand(run, 0, Demand.Work.ofShards(network, ""), begun);
  }

  @BeforeEach
  void joinTwoNodes() {
    directory.join("n0");
    directory.join("n1");
  }

  private List<String> refusals(String run) {
    return directory.answers(run).stream().filter(NodeProtocol.Unusable.class::isInstance)
        .map(answer -> ((NodeProtocol.Unusable) answer).failure().message()).toList();
  }

  private List<String> ask(Demand demand) {
    directory.want(demand);
    directory.reserve(demand.run());
    return refusals(demand.run());
  }

  @Test
  void shouldRefuseANetworkThatFitsNowhereWithoutTakingNodesFromOthers() {
    directory.want(demand("huge", 2100, 0, false), demand("large", 1900, 0, false));
    directory.reserve("large");
    assertThat(directory.granted("large")).hasSize(2);
    directory.reserve("huge");
    assertThat(refusals("huge")).singleElement().asString()
        .startsWith("out of memory: the heap is limited to 1150 MiB on the largest of 2 nodes, but the network needs about 2100 MiB");
    assertThat(directory.answers("large")).isEmpty();
  }

  @Test
  void shouldCountASharedCovarianceForEachThread() {
    assertThat(ask(demand("shared", 100, 980, false))).singleElement().asString().contains("980 MiB of them for each thread");
  }

  @Test
  void shouldLetARunWaitThatHasHadNodesBefore() {
    assertThat(ask(demand("begun", 2100, 0, true))).isEmpty();
    directory.join("n2");
    assertThat(directory.granted("begun")).hasSize(3);
  }

  @Test
  void shouldRefuseANetworkOnlyAfterALostNodeHasReturned() {
    directory.lose("n1");
    assertThat(ask(demand("huge", 2100, 0, false))).isEmpty();
    directory.join("n1");
    assertThat(refusals("huge")).hasSize(1);
  }

  @Test
  void shouldAcceptFewerNeuronsBesideAJob() {
    Footprint network = demand("", 1900, 0, false).work().footprint();
    assertThat(ask(new Demand("fit", 0, Demand.Work.ofShards(network, "n0"), false))).hasSize(1);
  }

  @Test
  void shouldAdviseOnlyAHeapThatSufficesAndThatTheMachineHas() {
    List<Member> nodes = List.of(SimulatedDirectory.member("a"), SimulatedDirectory.member("b"));
    assertThat(demand("", 1100, 0, false).work().shortage(nodes, 1).orElseThrow())
        .endsWith("a heap of at least 1258 MiB; start a with ENTRAIN_JAVA_OPTS=-Xmx1526m, or submit the run with more --nodes");
    assertThat(demand("", 5000, 0, false).work().shortage(nodes, 0).orElseThrow()).endsWith("use machines with more memory, or add nodes");
  }
}
