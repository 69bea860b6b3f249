package io.entrain.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.HeldResults.Name;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldResultsTest {
  @TempDir
  Path folder;

  /** Fails in place of waiting. */
  private static HeldResults holding(Name... names) {
    HeldResults held = new HeldResults();
    held.hold(List.of(names), _ -> {}, () -> true);
    return held;
  }

  @Test
  void shouldKeepOthersOutUntilTheLastUserHasClosed() {
    Name name = Name.resultsIn(folder);
    HeldResults first = holding(name);
    first.share().close();
    assertThatThrownBy(() -> holding(name)).isInstanceOf(CancellationException.class)
        .hasMessageContaining(folder + ": is in use by process " + ProcessHandle.current().pid());
    first.close();
    holding(name).close();
  }

  @Test
  void shouldGoOnAsSoonAsTheHolderHasClosed() {
    Name name = Name.of(folder.resolve("session.h5"));
    HeldResults first = holding(name);
    try (HeldResults second = new HeldResults()) {
      second.hold(List.of(name), _ -> {}, () -> {
        first.close();
        return false;
      });
      assertThatThrownBy(() -> holding(name)).isInstanceOf(CancellationException.class);
    }
  }

  @Test
  void shouldKnowAResultByAnyOfItsPaths() throws IOException {
    Path network = Files.createDirectory(folder.resolve("network"));
    try (HeldResults _ = holding(Name.of(network), Name.of(network.resolve(".")))) {
      assertThatThrownBy(() -> holding(Name.of(network.resolve("../network")))).isInstanceOf(CancellationException.class);
      holding(Name.resultsIn(network), Name.of(folder.resolve("other"))).close();
    }
  }

  @Test
  void shouldLeaveNeitherFilesNorFolders() {
    holding(Name.of(folder.resolve("new/inner/network")), Name.resultsIn(folder)).close();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void shouldTakeOverTheFileOfAKilledProcess() throws IOException {
    Name name = Name.resultsIn(folder);
    Files.writeString(name.lockFile(), "process 1 on this machine since 2026-11-24T12:00:00Z");
    holding(name).close();
    assertThat(folder).isEmptyDirectory();
  }
}
