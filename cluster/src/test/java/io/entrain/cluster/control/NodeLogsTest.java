package io.entrain.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.control.NodeLogs.NodeLog;
import io.entrain.cluster.security.ConfinedRoots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class NodeLogsTest {
  @TempDir
  Path root;

  private void write(String node, Duration age, String text) throws IOException {
    Path file = NodeLogs.file(root, node);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(age)));
  }

  private List<NodeLog> read() {
    return NodeLogs.read(ConfinedRoots.of("root", List.of(root)));
  }

  @Test
  void shouldShowTheLogWithTheNewestMessageFirst() throws IOException {
    write("n1", Duration.ofMinutes(2), "WARN slow\n");
    write("n2.lab.org-25520", Duration.ofMinutes(1), "ERROR lost\n\tat line 1\n");
    write("n3", Duration.ofDays(30), "ERROR long ago\n");
    write("n4", Duration.ZERO, "");
    assertThat(read()).extracting(NodeLog::node).containsExactly("n2.lab.org-25520", "n1");
    assertThat(read().getFirst().lines()).containsExactly("ERROR lost", "\tat line 1");
  }

  @Test
  void shouldShowNothingBeforeTheFirstMessage() {
    assertThat(read()).isEmpty();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldNotFollowLinks() throws IOException {
    write("n1", Duration.ZERO, "WARN slow\n");
    Path secret = Files.writeString(root.resolve("secret"), "token");
    Files.createSymbolicLink(NodeLogs.file(root, "n2"), secret);
    assertThat(read()).extracting(NodeLog::node).containsExactly("n1");
  }
}
