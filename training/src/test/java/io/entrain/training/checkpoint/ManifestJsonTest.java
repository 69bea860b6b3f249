package io.entrain.training.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.Precision;
import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import io.entrain.network.NeuronRange;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestJsonTest {
  private static final Path FILE = Path.of("ckpt20.json");

  private static Manifest manifest(double correlation) {
    return manifest(TaskCorrelations.single(correlation));
  }

  private static Manifest manifest(TaskCorrelations correlations) {
    return new Manifest(
        3,
        5,
        7,
        new Checkpoint(20, correlations, -2),
        "a\"b",
        Optional.of(new ExperimentDigest(1, -2, 3, Long.MIN_VALUE, 2)),
        new LearnedFormat(3, Precision.FLOAT32, Precision.FLOAT64),
        new Manifest.Files(
            List.of(file("w.h5", 1234, "00c0ffee", 0, 3)),
            List.of(file("P.h5", 1L << 40, "deadbeef", 0, 2), file("P-2.h5", 9, "01234567", 2, 3))));
  }

  private static Manifest manifestOfTwoTasks() {
    return manifest(new TaskCorrelations(List.of(0.25, Double.NaN)));
  }

  @Test
  void shouldKeepTheCorrelationOfEachTask() {
    Manifest manifest = manifestOfTwoTasks();
    assertThat(ManifestJson.parse(FILE, ManifestJson.render(manifest))).isEqualTo(manifest);
  }

  private static NeuronFile file(String name, long size, String crc32c, int from, int to) {
    return new NeuronFile(new StoredFile(name, size, crc32c), new NeuronRange(from, to));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.71234567890123, 1, -1, 0, 1e-9, Double.NaN})
  void shouldParseWhatItRendered(double correlation) {
    assertThat(ManifestJson.parse(FILE, ManifestJson.render(manifest(correlation)))).isEqualTo(manifest(correlation));
  }

  private static Manifest any(SplittableRandom random) {
    int neurons = 1 + number(random, 30);
    return new Manifest(
        random.nextLong(Long.MAX_VALUE),
        random.nextLong(Long.MAX_VALUE),
        random.nextLong(Long.MAX_VALUE),
        new Checkpoint(number(random, 30), TaskCorrelations.single(random.nextDouble(-1, 1)), random.nextLong()),
        HexFormat.of().toHexDigits(random.nextLong()),
        random.nextBoolean()
            ? Optional.empty()
            : Optional
                .of(new ExperimentDigest(random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong(), random.nextInt(9))),
        new LearnedFormat(neurons, precision(random), precision(random)),
        new Manifest.Files(files("w", neurons, random), files("P", neurons, random)));
  }

  /** A number of up to {@code maxBits} bits; small numbers are as frequent as large ones. */
  private static int number(SplittableRandom random, int maxBits) {
    return random.nextInt(1 << random.nextInt(maxBits + 1));
  }

  private static Precision precision(SplittableRandom random) {
    return random.nextBoolean() ? Precision.FLOAT32 : Precision.FLOAT64;
  }

  private static List<NeuronFile> files(String name, int neurons, SplittableRandom random) {
    List<NeuronFile> files = new ArrayList<>();
    for (int from = 0; from < neurons; from = files.getLast().neurons().to()) {
      int to = files.size() == 5 ? neurons : from + 1 + random.nextInt(neurons - from);
      String crc32c = HexFormat.of().toHexDigits(random.nextInt());
      files.add(file(name + from + ".h5", random.nextLong(Long.MAX_VALUE), crc32c, from, to));
    }
    return files;
  }

  @Test
  void shouldParseWhatItRenderedForAnyValues() {
    for (long seed = 0; seed < 300; seed++) {
      Manifest manifest = any(new SplittableRandom(seed));
      assertThat(ManifestJson.parse(FILE, ManifestJson.render(manifest))).as("seed %d", seed).isEqualTo(manifest);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldDetectEveryFlippedBitThatChangesAValue(boolean severalTasks) {
    Manifest manifest = severalTasks ? manifestOfTwoTasks() : manifest(0.5);
    byte[] text = ManifestJson.render(manifest).getBytes(StandardCharsets.UTF_8);
    for (int bit = 0; bit < 8 * text.length; bit++) {
      byte[] changed = text.clone();
      changed[bit / 8] ^= (byte) (1 << bit % 8);
      try {
        assertThat(ManifestJson.parse(FILE, new String(changed, StandardCharsets.UTF_8))).isEqualTo(manifest);
      } catch (DataFileException e) {
        assertThat(e).hasMessageStartingWith("ckpt20.json: ");
      }
    }
  }

  /** Earlier releases wrote manifests without these digests. */
  @Test
  void shouldReadAManifestWithoutDigestsOfTheExperiment() {
    String json = ManifestJson.render(manifest(0.5));
    String earlier = json.replaceAll("(?s)\"experiment_digests\".*?\"weight_precision\"", "\"weight_precision\"");
    assertThat(earlier).isNotEqualTo(json).doesNotContain("experiment");
    assertThat(ManifestJson.parse(FILE, earlier).experiment()).isEmpty();
  }

  @Test
  void shouldRefuseAnotherFormatVersion() {
    String newer = ManifestJson.render(manifest(0.5)).replace("\"format_version\" : 2", "\"format_version\" : 3");
    assertThatThrownBy(() -> ManifestJson.parse(FILE, newer))
        .isNotInstanceOf(DamagedFileException.class)
        .hasMessage("ckpt20.json: has format version 3: this release only reads version 2");
  }
}
