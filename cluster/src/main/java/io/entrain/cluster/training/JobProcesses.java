package io.entrain.cluster.training;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.training.JobSupervisor.Effect;
import io.entrain.job.Share;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The processes of the current attempt of a job: the one that leads it, and helpers that take a share. Each has a number. Not thread-safe.
 */
final class JobProcesses {
  private final Consumer<Effect> effects;
  private final Map<Integer, String> nodes = new TreeMap<>();
  /** The hosts of those that have started. */
  private final Map<Integer, ActorRef<JobProtocol.Command>> hosts = new TreeMap<>();
  private int last;
  private int leader;
  private String leadingNode = "";

  JobProcesses(Consumer<Effect> effects) {
    this.effects = effects;
  }

  void startLeader(Member node) {
    leadingNode = node.facts().name();
    start(node, null);
    leader = last;
  }

  /** Starts a helper on each of the other nodes, as far as there are networks for them. */
  void startHelpers(List<Member> members, int networks) {
    List<Member> others = members.stream().filter(member -> !member.facts().name().equals(leadingNode)).limit(networks - 1).toList();
    for (int i = 0; i < others.size(); i++) {
      start(others.get(i), new Share(i + 1, others.size() + 1));
    }
  }

  private void start(Member node, @Nullable Share share) {
    nodes.put(++last, node.facts().name());
    effects.accept(new Effect.Start(last, node, share));
  }

  /** A process has started. It is stopped at once unless {@code stopReason} is empty. */
  void started(JobProtocol.Started started, String stopReason) {
    hosts.put(started.attempt(), started.host());
    effects.accept(new Effect.Watch(started.attempt(), started.host()));
    if (!stopReason.isEmpty()) {
      effects.accept(new Effect.Tell(started.host(), new JobProtocol.Stop(stopReason)));
    }
  }

  /** A process has ended. Returns whether it has led the job. */
  boolean remove(int process) {
    nodes.remove(process);
    hosts.remove(process);
    return process == leader;
  }

  void clear() {
    nodes.clear();
    hosts.clear();
  }

  void stop(String reason) {
    hosts.values().forEach(host -> effects.accept(new Effect.Tell(host, new JobProtocol.Stop(reason))));
  }

  void tellLeader(JobProtocol.Command command) {
    Optional.ofNullable(hosts.get(leader)).ifPresent(host -> effects.accept(new Effect.Tell(host, command)));
  }

  boolean contains(int process) {
    return nodes.containsKey(process);
  }

  int count() {
    return nodes.size();
  }

  String node(int process) {
    return Objects.requireNonNull(nodes.get(process));
  }

  String leadingNode() {
    return leadingNode;
  }

  boolean isLedOn(List<Member> members) {
    return members.stream().anyMatch(member -> member.facts().name().equals(leadingNode));
  }

  /** The node of a process that has not started yet, if there is one. */
  Optional<String> notStarted() {
    return nodes.keySet().stream().filter(process -> !hosts.containsKey(process)).findFirst().map(this::node);
  }
}
