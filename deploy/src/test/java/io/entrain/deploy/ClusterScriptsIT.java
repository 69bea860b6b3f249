package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.security.AccessToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scripts that start clusters, with stand-ins for {@code entrain} and {@code ssh}. The PATH has only programs that macOS and older
 * Linux systems have, too.
 */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class ClusterScriptsIT {
  /** A node fails while there is a file NAME.broken. */
  private static final String ENTRAIN =
      """
      #!/bin/sh
      [ "$1" = node ] || exit 0
      if [ -e "$3.broken" ]; then echo "entrain: the port of $3 is in use"; exit 2; fi
      echo "node $3 is up: here"
      exec tail -f /dev/null
      """;

  private static final String SSH = "#!/bin/sh\nexec bash -c \"$2\"\n";

  @TempDir
  Path folder;

  private record Outcome(int code, String text) {}

  @BeforeEach
  void install() throws IOException {
    Files.createDirectories(folder.resolve("deploy/ssh"));
    for (String script : List.of("keep-node.sh", "local-cluster.sh", "ssh/cluster.sh")) {
      Files.copy(Path.of(script), folder.resolve("deploy").resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
    }
    Path bin = Files.createDirectory(folder.resolve("bin"));
    assertThat(Files.writeString(bin.resolve("entrain"), ENTRAIN).toFile().setExecutable(true)).isTrue();
    assertThat(Files.writeString(bin.resolve("ssh"), SSH).toFile().setExecutable(true)).isTrue();
    Programs.linkInto(
        folder.resolve("path"), "awk", "base64", "bash", "cat", "cut", "dirname", "grep", "head", "mkdir", "mv", "rm", "seq", "sleep",
        "tail",
        "touch", "tr");
    Files.writeString(folder.resolve("hosts"), "n1\n# in repair: n3\n\nn2\n");
    Files.createDirectories(folder.resolve("runs"));
  }

  @AfterEach
  void stopNodes() throws IOException, InterruptedException {
    run("deploy/ssh/cluster.sh down hosts runs; deploy/local-cluster.sh stop");
  }

  @Test
  void shouldReportHostsAsUpOnlyIfTheyAreUpNow() throws IOException, InterruptedException {
    Outcome first = run("deploy/ssh/cluster.sh up hosts runs");
    assertThat(first.text()).contains("n1 is up", "n2 is up", "export ENTRAIN_ADDRESS=https://n1:25580,https://n2:25580");
    assertThat(first.code()).isZero();
    assertThat(run("deploy/ssh/cluster.sh up hosts runs").code()).as("while they are running").isZero();

    Outcome second = run("deploy/ssh/cluster.sh down hosts runs; touch n2.broken; deploy/ssh/cluster.sh up hosts runs");

    assertThat(second.text()).contains("n1 is up", "entrain: the port of n2 is in use", "n2 did not start").doesNotContain("n2 is up");
    assertThat(second.code()).isEqualTo(1);
  }

  @Test
  void shouldEndARestartAtANodeThatDoesNotComeBack() throws IOException, InterruptedException {
    assertThat(run("deploy/ssh/cluster.sh up hosts runs && deploy/ssh/cluster.sh restart hosts runs").code()).isZero();

    Outcome restart = run("touch n1.broken; deploy/ssh/cluster.sh restart hosts runs");

    assertThat(restart.text()).contains("entrain: the port of n1 is in use", "n1 did not start").doesNotContain("n2");
    assertThat(restart.code()).isEqualTo(1);
  }

  @Test
  void shouldEndALocalClusterIfANodeCannotStart() throws IOException, InterruptedException {
    Outcome start = run("touch node1.broken; deploy/local-cluster.sh start --nodes 2");

    assertThat(start.text()).contains("entrain: the port of node1 is in use", "node1 did not start", "node1.log", "all nodes have ended");
    assertThat(start.code()).isEqualTo(1);
    assertThat(folder.resolve("local-cluster/run")).isEmptyDirectory();
  }

  @Test
  void shouldMakeATokenThatNodesAcceptAlsoInASourceTree() throws IOException, InterruptedException {
    Outcome up = run("mv bin/entrain entrain && deploy/ssh/cluster.sh up hosts runs");

    assertThat(up.code()).as(up.text()).isZero();
    assertThat(AccessToken.read(folder.resolve("runs/.entrain-credentials/token")).reveal()).hasSize(43);
  }

  /** A terminal sends these signals to the process group of the command: on Ctrl-C, and when it is closed. */
  @Test
  void shouldKeepANodeRunningWhenTheTerminalEnds() throws IOException, InterruptedException {
    String start = "deploy/keep-node.sh start n1 n1.log bin/entrain node --name n1 && deploy/keep-node.sh await n1 n1.log";
    Outcome outcome =
        run(
            "set -m; bash -c '" + start + " && kill -HUP $(cat n1.keeper) && kill -INT 0' & wait; set +m; "
                + "deploy/keep-node.sh restart n1 n1.log; deploy/keep-node.sh status n1; deploy/keep-node.sh stop n1");

    assertThat(outcome.text()).contains("n1: up");
  }

  @Test
  @Timeout(120)
  void shouldNotWaitForANodeThatNothingRestarts() throws IOException, InterruptedException {
    Outcome outcome = run("deploy/keep-node.sh start n1 n1.log bash -c : && deploy/keep-node.sh await n1 n1.log");

    assertThat(outcome.text()).contains("n1 did not start; see n1.log");
    assertThat(outcome.code()).isEqualTo(1);
  }

  private Outcome run(String commands) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", commands).directory(folder.toFile()).redirectErrorStream(true);
    shell.environment().put("SSH", folder.resolve("bin/ssh").toString());
    shell.environment().put("PATH", folder.resolve("path").toString());
    shell.environment().remove("ENTRAIN");
    Process process = shell.start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Outcome(process.waitFor(), text);
  }
}
