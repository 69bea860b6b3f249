package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cluster.security.CertificateAuthority;
import io.entrain.cluster.security.KeyAlgorithm;
import io.entrain.cluster.security.NodeName;
import io.entrain.cluster.security.Validity;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections from clients and nodes that do not belong to the cluster. */
@ExtendWith(ThreeNodes.class)
@Tag("slow")
class UnauthorisedAccessIT {
  private static final int LOOPS = 30;
  private static final int CONNECTIONS = 1000;

  @TempDir
  Path folder;

  @Test
  void shouldContinueWhenOthersSendRandomBytesToAllPorts(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", LOOPS, 4);
    cluster.awaitLoop(run, 3);
    Random random = new Random(1);
    for (NodeProcess node : cluster.nodes()) {
      for (int port : node.ports()) {
        for (int i = 0; i < 10; i++) {
          sendRandomBytes(port, random);
        }
      }
    }
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
    assertThat(cluster.api().run(run).path("recoveries").asInt()).isZero();
  }

  @Test
  void shouldTrainWithTlsAndRefuseANodeOfAnotherAuthority() throws IOException {
    CertificateAuthority trusted = authority("trusted");
    CertificateAuthority untrusted = authority("untrusted");
    try (ProcessCluster cluster = ProcessCluster.withPorts(folder, ProcessCluster.freePorts(2))) {
      cluster.prepare(0, List.of(), List.of("--tls", tls(trusted, Validity.NODE), "--shards", "2"));
      cluster.prepare(1, List.of(), List.of("--tls", tls(trusted, Validity.NODE)));
      cluster.trust(trusted.pem());
      cluster.startAll();
      NodeProcess refused = cluster.prepare(2, List.of(), List.of("--tls", tls(untrusted, Validity.NODE))).start();
      Patience.await("the refusal").until(() -> refused.log().contains("certificate"));
      cluster.init("data");
      String run = cluster.submit("data", LOOPS, 4);
      cluster.assertCompletedLikeReference(run, "data", LOOPS);
      JsonNode answer = cluster.api().get("/api/v1/nodes").body();
      assertThat(answer.path("nodes")).as("%s", answer).hasSize(2).noneMatch(node -> node.path("name").asText().equals(refused.name()));
    }
  }

  @Test
  void shouldNotStartWithAnExpiredCertificate() throws IOException {
    CertificateAuthority authority = authority("trusted");
    try (ProcessCluster cluster = ProcessCluster.withPorts(folder, ProcessCluster.freePorts(1))) {
      NodeProcess node = cluster.prepare(0, List.of(), List.of("--tls", tls(authority, new Validity(Duration.ofDays(10), 5)))).start();
      assertThat(node.awaitExit()).isEqualTo(2);
      assertThat(node.log()).contains("expired");
    }
  }

  @Test
  void shouldSayWhatToDoIfANodeHasAnotherToken(ProcessCluster cluster) throws IOException {
    List<String> options =
        List.of(
            "--root", folder.toString(), "--token", folder.resolve("token").toString(), "--port", "0", "--api-port", "0", "--data-port",
            "0", "--join", "127.0.0.1:" + cluster.node(1).ports().getFirst());
    try (NodeProcess stranger = new NodeProcess("stranger", folder, List.of(), options).start()) {
      Patience.await("the refusal").until(() -> stranger.log().contains("start all nodes with the same --token file"));
      assertThat(stranger.log()).doesNotContain("PKIX");
    }
  }

  @Test
  void shouldAnswerWhileManyConnectionsAreOpen(ProcessCluster cluster) throws IOException {
    int port = cluster.node(1).ports().get(1);
    List<Socket> idle = new ArrayList<>();
    try {
      for (int i = 0; i < CONNECTIONS; i++) {
        idle.add(new Socket(InetAddress.getLoopbackAddress(), port));
      }
      assertThat(cluster.apiOf(cluster.node(1)).get("/health/ready").status()).isEqualTo(200);
      assertThat(isClosed(idle.getFirst())).as("the node closes idle connections").isTrue();
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  /** Waits until the other side sends something or closes the connection. */
  private static boolean isClosed(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() == -1;
    } catch (SocketException _) {
      return true; // reset
    }
  }

  private CertificateAuthority authority(String name) {
    return CertificateAuthority.openOrCreate(folder.resolve(name), KeyAlgorithm.ECDSA_P256, Validity.AUTHORITY);
  }

  private static String tls(CertificateAuthority authority, Validity validity) {
    return authority.issue(NodeName.parse("localhost,ip:127.0.0.1"), validity).folder().toString();
  }

  private static void sendRandomBytes(int port, Random random) {
    byte[] bytes = new byte[random.nextInt(1, 5000)];
    random.nextBytes(bytes);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      OutputStream out = socket.getOutputStream();
      if (random.nextBoolean()) {
        out.write("GET /../../etc/passwd HTTP/1.1\r\nHost: evil\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      }
      out.write(bytes);
      out.flush();
    } catch (IOException _) {
      // the node has already closed the connection
    }
  }
}
