package io.entrain.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends to and fetches from a node with prepared answers. */
class TransfersTest implements TransferListener {
  private static final String RUN = "200 {\"directory\": \"data\", \"state\": \"running\"}";
  private static final String OTHER_NETWORK = "200 {\"exists\": true, \"sent\": false, \"identity\": {}}";

  private List<String> requests = List.of();

  @TempDir
  Path folder;

  @Override
  public void advanced(String phase, long done, long total) {}

  @Override
  public void notice(String text) {}

  /** A listing of files of three bytes. */
  private static String listing(String... names) {
    List<String> files = List.of(names).stream().map("{\"name\": \"%s\", \"size\": 3, \"modified\": 1000}"::formatted).toList();
    return "200 {\"files\": " + files + "}";
  }

  private void fetch(String... answers) throws IOException {
    try (StubNode node = new StubNode(answers)) {
      ControlClient client = node.client(folder);
      client.pauseWith(_ -> {});
      try {
        new DirectoryFetcher(client, this).fetch("r1", folder.resolve("copy"), false);
      } finally {
        requests = node.requests();
      }
    }
  }

  /** Submits the folder, which gets parameters. */
  private String provide(String... answers) throws IOException {
    Path data = Files.createDirectory(folder.resolve("data"));
    Files.writeString(data.resolve("entrain.conf"), "seed = 1");
    try (StubNode node = new StubNode(answers)) {
      return new DirectorySender(node.client(folder), this).provide(data.toString(), null, true);
    }
  }

  @Test
  void shouldListAgainIfTheRunDeletesAFile() throws IOException {
    fetch(RUN, listing("a", "old"), OTHER_NETWORK, "200 aaa", "409 {}", listing("a", "new"), "200 nnn");
    assertThat(folder.resolve("copy/a")).hasContent("aaa");
    assertThat(folder.resolve("copy/new")).hasContent("nnn");
    assertThat(folder.resolve("copy/old")).doesNotExist();
  }

  @Test
  void shouldPublishNothingIfAPartStaysDamagedAndContinueLater() throws IOException {
    assertThatThrownBy(() -> fetch(RUN, listing("a", "b"), OTHER_NETWORK, "200 aaa", StubNode.DAMAGED))
        .hasMessageContaining("wrong checksum");
    assertThat(FileTree.of(folder.resolve("copy")).files()).isEmpty();
    assertThat(folder.resolve("copy/.fetching/a")).hasContent("aaa");
    fetch(RUN, "200 {}", listing("a", "b"), OTHER_NETWORK, "200 aaa", StubNode.DAMAGED, "200 bbb");
    assertThat(folder.resolve("copy/b")).hasContent("bbb");
    assertThat(requests.getLast()).as("a shorter part after the failure").endsWith("&length=" + Parts.BYTES / 4);
  }

  @Test
  void shouldWriteNothingOutsideOfTheDestination() {
    assertThatThrownBy(() -> fetch(RUN, listing("../../a"), OTHER_NETWORK, "200 aaa")).hasMessageContaining("must be a relative path");
    assertThat(folder.resolve("a")).doesNotExist();
  }

  @Test
  void shouldRefuseIfAnotherNetworkOfThisNameWasPutIntoTheRoot() {
    assertThatThrownBy(() -> provide(OTHER_NETWORK)).hasMessageContainingAll("the cluster has another network", "--as NAME");
  }

  @Test
  void shouldRefuseADirectoryAboveTheLimitOfTheNodes() {
    assertThatThrownBy(() -> provide("200 {\"exists\": false, \"max_upload_bytes\": 7}")).hasMessageContaining("must have at most");
  }
}
