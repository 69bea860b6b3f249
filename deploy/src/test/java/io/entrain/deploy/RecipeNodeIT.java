package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts a node with the options of the recipes for containers, and runs the commands of these recipes against it. 127.0.0.2 takes the
 * place of the address of its container, and free ports that of the usual ones.
 */
@Tag("slow")
class RecipeNodeIT {
  private static final String ADDRESS = "127.0.0.2";

  @TempDir
  Path folder;

  private String port;
  private String apiPort;
  private Process node;

  @AfterEach
  void end() throws InterruptedException {
    if (node != null) {
      node.destroyForcibly();
      assertThat(node.waitFor(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  /** {@code names}: all nodes of the join list, this one first. */
  private void start(JsonNode options, String names, String folderOfCertificate) throws IOException, InterruptedException {
    port = freePort();
    apiPort = freePort();
    Files.createDirectory(folder.resolve("runs"));
    List<String> hosts = new ArrayList<>();
    List<String> certificates = new ArrayList<>(List.of("certs", folder.resolve("certs").toString()));
    for (String name : names.split(" ")) {
      hosts.add(ADDRESS + " " + name);
      certificates.addAll(List.of("--node", name + ",dns:localhost"));
    }
    Path hostsFile = Files.write(folder.resolve("hosts"), hosts);
    assertThat(entrain(List.of(), certificates).waitFor()).isZero();
    List<String> arguments =
        StreamSupport.stream(options.spliterator(), false).map(option -> translated(option.asText(), folderOfCertificate)).toList();
    List<String> all = new ArrayList<>(arguments);
    all.addAll(List.of("--port=" + port, "--api-port=" + apiPort, "--data-port=0"));
    node = entrain(List.of("-Djdk.net.hosts.file=" + hostsFile, "-Dentrain.node.alone-after=1s", "-Dentrain.node.threads=1"), all);
  }

  private String translated(String option, String folderOfCertificate) {
    return option
        .replace("=/runs", "=" + folder.resolve("runs"))
        .replace("=/run/secrets/token", "=" + folder.resolve("token"))
        .replace("=/people/people", "=" + folder.resolve("people"))
        .replace("=/credentials/token", "=" + folder.resolve("token"))
        .replace("=/credentials", "=" + folder.resolve("certs").resolve(folderOfCertificate))
        .replace("=/certs/", "=" + folder.resolve("certs") + "/")
        .replace("${ENTRAIN_NODE_THREADS:-0}", "1")
        .replace("$(POD)", "entrain-0")
        .replace(":25520", ":" + port);
  }

  private Process entrain(List<String> flags, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx300m"));
    command.addAll(flags);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.entrain.cli.Main"));
    command.addAll(arguments);
    return new ProcessBuilder(command).inheritIO().start();
  }

  private static String freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return Integer.toString(socket.getLocalPort());
    }
  }

  /** Runs a command of a recipe until it succeeds. Returns its output. */
  private String await(String command) {
    String here = command.replace("25580", apiPort);
    return Awaitility.await(here).atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(1)).until(() -> {
      Process shell = new ProcessBuilder("bash", "-c", here).directory(folder.toFile()).redirectErrorStream(true).start();
      String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return shell.waitFor() == 0 ? output : "";
    }, output -> !output.isEmpty());
  }

  @Test
  void shouldPassTheHealthCheckOfCompose() throws IOException, InterruptedException {
    JsonNode service = YamlDocuments.of(Files.readString(Path.of("compose.yaml"))).getFirst().path("services").path("node1");
    start(service.path("command"), "node1 node2 node3", "node1");
    assertThat(service.path("healthcheck").path("test").get(0).asText()).isEqualTo("CMD-SHELL");
    assertThat(await(service.path("healthcheck").path("test").get(1).asText())).contains("up");
  }

  /** {@code kubectl port-forward} connects to 127.0.0.1 in the pod, and Prometheus asks for the address of the pod. */
  @Test
  void shouldAnswerForwardedRequestsAndPrometheusInKubernetes() throws IOException, InterruptedException {
    JsonNode pod =
        YamlDocuments.of(Files.readString(Path.of("k8s/entrain.yaml"))).stream()
            .filter(each -> each.path("kind").asText().equals("StatefulSet"))
            .findFirst()
            .orElseThrow()
            .path("spec").path("template").path("spec");
    start(pod.path("containers").get(0).path("args"), "entrain-0.entrain entrain-1.entrain entrain-2.entrain", "entrain-0.entrain");
    assertThat(await("curl --silent --fail --cacert certs/ca/ca.pem https://localhost:25580/health/ready")).contains("up");
    assertThat(await(pod.path("containers").get(0).path("livenessProbe").path("exec").path("command").get(2).asText())).contains("status");
    String metrics = "curl --silent --fail --insecure -H \"Authorization: Bearer $(cat token)\" https://" + ADDRESS + ":25580/metrics";
    assertThat(await(metrics)).contains("entrain_scheduler_up 1.0");
  }
}
