package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The token is missing, so no command gets as far as a connection. */
class InsecureOptionTest {
  @TempDir
  Path folder;

  private CommandRun run(String insecure, Object... words) {
    return CommandRun.in(
        Map.of(
            "ENTRAIN_ADDRESS", "http://192.0.2.1:1", "ENTRAIN_TOKEN", folder.resolve("missing").toString(), "ENTRAIN_INSECURE", insecure),
        words);
  }

  @Test
  void shouldRefusePlainHttpToAnotherMachine() {
    for (CommandRun run : List.of(run("", "nodes"), run("0", "link", "--ca", "ca.pem"), run("", "test", folder, "--submit"))) {
      assertThat(run.err()).contains("unencrypted", "add --insecure");
      assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    }
  }

  @Test
  void shouldGoOnIfTheNetworkIsTrusted() {
    assertThat(run("", "nodes", "--insecure").err()).contains("missing: cannot be read");
    assertThat(run("1", "nodes").err()).contains("missing: cannot be read");
  }
}
