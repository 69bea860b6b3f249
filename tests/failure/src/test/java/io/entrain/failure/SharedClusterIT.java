package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests what people with personal tokens can do to each other, and to their own results. */
@ExtendWith(ThreeNodes.class)
@Tag("slow")
class SharedClusterIT {
  @TempDir
  Path folder;

  @Test
  void shouldFailJobsThatAreTooLargeOnceAndLeaveOtherRunsAlone(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster).of("carl");
    String other = cluster.submitOn(1, 0, "other", 100_000);
    cluster.awaitLoop(other, 1);
    List<Long> processes = cluster.nodes().stream().map(NodeProcess::pid).toList();
    // The first network exhausts the heap of its job, and the second one would exhaust those of the shards.
    for (String parameters : List.of("LX = 16000, feedforward_every = 0.1 ms", "LX = 12000")) {
      String run = Laptop.idOf(laptop.run(Laptop.FIT, "huge" + parameters.length(), "--no-couplings", "--set", parameters, "--submit"));
      JsonNode view = Patience.await("the end of the fit").until(() -> {
        cluster.nodes().forEach(node -> assertThat(cluster.apiOf(node).get("/api/v1/runs").status()).as(node.name()).isEqualTo(200));
        return cluster.api().run(run);
      }, now -> now.path("ended").isTextual());
      assertThat(view.path("reason").asText()).startsWith("out of memory: the heap is limited to 290 MiB").contains("ENTRAIN_JAVA_OPTS");
      assertThat(view.path("reason").asText().contains("the network needs")).as("%s", view).isEqualTo(parameters.equals("LX = 12000"));
      assertThat(view.path("recoveries").asInt()).isZero();
    }
    assertThat(cluster.nodes()).allMatch(NodeProcess::alive).extracting(NodeProcess::pid).isEqualTo(processes);
    assertThat(cluster.assertStoppedLikeReference(other, "other").path("recoveries").asInt()).isZero();
  }

  @Test
  void shouldGiveNobodyTheResultsOfAnotherAndTakeLocalWorkAlong(ProcessCluster cluster) throws IOException {
    Laptop anna = new Laptop(folder.resolve("anna"), cluster).of("anna");
    Laptop ben = new Laptop(folder.resolve("ben"), cluster).of("ben");
    anna.run(Laptop.FIT, "fitted");
    String verdicts = anna.run(Laptop.PERTURB, "fitted", "--submit", "--wait");
    assertThat(verdicts).contains("session.h5 to the cluster")
        .contains(anna.run(Laptop.PERTURB, "fitted").lines().filter(line -> !line.startsWith("... ")).toList());

    assertThat(ben.refused("submit", "fitted", "-n", "1")).contains("no such directory");
    assertThat(ben.refused("submit", "@anna/fitted", "-n", "1")).contains("belongs to anna");
    ben.entrain("fit", "fitted", Laptop.RECORDING, "-n", "2", "--submit", "--as", "fitted-b", "--wait");
    assertThat(ben.refused("perturb", "fitted", "--silence", "10%", "--submit", "--wait")).contains("no such directory");
    assertThat(ben.refused("fetch", "fitted")).contains("there is no run with the name or data directory 'fitted'");

    anna.entrain("train", "fitted", "--until", "40");
    assertThat(anna.entrain("test", "fitted", "--no-plot", "--submit", "--wait"))
        .contains("sent the newer checkpoint", "network of loop 40");
    anna.entrain("fetch", "fitted");
    assertThat(folder.resolve("anna/fitted/ckpt40.json")).exists();
  }
}
