package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import io.entrain.cluster.transfer.CheckpointHistory;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.files.Directories;
import io.entrain.training.LearningCurveFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two people submit, train, fetch, cancel and remove directories of the same name in a random order. Their networks differ in the seed, so
 * the digests of the weights tell whose a checkpoint is.
 */
@DisabledOnOs(OS.WINDOWS)
class TwoOwnersIT {
  private static final int STEPS = 40;
  private static final int MAX_LOOP = 100;

  @TempDir
  Path folder;

  /** {@code digests}: of a training without interruption, after each loop from 1. */
  private record Owner(String name, Path directory, List<String> digests) {}

  private Owner owner(String name, int seed) throws IOException {
    Path reference = TinyNetwork.in(folder.resolve("reference-" + name), "seed = " + seed);
    Path directory = TinyNetwork.in(folder.resolve(name).resolve("net"), "seed = " + seed);
    Stream.of(reference, directory).forEach(each -> CommandRun.succeed("init", each, "--threads", 1));
    CommandRun.succeed("train", reference, "-n", MAX_LOOP, "--threads", 1);
    return new Owner(
        name, directory, LearningCurveFile.read(reference).stream().map(loop -> HexFormat.of().toHexDigits(loop.digest())).toList());
  }

  @Test
  void shouldLoseNoCheckpointAndMixNoResults() throws IOException {
    actAtRandom(1);
  }

  @Test
  @Tag("slow")
  void shouldDoSoInAnotherOrder() throws IOException {
    actAtRandom(2);
  }

  private void actAtRandom(long seed) throws IOException {
    Random random = new Random(seed);
    List<Owner> owners = List.of(owner("anna", 1), owner("ben", 2));
    try (LabNode node = new LabNode(Files.createDirectory(folder.resolve("host")))) {
      for (int step = 0; step < STEPS; step++) {
        Owner owner = owners.get(random.nextInt(2));
        Owner other = owners.get(owner == owners.getFirst() ? 1 : 0);
        FileTree others = FileTree.of(Files.createDirectories(Directories.of(remote(node, other))));
        act(node, owner, random);
        assertThat(FileTree.of(Directories.of(remote(node, other)))).as("the directory of the other person").isEqualTo(others);
        for (Path copy : List.of(owner.directory, remote(node, owner))) {
          CheckpointHistory.newest(copy)
              .ifPresent(weights -> assertThat(weights.digest()).isEqualTo(owner.digests.get(weights.loop() - 1)));
        }
      }
    }
  }

  private static Path remote(LabNode node, Owner owner) {
    return node.root().resolve("@" + owner.name).resolve("net");
  }

  private static int loop(Path directory) {
    return CheckpointHistory.newest(directory).map(CheckpointHistory.Weights::loop).orElse(0);
  }

  private static void act(LabNode node, Owner owner, Random random) {
    Path local = owner.directory;
    Path remote = remote(node, owner);
    int here = loop(local);
    int there = loop(remote);
    int sent = Files.exists(remote) ? ExitCode.OK : ExitCode.FAILED;
    switch (random.nextInt(8)) {
      case 0, 1 -> {
        node.as(owner.name, ExitCode.OK, "submit", local, "--until", Math.max(here, there) + 1, "--wait");
        assertThat(loop(remote)).isEqualTo(Math.max(here, there) + 1);
      }
      case 2, 3 -> CommandRun.succeed("train", local, "--until", here + 1 + random.nextInt(2), "--threads", 1);
      case 4, 5 -> {
        Set<String> before = manifests(local);
        boolean replace = random.nextInt(3) == 0;
        Object[] words = Stream.of("fetch", "net", "--to", local, "--replace").limit(replace ? 5 : 4).toArray();
        boolean refused = here > there && there > 0 && !replace;
        CommandRun fetch = node.as(owner.name, refused ? ExitCode.FAILED : sent, words);
        assertThat(manifests(local)).containsAll(before);
        assertThat(loop(local)).as(fetch.err()).isEqualTo(refused || there == 0 ? here : there);
      }
      case 6 -> {
        node.as(owner.name, ExitCode.OK, "submit", local, "--until", MAX_LOOP, "--nodes", 2); // waits, since there is one node
        node.as(owner.name, ExitCode.FAILED, "remove", "net");
        node.as(owner.name, ExitCode.OK, "cancel", "net");
        assertThat(loop(remote)).isEqualTo(Math.max(here, there));
      }
      default -> {
        node.as(owner.name, sent, "remove", "net");
        assertThat(loop(local)).isEqualTo(here);
      }
    }
  }

  /** The fingerprints of all manifests in a directory and its folders. Each must have its weights beside it. */
  private static Set<String> manifests(Path directory) {
    List<String> names = FileTree.of(directory).files().stream().map(FileTree.Entry::name).toList();
    List<String> manifests = names.stream().filter(name -> name.matches("(.*/)?ckpt[0-9].*\\.json")).toList();
    manifests.forEach(
        manifest -> assertThat(names).anyMatch(name -> name.startsWith(manifest.replace("ckpt", "wpWeightIn-ckpt").replace(".json", ""))));
    return manifests.stream().map(name -> FileTree.fingerprint(directory.resolve(name))).collect(Collectors.toSet());
  }
}
