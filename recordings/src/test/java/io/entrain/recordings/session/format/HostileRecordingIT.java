package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.DataFileException;
import io.entrain.recordings.PartlyObserved;
import io.entrain.recordings.PooledActivity;
import io.entrain.recordings.RecordedActivity;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.TrialActivity;
import io.entrain.recordings.TrialSpikes;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.TrialOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages files at random, then converts them: either this succeeds, or there is a message that names the file and the reason, within
 * limits of time and memory. The property {@code entrain.mutations} sets how many variants of each format are tried; {@code
 * entrain.mutations.seed} chooses others, and {@code entrain.mutations.limit} is the time for one of them in seconds.
 */
class HostileRecordingIT {
  private static final Path FOLDER = Path.of("src/test/resources/recordings");
  private static final int VARIANTS = Integer.getInteger("entrain.mutations", 20);
  private static final long SEED = Long.getLong("entrain.mutations.seed", 1);
  private static final Duration TIME_LIMIT = Duration.ofSeconds(Long.getLong("entrain.mutations.limit", 60));

  /** Memory that the conversion of a file may allocate in total, bytes. Most of it is not in use at the same time. */
  private static final long MEMORY_LIMIT = 1L << 30;

  private static final ReadingOptions OPTIONS =
      new ReadingOptions(
          Optional.empty(), 1, Optional.of(0.05), Optional.empty(), Optional.of(2.0),
          Optional.empty(), Optional.empty(), TrialOptions.NONE, Optional.empty(), Identifiers.NONE);

  @TempDir
  private Path temporary;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "phy", "kilosort4", "alf", "alf-2019", "spikes.csv", "rates.csv", "session.npz", "counts.npy", "session.h5", "session.jld2",
        "rates.jld2", "session-v6.mat", "session-v7.mat", "session-v73.mat", "session.nwb", "forms/alf", "forms/caiman.hdf5",
        "forms/fieldtrip.mat", "forms/observed.nwb", "forms/padded.mat", "forms/segments.npz", "forms/sorting", "forms/struct-array.mat",
        "forms/suite2p", "forms/trial-of-spike.npz", "forms/units-by-trials.mat", "forms/vectors.h5"
      })
  @Tag("slow")
  void shouldReadOrRefuseDamagedFiles(String name) throws IOException {
    List<String> failures = new ArrayList<>();
    for (int variant = 0; variant < VARIANTS; variant++) {
      Random random = new Random((SEED * 1_000_003 + variant) * 31 + name.hashCode());
      Path copy = copy(FOLDER.resolve(name), temporary.resolve(variant + "-" + name.replace("forms/", "")));
      List<Path> files = files(copy).filter(Files::isRegularFile).toList();
      Path damaged = files.get(random.nextInt(files.size()));
      byte[] bytes = Files.readAllBytes(damaged);
      Files.write(damaged, name.endsWith(".npz") && random.nextBoolean() ? mutatedEntry(bytes, random) : mutated(bytes, random));
      int number = variant;
      failure(copy).ifPresent(text -> failures.add("variant " + number + " of " + name + ", seed " + SEED + ": " + text));
      for (Path file : files(copy).toList().reversed()) {
        Files.delete(file);
      }
    }
    assertThat(failures).isEmpty();
  }

  /** What is wrong with the reaction to a file; empty if nothing is. */
  private static Optional<String> failure(Path source) {
    try {
      return Assertions.assertTimeoutPreemptively(TIME_LIMIT, () -> {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        Optional<String> refusal = refusal(source);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        if (allocated > MEMORY_LIMIT) {
          return Optional.of("allocated " + (allocated >> 20) + " MiB");
        }
        return refusal.filter(text -> !text.contains(source.toString()) || text.endsWith("null") || text.length() > 2000);
      });
    } catch (Throwable e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return Optional.of(cause + " at " + Arrays.stream(cause.getStackTrace()).limit(12).toList());
    }
  }

  /** Converts a recording. Returns the message if it is refused. */
  private static Optional<String> refusal(Path source) {
    boolean own = source.toString().matches(".*(npz|h5|mat|nwb|session.jld2|alf(-2019)?)");
    Optional<Path> trials = own ? Optional.empty() : Optional.of(FOLDER.resolve("trials.csv"));
    ConversionSettings settings =
        new ConversionSettings(
            Trials.START, Optional.of(new Window(0, 0.8)), 0.05, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of(), 2);
    try {
      RecordingSource.read(source, trials, OPTIONS, false, ProgressListener.NONE)
          .convert("test", settings, ProgressListener.NONE)
          .result().activity().ifPresent(HostileRecordingIT::readAll);
      return Optional.empty();
    } catch (DataFileException | ConfigException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static void readAll(RecordedActivity data) {
    switch (data) {
      case PooledActivity _ -> throw new AssertionError("a single session was converted");
      case PartlyObserved partly -> assertThat(partly.observedMs().apply(0)).isNotEmpty();
      case TrialSpikes spikes -> assertThat(IntStream.range(0, spikes.tasks().length).mapToObj(spikes.trial())).doesNotContainNull();
      case TrialActivity activity ->
          assertThat(IntStream.range(0, activity.tasks().length).mapToObj(activity.trial())).doesNotContainNull();
    }
  }

  private static Stream<Path> files(Path source) throws IOException {
    try (Stream<Path> files = Files.walk(source)) {
      return files.sorted().toList().stream();
    }
  }

  private static Path copy(Path source, Path target) throws IOException {
    for (Path file : files(source).toList()) {
      Files.copy(file, target.resolve(source.relativize(file).toString()));
    }
    return target;
  }

  /** Changes some bytes, mostly near the beginning, where the structure of a file is; or cuts the file. */
  private static byte[] mutated(byte[] bytes, Random random) {
    if (bytes.length == 0 || random.nextInt(8) == 0) {
      return Arrays.copyOf(bytes, random.nextInt(bytes.length + 1));
    }
    for (int change = random.nextInt(6); change >= 0; change--) {
      int at = random.nextInt(random.nextBoolean() ? bytes.length : Math.min(bytes.length, 2048));
      bytes[at] = (byte) (random.nextInt(3) == 0 ? 0xff : random.nextInt(256));
    }
    return bytes;
  }

  /** Changes a file in an archive. Changes of the archive itself are mostly found by its checksums. */
  private static byte[] mutatedEntry(byte[] archive, Random random) throws IOException {
    ByteArrayOutputStream result = new ByteArrayOutputStream();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(archive)); ZipOutputStream out = new ZipOutputStream(result)) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        out.putNextEntry(new ZipEntry(entry.getName()));
        byte[] bytes = in.readAllBytes();
        out.write(random.nextInt(4) == 0 ? mutated(bytes, random) : bytes);
      }
    }
    return result.toByteArray();
  }
}
