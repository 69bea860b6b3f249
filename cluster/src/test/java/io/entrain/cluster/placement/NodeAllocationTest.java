package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.store.SharedDirectoryProbe.Reading;
import io.entrain.config.loading.ConfigLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAllocationTest {
  private static final String RUN = "run";
  private static final Reading MISSING = new Reading("probe", false, "does not exist", "");
  private static final Reading READ_ONLY = new Reading("probe", true, "", "cannot write");
  private static final Failure DENIED = new Failure(FailureKind.STORAGE_REFUSED, "permission denied", null);
  private static final Duration SECOND = Duration.ofSeconds(1);

  private SimulatedDirectory directory = new SimulatedDirectory();

  private static Demand training(int nodes, Footprint network) {
    return new Demand(RUN, nodes, Demand.Work.ofShards(network, ""), false);
  }

  private static Demand job(String run, int nodes) {
    return new Demand(run, nodes, Demand.Work.ofProcess(""), false);
  }

  private void reserve(String... nodes) {
    List.of(nodes).forEach(directory::join);
    directory.want(training(0, Footprint.UNKNOWN));
    directory.reserve(RUN);
  }

  private void grant(String... nodes) {
    reserve(nodes);
    assertThat(directory.granted(RUN)).containsExactly(nodes);
  }

  private void answer(String node, Reading reading) {
    directory.readings = (asked, _) -> asked.equals(node) ? reading : SimulatedDirectory.FOUND;
  }

  @Test
  void shouldGoOnWithoutANodeThatDoesNotAnswerAndGrowWhenItDoes() {
    answer("n2", null);
    reserve("n1", "n2");
    assertThat(directory.answers(RUN)).isEmpty();
    directory.pass(NodeCheck.MAX_ANSWER_TIME);
    assertThat(directory.granted(RUN)).containsExactly("n1");
    answer("n2", SimulatedDirectory.FOUND);
    directory.pass(NodeCheck.MAX_ANSWER_TIME);
    directory.pass(SECOND);
    assertThat(directory.answers(RUN)).containsExactly(new NodeProtocol.Changed("it can use n2 now", Cause.PROGRESS));
  }

  @Test
  void shouldAskTheNodesAgainForEachEpoch() {
    grant("n1", "n2");
    answer("n2", null);
    directory.reserve(RUN);
    directory.pass(NodeCheck.MAX_ANSWER_TIME);
    assertThat(directory.granted(RUN)).containsExactly("n1");
  }

  @Test
  void shouldGrowOnceForNodesThatJoinTogether() {
    grant("n1");
    directory.join("n2");
    directory.pass(SECOND.dividedBy(2));
    directory.join("n3");
    directory.pass(SECOND.dividedBy(2));
    assertThat(directory.answers(RUN)).isEmpty();
    directory.pass(SECOND);
    assertThat(directory.answers(RUN)).containsExactly(new NodeProtocol.Changed("it can use n2, n3 now", Cause.PROGRESS));
  }

  @Test
  void shouldWaitForTheMinimumOfNodesAndSaySoOnce() {
    directory = new SimulatedDirectory(new PlacementSettings(2, SECOND, SECOND, 0, true));
    reserve("n1");
    directory.pass(SECOND);
    assertThat(directory.answers(RUN)).containsExactly(new NodeProtocol.Waiting("waiting for nodes: 1 available, at least 2 needed"));
    directory.join("n2");
    assertThat(directory.granted(RUN)).containsExactly("n1", "n2");
  }

  @Test
  void shouldWaitOnlyOnceForANodeThatNeverSeesTheDirectory() {
    directory.readings = (node, path) -> node.equals("n2") && path.endsWith(RUN) ? MISSING : SimulatedDirectory.FOUND;
    reserve("n1", "n2");
    assertThat(directory.answers(RUN)).containsExactly(new NodeProtocol.Waiting("these nodes do not see the data directory yet: [n2]"));
    directory.pass(SimulatedDirectory.SETTINGS.sharedDirectoryTimeout());
    assertThat(directory.granted(RUN)).containsExactly("n1");
    assertThat(directory.allocation.problems())
        .containsExactly("n2 is left out: it does not see the shared directory: probe does not exist");
    directory.reserve(RUN);
    assertThat(directory.granted(RUN)).containsExactly("n1");
  }

  @Test
  void shouldLeaveOutANodeThatSeesAnotherRootBeforeARunWaitsForIt() {
    answer("n2", MISSING);
    List.of("n1", "n2").forEach(directory::join);
    directory.pass(SimulatedDirectory.SETTINGS.sharedDirectoryTimeout());
    reserve();
    assertThat(directory.granted(RUN)).containsExactly("n1");
  }

  @Test
  void shouldFailARunIfNoNodeCanWriteToItsDirectory() {
    directory.readings = (_, _) -> READ_ONLY;
    reserve("n1", "n2");
    assertThat(directory.answers(RUN)).endsWith(
        new NodeProtocol.Unusable(DENIED.withMessage("n1 is left out: it cannot write; n2 is left out: it cannot write")));
  }

  @Test
  void shouldNotInterruptAnotherRunForOneThatNoNodeCanWrite() {
    grant("n1");
    directory.join("n2");
    directory.readings = (_, path) -> path.endsWith("bad") ? READ_ONLY : SimulatedDirectory.FOUND;
    directory.want(job("bad", 0), training(0, Footprint.UNKNOWN));
    directory.reserve("bad");
    assertThat(directory.answers("bad")).last().isInstanceOf(NodeProtocol.Unusable.class);
    assertThat(directory.answers(RUN)).isEmpty();
  }

  @Test
  void shouldDismissADrainedNodeAfterTheRunHasReleasedIt() {
    grant("n1");
    directory.on(new NodeDirectory.Drain("n1", null));
    assertThat(directory.answers(RUN)).containsExactly(new NodeProtocol.Changed("n1 is being drained", Cause.PREEMPTED));
    assertThat(directory.take(Effect.Dismiss.class)).isEmpty();
    directory.request(RUN, new NodeProtocol.Release());
    directory.pass(SECOND);
    assertThat(directory.take(Effect.Dismiss.class)).extracting(dismissal -> dismissal.node().name()).containsExactly("n1");
  }

  @Test
  void shouldLeaveOutANodeForAsLongAsItCannotWrite() {
    grant("n1", "n2");
    answer("n2", READ_ONLY);
    directory.pass(RootCheck.INTERVAL);
    String message = "n2 is left out: it cannot write";
    assertThat(directory.answers(RUN))
        .containsExactly(new NodeProtocol.Noticed(message, Cause.DISK), new NodeProtocol.Changed(message, Cause.DISK));
    assertThat(directory.allocation.problems()).containsExactly(message);
    directory.reserve(RUN);
    assertThat(directory.granted(RUN)).containsExactly("n1");
    answer("n2", SimulatedDirectory.FOUND);
    directory.pass(RootCheck.INTERVAL);
    directory.pass(SECOND);
    assertThat(directory.answers(RUN)).singleElement().isInstanceOf(NodeProtocol.Changed.class);
    assertThat(directory.allocation.problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"worker, controller, true", "controller, controller, true", "controller, worker, false"})
  void shouldHandOverTheLeadIfThisNodeCannotWriteAndAnotherMayLead(String ownRole, String otherRole, boolean expected) {
    directory.join("n0", NodeFacts.CONTROLLER, ownRole);
    directory.join("n1", otherRole);
    answer("n0", READ_ONLY);
    directory.pass(RootCheck.INTERVAL);
    assertThat(directory.take(Effect.HandOver.class))
        .isEqualTo(expected ? List.of(new Effect.HandOver("n0 leads the runs, but it cannot write; another node takes over")) : List.of());
  }

  /** If all nodes can write to the root, a single file may have the wrong owner. */
  @ParameterizedTest
  @CsvSource({"'', false", "n1, true", "n0 n1, false"})
  void shouldRepeatARunThatCouldNotWriteOnlyIfSingleNodesAreAtFault(String readOnly, boolean repeated) {
    grant("n0", "n1");
    directory.request(RUN, new NodeProtocol.Release());
    directory.readings = (node, _) -> readOnly.contains(node) ? READ_ONLY : SimulatedDirectory.FOUND;
    directory.request(RUN, new NodeProtocol.TestWriting(DENIED));
    assertThat(directory.answers(RUN))
        .containsExactly(repeated ? new NodeProtocol.LeftOut(DENIED.message()) : new NodeProtocol.Unusable(DENIED));
  }

  private void loops(int count, Map<String, Double> waited) {
    IntStream.range(0, count).forEach(_ -> directory.request(RUN, new NodeProtocol.Waited(1, waited)));
    directory.pass(SECOND);
  }

  @Test
  void shouldReportASlowNodeOnce() {
    grant("n1", "n2", "n3");
    loops(2 * SlowNodes.LOOPS, Map.of("n1", 0.1, "n2", 0.85, "n3", 0.1));
    assertThat(directory.answers(RUN)).containsExactly(
        new NodeProtocol.Noticed(
            "the other nodes wait for n2 in 75 % of the time; without it, loops could be 4.0 times as fast", Cause.PROGRESS));
  }

  @Test
  void shouldLeaveOutANodeThatStaysTooSlow() {
    directory = new SimulatedDirectory(new PlacementSettings(1, SECOND, SECOND, 3, true));
    grant("n1", "n2");
    loops(SlowNodes.LOOPS, Map.of("n1", 0.0, "n2", 0.75));
    assertThat(directory.answers(RUN)).last().isInstanceOfSatisfying(
        NodeProtocol.Changed.class, changed -> assertThat(changed.reason()).startsWith("n2 is left out: loops take 4.0 times longer"));
    directory.reserve(RUN);
    assertThat(directory.granted(RUN)).containsExactly("n1");
  }

  @ParameterizedTest
  @CsvSource({"'', 0, 1", "'', 3, 3", "Ncells = 10000, 0, 3", "Ncells = 66000, 0, 4", "synaptic_delay = 5 ms, 0, 2"})
  void shouldGiveATrainingTheNodesThatAreEstimatedToMakeItFaster(String parameters, int fixed, int expected, @TempDir Path data)
      throws IOException {
    Files.writeString(data.resolve("entrain.conf"), "seed = 1\n" + parameters);
    Footprint estimated = Footprint.of(ConfigLoader.load(data), data);
    directory = new SimulatedDirectory(new PlacementSettings(1, SECOND, SECOND, 0, false));
    List.of("n1", "n2", "n3", "n4").forEach(directory::join);
    directory.want(training(fixed, new Footprint(estimated.neurons(), 0, 0, false, _ -> 0, estimated.speed())));
    directory.reserve(RUN);
    assertThat(directory.granted(RUN)).hasSize(expected);
  }

  /** Says what a job uses, and returns the last offer that follows; null if there is none. */
  private NodeProtocol.Offer use(String run, NodeProtocol.Offer seen, Demand.Work work, String... used) {
    directory.request(run, new NodeProtocol.Use(0, seen == null ? 0 : seen.number(), work, Set.of(used), Map.of()));
    return lastOffer(run);
  }

  private NodeProtocol.Offer lastOffer(String run) {
    return (NodeProtocol.Offer) directory.answers(run).stream().filter(NodeProtocol.Offer.class::isInstance).reduce((_, last) -> last)
        .orElse(null);
  }

  @Test
  void shouldGiveTasksNoNodeThatDoesNotSeeTheirDirectory() {
    answer("n2", MISSING);
    List.of("n1", "n2", "n3").forEach(directory::join);
    directory.want(job(RUN, 0));
    assertThat(use(RUN, null, Demand.Work.ofTasks(5, "n1"), "n1").nodes()).extracting(Member::name).containsExactly("n1", "n3");
  }

  @Test
  void shouldDismissANodeOnlyWhenAJobHasSeenThatItIsNoLongerOffered() {
    List.of("n1", "n2").forEach(directory::join);
    directory.want(job(RUN, 0));
    Demand.Work tasks = Demand.Work.ofTasks(5, "n1");
    NodeProtocol.Offer both = use(RUN, null, tasks, "n1");
    directory.on(new NodeDirectory.Drain("n2", null));
    NodeProtocol.Offer reclaiming = use(RUN, both, tasks, "n1", "n2");
    assertThat(reclaiming.reclaimed()).containsExactly(Map.entry("n2", new NodeProtocol.Changed("n2 is being drained", Cause.PREEMPTED)));
    assertThat(directory.take(Effect.Dismiss.class)).isEmpty();
    use(RUN, reclaiming, tasks, "n1");
    assertThat(directory.take(Effect.Dismiss.class)).hasSize(1);
  }

  @Test
  void shouldTakeTheNodeOfTheFirstProcessOfAJobLast() {
    List.of("n1", "n2").forEach(directory::join);
    directory.want(job(RUN, 0));
    use(RUN, null, Demand.Work.ofTasks(5, "n1"), "n1", "n2");
    directory.want(job("urgent", 0), job(RUN, 0));
    assertThat(lastOffer(RUN).reclaimed()).containsOnlyKeys("n2");
  }

  @Test
  void shouldBeginAJobOfAFixedSizeOnlyWhenItHasAllItsNodes() {
    directory.join("n1");
    directory.want(job(RUN, 2));
    assertThat(use(RUN, null, Demand.Work.ofProcess("")).nodes()).isEmpty();
    directory.join("n2");
    assertThat(directory.granted(RUN)).containsExactly("n1", "n2");
  }

  /** The job is still in the queue when it releases its nodes. */
  @Test
  void shouldNotTakeTheNodeOfAnotherJobWhenOneOfAFixedSizeEnds() {
    List.of("n1", "n2").forEach(directory::join);
    directory.want(job(RUN, 2), job("later", 0));
    use(RUN, null, Demand.Work.ofTasks(5, "n1"), "n1");
    NodeProtocol.Offer offer = use("later", null, Demand.Work.ofProcess(""));
    assertThat(offer.nodes()).extracting(Member::name).containsExactly("n2");
    use("later", offer, Demand.Work.ofProcess("n2"), "n2");
    directory.request(RUN, new NodeProtocol.Release());
    assertThat(directory.answers("later")).isEmpty();
  }

  @Test
  void shouldFailAJobThatHasLeftOutAllNodes() {
    directory.join("n1");
    directory.want(job(RUN, 0));
    directory.request(RUN, new NodeProtocol.Use(0, 0, Demand.Work.ofTasks(1, ""), Set.of(), Map.of("n1", "it fails")));
    assertThat(directory.answers(RUN))
        .containsExactly(new NodeProtocol.Unusable(new Failure(FailureKind.BAD_INPUT, "n1 is left out: it fails", null)));
  }
}
