package io.entrain.cluster.run;

import io.entrain.cluster.run.store.EpochClaim;
import io.entrain.cluster.run.store.RunIndex;
import io.entrain.cluster.run.store.RunIndex.Submission;
import io.entrain.cluster.run.store.RunRecordStore;
import io.entrain.files.HeldResults;
import io.entrain.files.LockOwner;
import io.entrain.files.RunLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** Works on a directory of runs in a separate process, for tests that kill it or run two of them at the same time. */
final class RunProgram {
  private RunProgram() {}

  /** Arguments: action, directory, and a number or key. */
  public static void main(String[] args) throws IOException {
    Path directory = Path.of(args[1]);
    switch (args[0]) {
      case "save" -> saveForever(directory, Integer.parseInt(args[2]));
      case "claim" -> claim(directory, Integer.parseInt(args[2]));
      case "submit" -> submit(directory, args[2]);
      case "lock" -> hold(RunLock.acquire(directory, LockOwner.here("alpha", Samples.NOON), System.out::println));
      case "share" -> hold(RunLock.shared(directory, System.out::println));
      case "job" -> {
        HeldResults held = new HeldResults();
        held.hold(List.of(HeldResults.Name.resultsIn(directory).ofCluster()), System.out::println, () -> false);
        awaitStart();
        held.close();
      }
      default -> throw new IllegalArgumentException(args[0]);
    }
  }

  private static void saveForever(Path directory, int firstLoop) {
    RunRecordStore store = new RunRecordStore(directory);
    EpochClaim claim = EpochClaim.next(directory, Samples.OWNER);
    for (int loop = firstLoop;; loop++) {
      store.save(Samples.afterLoop(loop), claim);
      System.out.println("saved " + loop);
    }
  }

  private static void claim(Path directory, int times) throws IOException {
    awaitStart();
    for (int i = 0; i < times; i++) {
      System.out.println(EpochClaim.next(directory, Samples.OWNER).number());
    }
  }

  private static void submit(Path root, String key) throws IOException {
    awaitStart();
    Submission submission = new RunIndex(root, new SplittableRandom()).add(Samples.request(key, 100), 0, Samples.NOON);
    System.out.println(submission.entry().id() + " " + submission.isNew());
  }

  private static void hold(RunLock lock) throws IOException {
    awaitStart();
    lock.close();
  }

  private static void awaitStart() throws IOException {
    System.out.println("ready");
    while (System.in.read() != '\n') {
      // wait for a complete line
    }
  }
}
