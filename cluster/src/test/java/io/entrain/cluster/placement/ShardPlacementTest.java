package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.memory.NeuronMemory;
import io.entrain.cluster.protocol.Capacity;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeMemory;
import io.entrain.cluster.protocol.NodeProcess;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.network.NeuronRange;
import io.entrain.training.SpeedEstimate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardPlacementTest {
  /** The speed of a network that is proportional to that of the nodes. */
  static final SpeedEstimate PROPORTIONAL = new SpeedEstimate(1, Integer.MAX_VALUE, 0, 0);

  private static Footprint network(int neurons, boolean gpusPossible) {
    return new Footprint(neurons, 1000, 0, gpusPossible, count -> 900L * count, PROPORTIONAL);
  }

  private static NodeFacts node(String name, int threads, int shards) {
    return NodeFacts.alone(name, threads, shards);
  }

  private static List<NodeShare> place(int neurons, List<NodeFacts> nodes, boolean gpusPossible) {
    return ShardPlacement.place(network(neurons, gpusPossible), nodes).shares();
  }

  private static NodeFacts withHeap(String name, long neurons) {
    long heap = NeuronMemory.BASE + neurons * 1300;
    NodeProcess process = new NodeProcess(1, heap, List.of(), "", 1, Instant.EPOCH);
    return new NodeFacts(
        name, Capacity.ofThreads(1), 1,
        new NodeFacts.Membership(
            "", "", new NodeFacts.LinkAddress("", 0), List.of(), process,
            new NodeMemory(process.heapBytes(), process.heapBytes(), Long.MAX_VALUE)));
  }

  @Test
  void shouldGiveANodeNoMoreNeuronsThanFitIntoItsMemory() {
    List<NodeFacts> nodes = List.of(withHeap("a", 100_000), withHeap("b", 40), withHeap("c", 100_000), withHeap("d", 0));
    ShardPlacement.Placement placement = ShardPlacement.place(network(1600, true), nodes);
    assertThat(placement.shares()).extracting(NodeShare::range)
        .containsExactly(new NeuronRange(0, 784), new NeuronRange(784, 816), new NeuronRange(816, 1600));
    assertThat(placement.notes()).containsExactly(
        "b gets only 32 neurons, because its heap is limited to 96 MiB", "d gets no neurons, because its heap is limited to 96 MiB");
  }

  /** The estimate may be too high. */
  @Test
  void shouldDivideANetworkThatIsTooLargeByMemory() {
    assertThat(place(1600, List.of(withHeap("a", 320), withHeap("b", 960)), true)).extracting(NodeShare::range)
        .containsExactly(new NeuronRange(0, 400), new NeuronRange(400, 1600));
  }

  @Test
  void shouldAssignNeuronsInProportionToThreads() {
    List<NodeShare> shares = place(1000, List.of(node("b", 3, 2), node("a", 1, 1)), true);
    assertThat(shares).extracting(NodeShare::name).containsExactly("a", "b");
    assertThat(shares).extracting(NodeShare::range).containsExactly(new NeuronRange(0, 240), new NeuronRange(240, 1000));
    assertThat(shares.getLast().shards()).containsExactly(new NeuronRange(240, 624), new NeuronRange(624, 1000));
  }

  @Test
  void shouldCountAGpuAsItsNumberOfThreads() {
    NodeFacts gpus = node("a", 8, 2).with(new Capacity(8, 2, 15, 0, false));
    List<NodeFacts> nodes = List.of(gpus, node("b", 10, 1));
    assertThat(place(1600, nodes, true)).extracting(NodeShare::range)
        .containsExactly(new NeuronRange(0, 1200), new NeuronRange(1200, 1600));
    assertThat(place(1600, nodes, false)).extracting(NodeShare::range)
        .containsExactly(new NeuronRange(0, 704), new NeuronRange(704, 1600));
    assertThat(place(1600, nodes, true).getFirst().shards()).hasSize(1);
    assertThat(place(1600, nodes, false).getFirst().shards()).hasSize(2);
  }

  /** A node with 8 threads and a large heap, and a GPU that holds this number of neurons. */
  private static NodeFacts withGpu(String name, long neurons, boolean required) {
    return withHeap(name, 100_000).with(new Capacity(8, 1, 50, neurons * 1000, required));
  }

  private static List<Integer> sizes(int neurons, boolean gpusPossible, NodeFacts... nodes) {
    return place(neurons, List.of(nodes), gpusPossible).stream().map(share -> share.range().size()).toList();
  }

  @Test
  void shouldGiveGpusNoMoreNeuronsThanTheyHold() {
    assertThat(sizes(1600, true, withGpu("a", 320, false), withGpu("b", 100_000, false))).containsExactly(320, 1280);
    assertThat(
        ShardPlacement
            .place(
                network(16_000, true), List.of(withGpu("a", 3200, false), withGpu("b", 99_000, false)))
            .notes())
        .containsExactly("a gets only 3200 neurons, because the memory of its GPUs is limited to 3 MiB each");
  }

  @Test
  void shouldCountProcessorsIfTheGpusOfANodeAreTooSmallToHelp() {
    assertThat(sizes(1440, true, withGpu("a", 32, false), withHeap("b", 100_000))).containsExactly(1280, 160);
    assertThat(sizes(1440, true, withGpu("a", 32, true), withHeap("b", 100_000))).containsExactly(32, 1408);
  }

  @Test
  void shouldLeaveOutANodeThatRequiresGpusIfTheyCannotSimulateTheNetwork() {
    assertThat(place(1600, List.of(withGpu("a", 100_000, true), withHeap("b", 100_000)), false)).extracting(NodeShare::name)
        .containsExactly("b");
  }

  @Test
  void shouldKnowHowManyNeuronsFitOnANodeWithGpus() {
    Footprint network = network(1600, true);
    assertThat(network.fitting(withGpu("a", 320, true))).isEqualTo(320);
    assertThat(network.fitting(withGpu("a", 320, false))).isEqualTo(1600);
  }

  @Test
  void shouldNotDependOnTheOrderOfNodes() {
    List<NodeFacts> nodes = IntStream.range(0, 7).mapToObj(i -> node("n" + i, 1 + i % 3, 1 + i % 2)).toList();
    List<NodeShare> shares = place(4096, nodes, true);
    List<NodeFacts> shuffled = new ArrayList<>(nodes);
    Collections.shuffle(shuffled, new Random(3));
    assertThat(place(4096, shuffled, true)).isEqualTo(shares);
    int end = 0;
    for (NodeShare share : shares) {
      assertThat(share.range().from()).isEqualTo(end);
      assertThat(share.range().from() % NeuronRange.LANES).isZero();
      end = share.range().to();
    }
    assertThat(end).isEqualTo(4096);
  }

  @Test
  void shouldOmitNodesWithoutNeurons() {
    List<NodeShare> shares = place(20, List.of(node("a", 1, 1), node("b", 1, 1), node("c", 1, 1)), true);
    assertThat(shares).extracting(NodeShare::range).containsExactly(new NeuronRange(0, 16), new NeuronRange(16, 20));
    assertThat(shares).extracting(NodeShare::node).containsExactly(0, 1);
  }

  /** A network that takes 1 s on one thread. */
  private static Footprint withLatency(int neurons, double onOneNode, double acrossNodes) {
    return new Footprint(neurons, 1000, 0, true, count -> 900L * count, new SpeedEstimate(1, 100, onOneNode, acrossNodes));
  }

  @Test
  void shouldLeaveSlowerGpusUnusedAndSayWhy() {
    ShardPlacement.Placement placement = ShardPlacement.place(withLatency(1600, 0.2, 1), List.of(withGpu("a", 100_000, false)));
    assertThat(placement.shares()).extracting(NodeShare::gpusSlower).containsExactly(true);
    assertThat(placement.notes())
        .containsExactly("a uses its processors, because a trial takes an estimated 130 ms on processors and 220 ms on GPUs");
  }

  @Test
  void shouldUseSlowerGpusIfTheyAreRequiredOrTheHeapIsTooSmall() {
    assertThat(ShardPlacement.place(withLatency(1600, 0.2, 1), List.of(withGpu("a", 100_000, true))).shares())
        .extracting(NodeShare::gpusSlower).containsExactly(false);
    assertThat(ShardPlacement.place(withLatency(200_000, 0.2, 1), List.of(withGpu("a", 300_000, false))).shares())
        .extracting(NodeShare::gpusSlower).containsExactly(false);
  }

  @Test
  void shouldCountTheExchangeThroughTheHostAcrossNodes() {
    Footprint network = withLatency(1600, 0.01, 1);
    NodeFacts node = withGpu("a", 100_000, false);
    assertThat(ShardPlacement.place(network, List.of(node)).shares()).extracting(NodeShare::gpusSlower).containsExactly(false);
    assertThat(ShardPlacement.place(network, List.of(node, withHeap("b", 100_000))).shares()).extracting(NodeShare::gpusSlower)
        .containsExactly(true, false);
  }

  @Test
  void shouldPreferANodeWithAGpuOnlyIfThatIsFaster() {
    Capacity gpu = withGpu("a", 100_000, false).capacity();
    Capacity processors = Capacity.ofThreads(16);
    assertThat(withLatency(1600, 0.01, 1).seconds(gpu)).isLessThan(withLatency(1600, 0.01, 1).seconds(processors));
    assertThat(withLatency(1600, 0.2, 1).seconds(gpu)).isGreaterThan(withLatency(1600, 0.2, 1).seconds(processors));
    assertThat(Footprint.UNKNOWN.seconds(gpu)).isGreaterThan(Footprint.UNKNOWN.seconds(processors));
  }
}
