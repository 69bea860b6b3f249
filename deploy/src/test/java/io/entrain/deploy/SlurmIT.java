package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.entrain.files.Directories;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LoopSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipe for Slurm in a real Slurm with two hosts. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class SlurmIT {
  private static final String RECIPE = Path.of("slurm/entrain.sbatch").toAbsolutePath().toString();
  private static final String ENDLESS = "1000000";

  /** Stands in for Entrain. Its node writes its options for GPUs to a file, and its cluster answers once that exists. */
  private static final String ECHOING_NODE = """
      #!/bin/sh
      case $1 in
        node) echo "$@" | grep -oE -e '--gpus( [0-9]+|-required)' | xargs >new && mv new "gpus-$SLURM_JOB_ID" ;;
        nodes) test -e "gpus-$SLURM_JOB_ID" ;;
      esac
      """;

  @TempDir
  Path folder;

  private String submit(PrivateSlurm slurm, String directory, String loops) throws IOException, InterruptedException {
    return slurm.run("sbatch", "--parsable", RECIPE, directory, loops);
  }

  /** The digests of the weights after all complete loops. */
  private List<Long> digests(String directory) {
    return LearningCurveFile.read(folder.resolve(directory)).stream().map(LoopSummary::digest).toList();
  }

  private void awaitLoops(String directory, int loops) {
    await().atMost(PrivateSlurm.PATIENCE).until(() -> digests(directory).size() >= loops);
  }

  private void awaitState(PrivateSlurm slurm, String job, String state) throws IOException, InterruptedException {
    await().atMost(PrivateSlurm.PATIENCE)
        .untilAsserted(
            () -> assertThat(slurm.run("scontrol", "show", "job", job)).containsPattern("JobState=(COMPLETED|FAILED|CANCELLED)"));
    assertThat(slurm.field(job, "JobState")).as(Files.readString(folder.resolve("slurm-" + job + ".out"))).isEqualTo(state);
  }

  @Test
  void shouldRequireTheGpusThatWereAskedForAndUseNoOthers() throws IOException, InterruptedException {
    Path entrain = Files.writeString(folder.resolve("entrain"), ECHOING_NODE);
    assertThat(entrain.toFile().setExecutable(true)).isTrue();
    Map<String, String> expected = Map.of(
        "--nodes=1", "--gpus 0", "--gpus-per-node=2", "--gpus 2 --gpus-required", "--gres=gpu:a100:2", "--gpus 2 --gpus-required",
        "--gres=gpu:a100", "--gpus 1 --gpus-required", "--gpus=3", "--gpus 3 --gpus-required");
    try (PrivateSlurm slurm = new PrivateSlurm(folder, Map.of("ENTRAIN", entrain.toString()))) {
      slurm.start();
      for (Map.Entry<String, String> request : expected.entrySet()) {
        String job = slurm.run("sbatch", "--parsable", request.getKey(), RECIPE, Files.createTempDirectory(folder, "a").toString(), "1");
        awaitState(slurm, job, "COMPLETED");
        assertThat(folder.resolve("gpus-" + job)).as(request.getKey()).hasContent(request.getValue());
      }
    }
  }

  @Test
  void shouldKeepJobsApartAndContinueOnAnotherHostUntilCancelled() throws IOException, InterruptedException {
    Path home = Files.createDirectory(folder.resolve("home"));
    Archives.unpack(Archives.withoutJava(), home);
    String entrain = home.resolve("bin/entrain").toString();
    try (PrivateSlurm slurm = new PrivateSlurm(folder, Map.of("ENTRAIN", entrain, "JAVA_HOME", System.getProperty("java.home")))) {
      slurm.start();
      for (String directory : List.of("a", "b", "local")) {
        slurm.run(entrain, "init", directory, "--set", "Ncells = 100, pree = 0.3, seed = 1");
      }

      String first = submit(slurm, "a", ENDLESS);
      awaitLoops("a", 3);
      awaitState(slurm, submit(slurm, "a", "5"), "FAILED");
      awaitState(slurm, submit(slurm, "b", "5"), "COMPLETED");
      assertThat(digests("b")).hasSize(5).isEqualTo(digests("a").subList(0, 5));

      String host = slurm.field(first, "BatchHost");
      slurm.run("scontrol", "update", "NodeName=" + host, "State=DRAIN", "Reason=test");
      slurm.run("scancel", "--batch", "--signal=USR1", first);
      await().atMost(PrivateSlurm.PATIENCE).until(() -> slurm.field(first, "JobState").equals("PENDING"));
      int before = digests("a").size();
      awaitLoops("a", before + 3);
      assertThat(slurm.field(first, "BatchHost")).isNotEqualTo(host);

      slurm.run("scancel", first);
      awaitState(slurm, first, "CANCELLED");
      assertThat(slurm.field(first, "Restarts")).isEqualTo("1");
      slurm.run(entrain, "train", "local", "-n", String.valueOf(before + 3));
      assertThat(digests("a").subList(0, before + 3)).isEqualTo(digests("local"));

      slurm.run("scontrol", "update", "NodeName=" + host, "State=RESUME");
      awaitState(slurm, slurm.run("sbatch", "--parsable", "--nodes=2", RECIPE, "a", "4"), "COMPLETED");
      assertThat(digests("a")).isEqualTo(digests("local").subList(0, 4));
      assertThat(Directories.names(folder)).noneMatch(name -> name.startsWith(".entrain-job-"));
    }
  }
}
