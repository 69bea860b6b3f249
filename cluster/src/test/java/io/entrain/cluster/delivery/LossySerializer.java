package io.entrain.cluster.delivery;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.internal.ChunkedMessage;
import akka.cluster.typed.internal.delivery.ReliableDeliverySerializer;
import io.entrain.cluster.protocol.WireMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Makes the nodes of this process lose the first message of each kind: Akka drops a message whose serialisation fails. */
public final class LossySerializer extends ReliableDeliverySerializer {
  /** The settings of Akka that install this class and {@link UnreliableMessages}. */
  public static final String SETTINGS = """
      akka.actor.serializers.reliable-delivery = "%1$s"
      akka.actor.serialization-identifiers { "%1$s" = 36 }
      akka.remote.artery.advanced.instruments = ["%2$s"]
      akka.reliable-delivery.consumer-controller { resend-interval-min = 100ms, resend-interval-max = 100ms }
      """.formatted(LossySerializer.class.getName(), UnreliableMessages.class.getName());

  /** How often each kind was sent, including repetitions. */
  private static final Map<String, Integer> COUNTS = new ConcurrentHashMap<>();
  private static final Map<Map.Entry<String, Integer>, Runnable> FAULTS = new ConcurrentHashMap<>();

  /** Called by Akka. */
  public LossySerializer(ExtendedActorSystem system) {
    super(system);
  }

  /** The names of the classes of which a message was lost. */
  public static Set<String> dropped() {
    return Set.copyOf(COUNTS.keySet());
  }

  /** Loses the next message of each of these kinds, too. */
  public static void loseAgain(Class<?>... kinds) {
    Stream.of(kinds).map(Class::getName).forEach(COUNTS::remove);
  }

  /** Runs {@code fault} just before a kind of message is sent for the n-th time. */
  public static void before(Class<? extends WireMessage> kind, int nth, Runnable fault) {
    FAULTS.put(Map.entry(kind.getName(), nth), fault);
  }

  /** The names of all classes of messages in the package of the protocol. */
  public static List<String> kinds() throws IOException, ClassNotFoundException {
    String name = WireMessage.class.getPackageName();
    List<String> kinds = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("target/classes", name.replace('.', '/')))) {
      for (Path file : files.toList()) {
        Class<?> type = Class.forName(name + "." + file.getFileName().toString().replace(".class", ""));
        if (WireMessage.class.isAssignableFrom(type) && !type.isInterface()) {
          kinds.add(type.getName());
        }
      }
    }
    return kinds;
  }

  @Override
  public byte[] toBinary(Object message) {
    if (message instanceof ConsumerController.SequencedMessage<?> sent && sent.message() instanceof ChunkedMessage chunk
        && !chunk.manifest().equals(Envelope.HEARTBEAT.type())) {
      disturb(chunk.manifest());
    }
    return super.toBinary(message);
  }

  private static void disturb(String kind) {
    int count = COUNTS.merge(kind, 1, Integer::sum);
    FAULTS.getOrDefault(Map.entry(kind, count), () -> {}).run();
    if (count == 1) {
      throw new IllegalStateException("this message is lost on purpose");
    }
  }
}
