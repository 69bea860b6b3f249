package io.entrain.cluster.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.entrain.cluster.node.TestCluster;
import io.entrain.cluster.protocol.JobProtocol;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The channels between nodes are addressed by their paths, so their first messages can arrive before their actors exist. */
@Tag("slow")
class EarlyMessagesIT {
  private static final String OFTEN = "akka.remote.artery.advanced.compression.actor-refs.advertisement-interval = 100ms";
  private static final int MESSAGES = 40;

  @Test
  void shouldDeliverToAnActorThatWasMissingAtFirst(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(Files.createDirectory(folder.resolve("root")), folder.resolve("token"), OFTEN)) {
      ActorSystem<?> sender = cluster.start("a", Map.of()).system();
      ActorSystem<?> receiver = cluster.start("b", Map.of()).system();
      AtomicInteger early = new AtomicInteger();
      AtomicInteger late = new AtomicInteger();
      receiver.systemActorOf(counting(early), "early", Props.empty());
      ActorRef<JobProtocol.Done> toEarly = ActorRefResolver.get(sender).resolveActorRef(receiver.address() + "/system/early");
      ActorRef<JobProtocol.Done> toLate = ActorRefResolver.get(sender).resolveActorRef(receiver.address() + "/system/late");
      sendUntilReceived(List.of(toLate, toEarly), early);

      receiver.systemActorOf(counting(late), "late", Props.empty());
      sendUntilReceived(List.of(toLate), late);
    }
  }

  private static Behavior<JobProtocol.Done> counting(AtomicInteger received) {
    return Behaviors.receiveMessage(_ -> {
      received.incrementAndGet();
      return Behaviors.same();
    });
  }

  private static void sendUntilReceived(List<ActorRef<JobProtocol.Done>> recipients, AtomicInteger received) {
    Awaitility.await().pollInterval(Duration.ofMillis(20)).atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
      recipients.forEach(recipient -> recipient.tell(new JobProtocol.Done()));
      assertThat(received).hasValueGreaterThanOrEqualTo(MESSAGES);
    });
  }
}
