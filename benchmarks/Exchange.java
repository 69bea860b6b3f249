import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * How long do two threads take to exchange 42 bytes over loopback, as two nodes do in each step: with a bare socket that is polled, and as
 * messages between two actor systems with Artery over TCP? Neither is encrypted. After any call of ./entrain, run it with the JDK that Entrain uses:
 *
 * <pre>java -cp 'cli/target/quick/lib/*' benchmarks/Exchange.java</pre>
 */
final class Exchange {
  private static final int BYTES = 42;
  private static final int STEPS = 20_000;

  /** The last round is reported, when the code has been compiled. */
  private static final int ROUNDS = 6;

  private Exchange() {}

  static void main() throws IOException {
    IO.println("bare socket: %.1f µs".formatted(bareSocket()));
    IO.println("Artery:      %.1f µs".formatted(artery()));
  }

  private static double bareSocket() throws IOException {
    try (ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        SocketChannel one = SocketChannel.open(server.getLocalAddress());
        SocketChannel other = server.accept()) {
      CompletableFuture<Double> peer = CompletableFuture.supplyAsync(() -> poll(other));
      return Math.max(poll(one), peer.join());
    }
  }

  private static double poll(SocketChannel channel) {
    ByteBuffer buffer = ByteBuffer.allocateDirect(BYTES);
    long start = 0;
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
      for (int step = 0; step < ROUNDS * STEPS; step++) {
        start = step % STEPS == 0 ? System.nanoTime() : start;
        channel.write(buffer.clear());
        for (buffer.clear(); buffer.hasRemaining();) {
          channel.read(buffer);
        }
      }
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
    return (System.nanoTime() - start) / 1e3 / STEPS;
  }

  private static double artery() {
    ActorSystem one = system();
    ActorSystem other = system();
    CompletableFuture<Double> result = new CompletableFuture<>();
    ActorRef first = one.actorOf(Props.create(Peer.class, () -> new Peer(result)), "peer");
    other.actorOf(Props.create(Peer.class, () -> new Peer(new CompletableFuture<>())), "peer");
    String address = ((ExtendedActorSystem) other).provider().getDefaultAddress() + "/user/peer";
    ActorRef second = one.actorSelection(address).resolveOne(Duration.ofSeconds(30)).toCompletableFuture().join();
    second.tell(new byte[BYTES], first);
    first.tell(new byte[BYTES], second);
    double micros = result.join();
    one.terminate();
    other.terminate();
    return micros;
  }

  private static ActorSystem system() {
    return ActorSystem.create("exchange", ConfigFactory.parseString("""
        akka.actor.provider = cluster
        akka.loglevel = OFF
        akka.stdout-loglevel = OFF
        akka.remote.use-unsafe-remote-features-outside-cluster = on
        akka.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
        """).withFallback(ConfigFactory.defaultReference()));
  }

  /** Sends the message of the next step when that of its peer has arrived. */
  private static final class Peer extends AbstractActor {
    private final CompletableFuture<Double> result;
    private int step;
    private long start;

    Peer(CompletableFuture<Double> result) {
      this.result = result;
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder().match(byte[].class, message -> {
        if (step == ROUNDS * STEPS) {
          result.complete((System.nanoTime() - start) / 1e3 / STEPS);
        } else {
          start = step++ % STEPS == 0 ? System.nanoTime() : start;
          getSender().tell(message, getSelf());
        }
      }).build();
    }
  }
}
