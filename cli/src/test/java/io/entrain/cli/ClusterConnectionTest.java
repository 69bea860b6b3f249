package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterConnectionTest {
  @TempDir
  Path folder;

  private CommandRun withoutToken(Object... words) {
    return CommandRun.in(Map.of("ENTRAIN_TOKEN", folder.resolve("token").toString()), words);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "submit data", "nodes"})
  void shouldSayHowToStartAClusterIfThereIsNone(String command) {
    CommandRun run = withoutToken((Object[]) command.split(" "));
    assertThat(run.code()).isEqualTo(ExitCode.NOT_AUTHORISED);
    assertThat(run.err().lines()).satisfiesExactly(
        reason -> assertThat(reason).contains("token: cannot be read"),
        cause -> assertThat(cause).startsWith("entrain: no cluster was found"),
        advice -> assertThat(advice).startsWith("entrain: to start a cluster").contains("mkdir -p runs && entrain node --root runs"));
  }

  @Test
  void shouldNotSuggestANewClusterToSomebodyWhoNamesOne() {
    assertThat(withoutToken("list", "--address", "http://127.0.0.1:1").err().lines()).hasSize(1);
  }
}
