package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.training.LearningCurveFile;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests what operators see of jobs, on a node of this process. */
@DisabledOnOs(OS.WINDOWS)
class JobStatusIT {
  @TempDir
  Path folder;

  private static String metrics(LabNode node) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(node.address().resolve("/metrics"))
        .header("Authorization", "Bearer " + Files.readString(node.token("reader")).strip()).build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  private static String lastProgress(LabNode node) throws IOException {
    return new ObjectMapper().readTree(node.as("anna", 0, "status", "--output", "json").out()).path("last_progress").asText();
  }

  @Test
  void shouldInitialiseANewDirectoryAndShowTheTasksOfItsSweep() throws IOException, InterruptedException {
    try (LabNode node = new LabNode(Files.createDirectory(folder.resolve("host")))) {
      node.as(
          "anna", 0, "init", "new-network", "--set", "Ncells = 48", "--set", "K = 4", "--set", "L = 3", "--set", "sig = 0.3", "--submit",
          "--wait");
      node.as("anna", 0, "sweep", "new-network", "--seeds", 2, "-n", 1_000_000, "--submit");
      Path sweep = node.root().resolve("@anna/new-network/sweep");
      Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> !LearningCurveFile.read(sweep.resolve("seed=1")).isEmpty());

      CommandRun list = node.as("anna", 0, "list");
      assertThat(list.out()).containsPattern("running +sweep:0/2 .* anna +new-network");
      assertThat(list.err()).contains("new-network: running tasks, 0 of 2 done; started ", "new-network: last progress ");
      assertThat(metrics(node)).containsPattern("entrain_run_info.kind=.sweep.,owner=.anna.,.*stage=.running tasks")
          .containsPattern("entrain_run_tasks\\{.*} 2.0")
          .contains("entrain_run_recoveries{", "entrain_run_waiting_seconds{").doesNotContain("entrain_run_loop{");

      assertThat(node.as("anna", 0, "status").out()).containsPattern("progress +\\S+ ago");
      String before = lastProgress(node);
      Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> !lastProgress(node).equals(before));
      node.as("anna", 0, "stop");
      assertThat(sweep.resolve("sweep.csv")).content().contains("stopped after loop", "stopped before the first checkpoint");
    }
  }
}
