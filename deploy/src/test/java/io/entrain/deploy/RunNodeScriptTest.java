package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script of the pods for Kubernetes, with shell commands in place of a node. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(60)
class RunNodeScriptTest {
  private static final String DRAINED = "this node is drained; delete its pod to use it again, or restart its service in Compose";

  @TempDir
  Path folder;

  private Process pod;

  @AfterEach
  void end() {
    pod.descendants().forEach(ProcessHandle::destroyForcibly);
    pod.destroyForcibly();
  }

  @Test
  void shouldKeepTheContainerOfADrainedNodeUntilThePodIsDeleted() throws IOException, InterruptedException {
    start("exit 0");
    assertThat(nextLine()).isEqualTo(DRAINED);
    assertThat(mark()).exists();
    assertThat(pod.isAlive()).isTrue();
    assertThat(terminate()).isZero();
  }

  @Test
  void shouldNotStartADrainedNodeInANewContainerOfItsPod() throws IOException {
    Files.createFile(mark());
    start("echo started");
    assertThat(nextLine()).isEqualTo(DRAINED);
  }

  @Test
  void shouldEndWithANodeThatFails() throws IOException, InterruptedException {
    start("exit 3");
    assertThat(pod.waitFor()).isEqualTo(3);
    assertThat(mark()).doesNotExist();
  }

  @Test
  void shouldLetANodeSaveAndStartAgainAfterSigterm() throws IOException, InterruptedException {
    start("trap 'kill $!; echo saved; exit 0' TERM; tail -f /dev/null & echo up; wait");
    assertThat(nextLine()).isEqualTo("up");
    assertThat(terminate()).isZero();
    assertThat(nextLine()).isEqualTo("saved");
    assertThat(mark()).doesNotExist();
  }

  private void start(String node) throws IOException {
    pod = new ProcessBuilder("bash", "k8s/run-node.sh", mark().toString(), "bash", "-c", node).start();
  }

  /** Sends SIGTERM, without closing the output, and returns the exit code. */
  private int terminate() throws InterruptedException {
    pod.toHandle().destroy();
    return pod.waitFor();
  }

  private String nextLine() throws IOException {
    return pod.inputReader(StandardCharsets.UTF_8).readLine();
  }

  private Path mark() {
    return folder.resolve("drained");
  }
}
