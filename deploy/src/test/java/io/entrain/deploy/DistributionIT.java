package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the unpacked distribution. */
class DistributionIT {
  /** A link to another file, not to the releases of the repository; group 1 is its path without the anchor. */
  private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:|(?:\\.\\./)+(?:releases|issues))([^)#]+)[^)]*\\)");

  @TempDir
  static Path folder;

  private String run(String... command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s: %s", List.of(command), output).isZero();
    return output;
  }

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    Archives.unpack(Archives.withoutJava(), folder);
  }

  /** The native libraries for zstd, which serve all platforms, take 7 of them. */
  @Test
  void shouldHaveLessThan53Megabytes() throws IOException {
    assertThat(Files.size(Archives.withoutJava())).isLessThan(53L << 20);
  }

  @Test
  void shouldContainAllFilesThatItsDocumentsLinkTo() throws IOException {
    List<Path> documents;
    try (Stream<Path> files = Files.walk(folder)) {
      documents = files.filter(file -> file.toString().endsWith(".md")).toList();
    }
    assertThat(documents).hasSizeGreaterThan(4);
    for (Path document : documents) {
      Matcher link = LINK.matcher(Files.readString(document));
      while (link.find()) {
        assertThat(document.resolveSibling(link.group(1))).as("%s: %s", document, link.group()).exists();
      }
    }
  }

  /** The second archive is made from the cache of the first. */
  @Test
  @Tag("slow")
  void shouldMakeAnArchiveThatChecksGpusWithoutJava(@TempDir Path copy) throws IOException, InterruptedException {
    Archives.unpack(Archives.withoutJava(), copy);
    String script =
        """
        cd "$1"
        XDG_CACHE_HOME=$1/cache benchmarks/gpu-bundle.sh first.tar.xz
        XDG_CACHE_HOME=$1/cache benchmarks/gpu-bundle.sh gpu.tar.xz
        tar -xJf gpu.tar.xz
        rm -r bin lib
        cd entrain-gpu
        # A cache that is made in the background would still be written while the directory is deleted.
        env -i PATH=/usr/bin:/bin HOME="$1" ENTRAIN_CACHE=now bin/entrain verify engine/src/test/resources/golden/ricciardi.h5
        """;
    assertThat(run("sh", "-e", "-c", script, "sh", copy.toString())).contains("PASS  ricciardi");
  }

  @Test
  @Tag("slow")
  void shouldKeepTheOutputOfAFailedCheckOfGpus(@TempDir Path temporary) throws IOException, InterruptedException {
    String script =
        """
        CUDA_VISIBLE_DEVICES= TMPDIR=$1 benchmarks/gpu.sh all || echo "exit code $?"
        sed 's/^/kept: /' "$1"/entrain-gpu-*/results.txt
        """;
    assertThat(run("sh", "-e", "-c", script, "sh", temporary.toString()))
        .contains("no GPU can be used", "bin/entrain' devices", "kept in " + temporary, "Report a failure", "exit code 1", "kept: gpu ");
  }

  /** The script gives names in octal, because the locale of this JVM may not support the letters. */
  @Test
  void shouldFindADirectoryWithAccentsWithoutALocale() throws IOException, InterruptedException {
    String script =
        """
        unset LANG LC_CTYPE
        export LC_ALL=C
        parent=$(printf 'T\\303\\251l\\303\\251')
        mkdir -p "$parent/$parent"
        echo 'Ncells = 64' >"$parent/$parent/entrain.conf"
        bin/entrain param "$parent/$parent" Ncells
        cd "$parent"
        ../bin/entrain param "$parent" Ncells
        """;
    assertThat(run("sh", "-e", "-c", script)).isEqualToNormalizingNewlines("64\n64\n");
  }

  @Test
  void shouldRefuseAWorkingDirectoryThatTheLocaleCannotRepresent() throws IOException, InterruptedException {
    String latin1 =
        "directory=$(printf 'T\\351'); mkdir \"$directory\"; cd \"$directory\"; ../bin/entrain param . || echo \"exit code $?\"";
    assertThat(run("sh", "-c", latin1)).contains("T\uFFFD': this name has letters").endsWith("exit code 2\n");
  }
}
