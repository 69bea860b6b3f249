package io.entrain.cluster.protocol;

import akka.actor.Address;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's description of itself.
 *
 * @param name as given by {@code --name}
 * @param capacity its hardware
 * @param shards number of shards into which its part of the network is split if processors simulate it; GPUs share one
 * @param membership what it has as a member of a cluster; null: it trains alone
 */
public record NodeFacts(String name, Capacity capacity, int shards, @Nullable Membership membership) {
  /** Role of nodes that may lead runs. */
  public static final String CONTROLLER = "controller";
  /** Role of nodes that hold shards. */
  public static final String WORKER = "worker";

  /**
   * What only members of a cluster have.
   *
   * @param address {@code host:port} of Akka's remoting (Artery)
   * @param api URL of its control API
   * @param links where it accepts links for spikes
   * @param roles roles in the cluster
   * @param process its process and machine
   * @param memory how it shares its memory with a job
   */
  public record Membership(String address, String api, LinkAddress links, List<String> roles, NodeProcess process, NodeMemory memory) {
    /** A larger heap must leave a third of the memory to the job. */
    private Membership besideJob() {
      return new Membership(
          address, api, links, roles, process.withHeap(Math.min(process.heapBytes(), memory.heapBesideJobBytes())),
          new NodeMemory(memory.jobHeapBytes(), memory.heapBesideJobBytes(), memory.maxHeapBytes() / 3 * 2));
    }
  }

  /** Host and port on which a node accepts links from other nodes. */
  public record LinkAddress(String host, int port) {}

  /** Creates the description of a node that trains alone. */
  public static NodeFacts alone(String name, int threads, int shards) {
    return new NodeFacts(name, Capacity.ofThreads(threads), shards, null);
  }

  /** The same node with other hardware. */
  public NodeFacts with(Capacity other) {
    return new NodeFacts(name, other, shards, membership);
  }

  /** The same node with the heap that it has for shards while it runs the process of a job. */
  public NodeFacts besideJob() {
    return membership == null ? this : new NodeFacts(name, capacity, shards, membership.besideJob());
  }

  /** The heap that it has for shards while it runs the process of a job; 0 for a node that trains alone. */
  public long heapBesideJobBytes() {
    return membership == null ? 0 : membership.besideJob().process.heapBytes();
  }

  /** An Akka address as {@code host:port}. */
  public static String text(Address address) {
    return address.getHost().orElse("") + ":" + address.getPort().orElse(0);
  }
}
