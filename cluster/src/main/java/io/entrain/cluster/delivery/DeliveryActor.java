package io.entrain.cluster.delivery;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.ProducerController;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.entrain.cluster.protocol.MemberName;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.files.SafeText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a channel of Akka's reliable delivery to and from each other member of the cluster. A node that is restarted under the same address
 * is another member, and gets new channels. The actor stops if one of Akka's controllers fails.
 *
 * <p>Each channel also carries heartbeats, so acknowledgements keep coming however long a loop takes. If they stop, the connections to that
 * node are replaced. If new ones do not work either, the cluster finds the node unreachable.
 */
final class DeliveryActor extends AbstractOnMessageBehavior<DeliveryActor.Command> {
  /** Space in a frame for the sequence number and the addresses of a chunk. */
  private static final int HEADER_BYTES = 4 << 10;

  private final UniqueAddress self;
  private final ProducerController.Settings producerSettings;
  private final ArteryConnections connections;
  private final ActorRef<ProducerController.RequestNext<Envelope>> demands;
  private final ActorRef<ConsumerController.Delivery<Envelope>> deliveries;
  private final Map<Address, Peer> peers = new HashMap<>();
  /** The same peers, by the names of the channels to them. */
  private final Map<String, Peer> byChannel = new HashMap<>();

  sealed interface Command {}

  record Send(Address node, Envelope envelope) implements Command {}

  private record Demanded(ProducerController.RequestNext<Envelope> request) implements Command {}

  private record Received(ConsumerController.Delivery<Envelope> delivery) implements Command {}

  private record MemberChanged(ClusterEvent.MemberEvent event) implements Command {}

  private enum Heartbeat implements Command {
    HEARTBEAT
  }

  /** Another member, and the messages for it that its channel has not taken yet. */
  private final class Peer {
    private final Member member;
    private final ConnectionMonitor monitor;
    private final List<ActorRef<?>> controllers;
    private final Deque<Envelope> waiting = new ArrayDeque<>();
    /** Takes the next message; null: the channel has not asked for one. */
    private ProducerController.@Nullable RequestNext<Envelope> next;

    Peer(Member member, ConnectionMonitor monitor, List<ActorRef<?>> controllers) {
      this.member = member;
      this.monitor = monitor;
      this.controllers = controllers;
    }

    void sendHeartbeat() {
      if (waiting.isEmpty()) {
        waiting.add(Envelope.HEARTBEAT);
        sendNext();
      }
    }

    void sendNext() {
      if (next != null && !waiting.isEmpty()) {
        Envelope envelope = waiting.remove();
        if (envelope.isHeartbeat()) { // Akka acknowledges other messages in batches
          next.askNextTo().tell(new ProducerController.MessageWithConfirmation<>(envelope, getContext().getSystem().ignoreRef()));
        } else {
          next.sendNextTo().tell(envelope);
        }
        next = null;
      }
    }
  }

  private DeliveryActor(ActorContext<Command> context) {
    super(context);
    context.setLoggerName(DeliveryActor.class);
    Cluster cluster = Cluster.get(context.getSystem());
    self = cluster.selfMember().uniqueAddress();
    int frameBytes = Math.toIntExact(context.getSystem().settings().config().getBytes("akka.remote.artery.advanced.maximum-frame-size"));
    producerSettings =
        ProducerController.Settings$.MODULE$.create(context.getSystem()).withChunkLargeMessagesBytes(frameBytes - HEADER_BYTES);
    connections = new ArteryConnections(context.getSystem());
    demands = context.messageAdapter(ProducerController.requestNextClass(), Demanded::new);
    deliveries = context.messageAdapter(ConsumerController.deliveryClass(), Received::new);
    ActorRef<ClusterEvent.MemberEvent> changes = context.messageAdapter(ClusterEvent.MemberEvent.class, MemberChanged::new);
    cluster.subscriptions().tell(Subscribe.create(changes, ClusterEvent.MemberEvent.class));
  }

  static Behavior<Command> create() {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(Heartbeat.HEARTBEAT, ConnectionMonitor.HEARTBEAT_INTERVAL);
      return Behaviors.setup(DeliveryActor::new);
    });
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Send(Address node, Envelope envelope) -> send(node, envelope);
      case Demanded(var request) -> {
        Peer peer = byChannel.get(request.producerId());
        if (peer != null) {
          peer.monitor.acknowledged(request.confirmedSeqNr());
          peer.next = request;
          peer.sendNext();
        }
      }
      case Received(var delivery) -> {
        deliver(delivery.message());
        delivery.confirmTo().tell(ConsumerController.confirmed());
      }
      case MemberChanged(ClusterEvent.MemberRemoved removed) -> disconnect(removed.member().uniqueAddress());
      case MemberChanged(ClusterEvent.MemberEvent event) -> connect(event.member());
      case Heartbeat _ -> peers.values().forEach(this::onHeartbeat);
    }
    return this;
  }

  /** A message for a node that is no member any more is dropped. Its sender learns of that by watching the node. */
  private void send(Address node, Envelope envelope) {
    Peer peer = peers.get(node);
    if (peer != null) {
      peer.waiting.add(envelope);
      peer.sendNext();
    }
  }

  private void onHeartbeat(Peer peer) {
    akka.cluster.Cluster cluster = akka.cluster.Cluster.get(getContext().getSystem());
    Address node = peer.member.address();
    if (peer.monitor.onHeartbeat(cluster.failureDetector().isAvailable(node))) {
      getContext().getLog().warn(
          "node {} gets no answer from node {} at {}, and connects to it anew", MemberName.of(cluster.selfMember()),
          MemberName.of(peer.member), NodeFacts.text(node));
      connections.reset(node);
    }
    peer.sendHeartbeat();
  }

  private void deliver(Envelope envelope) {
    try {
      envelope.deliver(getContext().getSystem());
    } catch (Exception e) { // also checked ones, which Scala does not declare
      getContext().getLog().error("a message {} cannot be read", SafeText.printable(envelope.type()), e);
    }
  }

  /** Both ends derive the name of a channel from their unique addresses, so they need no handshake. */
  private static String channel(UniqueAddress from, UniqueAddress to) {
    return Long.toHexString(from.longUid()) + "-to-" + Long.toHexString(to.longUid());
  }

  private void connect(Member other) {
    UniqueAddress member = other.uniqueAddress();
    String outgoing = channel(self, member);
    if (member.equals(self) || byChannel.containsKey(outgoing)) {
      return;
    }
    ActorRef<ConsumerController.Command<Envelope>> consumer =
        getContext().spawn(ConsumerController.create(), channel(member, self), DispatcherSelector.sameAsParent());
    consumer.tell(new ConsumerController.Start<>(deliveries));
    ActorRef<ProducerController.Command<Envelope>> producer =
        getContext().spawn(
            ProducerController.create(Envelope.class, outgoing, Optional.empty(), producerSettings), outgoing,
            DispatcherSelector.sameAsParent());
    producer.tell(new ProducerController.Start<>(demands));
    String otherEnd = producer.path().toStringWithAddress(member.address());
    producer.tell(new ProducerController.RegisterConsumer<>(ActorRefResolver.get(getContext().getSystem()).resolveActorRef(otherEnd)));
    Duration pause = getContext().getSystem().settings().config().getDuration("akka.cluster.failure-detector.acceptable-heartbeat-pause");
    Peer peer = new Peer(other, new ConnectionMonitor(pause), List.of(producer, consumer));
    peer.controllers.forEach(getContext()::watch);
    peers.put(member.address(), peer);
    byChannel.put(outgoing, peer);
    peer.sendHeartbeat();
  }

  private void disconnect(UniqueAddress member) {
    Peer peer = byChannel.remove(channel(self, member));
    if (peer != null) {
      peers.remove(member.address(), peer);
      peer.controllers.forEach(getContext()::unwatch);
      peer.controllers.forEach(getContext()::stop);
    }
  }
}
