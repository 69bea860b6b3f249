package io.entrain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the version, the cluster protocol and the table of releases in the changelog agree. */
class ReleaseVersionsTest {
  private static final String CHANGELOG = "CHANGELOG.md";
  private static final String VERSION = "(\\d+\\.\\d+\\.\\d+)";

  /** Returns the first group of each match. */
  private static List<String> find(String file, String pattern) throws IOException {
    String text = Files.readString(Path.of("../..", file));
    return Pattern.compile(pattern, Pattern.MULTILINE).matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static List<String> versions() throws IOException {
    return find(CHANGELOG, "^\\| " + VERSION + " \\|");
  }

  @Test
  void shouldGiveEachReleaseItsOwnVersionAndSection() throws IOException {
    assertThat(versions()).isNotEmpty().doesNotHaveDuplicates().isEqualTo(find(CHANGELOG, "^## " + VERSION));
  }

  @ParameterizedTest
  @CsvSource({"pom.xml, <version>", "docs/reference/java.md, <version>", "python/pyproject.toml, '^version = \"'",
    "CITATION.cff, '^version: '", "python/entrain_client/__init__.py, '^__version__ = \"'"})
  void shouldHaveTheNewestVersionOfTheChangelog(String file, String key) throws IOException {
    assertThat(find(file, key + VERSION).getFirst()).isEqualTo(versions().getFirst());
  }

  @Test
  void shouldAnnounceTheClusterProtocol() throws IOException {
    String announced = find(CHANGELOG, "^\\| [\\d.]+ \\|[^|]+\\| (\\d+) \\|").getFirst();
    assertThat(find("cluster/src/main/resources/entrain-node.conf", "^ +protocol = (\\d+)")).containsExactly(announced);
  }

  @Test
  void shouldKeepDataOfEachReleasedCommit() throws IOException {
    assertThat(find(CHANGELOG, "^\\| [\\d.]+ \\| (\\p{XDigit}+) \\|")).isNotEmpty()
        .allSatisfy(commit -> assertThat(Path.of("../../training/src/test/resources/releases", commit + "-default.zip")).isNotEmptyFile());
  }
}
