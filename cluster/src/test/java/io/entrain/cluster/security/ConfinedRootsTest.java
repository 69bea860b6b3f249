package io.entrain.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConfinedRootsTest {
  @TempDir
  private Path temporary;

  private Path base;
  private Path first;
  private Path second;
  private Path outside;
  private ConfinedRoots roots;

  @BeforeEach
  void make() throws IOException {
    base = temporary.toRealPath();
    first = Files.createDirectory(base.resolve("first"));
    second = Files.createDirectory(base.resolve("second"));
    outside = Files.createDirectory(base.resolve("outside"));
    roots = ConfinedRoots.of("entrain.roots", List.of(first, second));
  }

  @Test
  void shouldAcceptAnAbsolutePathBelowAnyRoot() throws IOException {
    Path run = Files.createDirectories(second.resolve("mouse").resolve("run1"));

    assertThat(roots.resolve(run.toString())).isEqualTo(run);
  }

  @Test
  void shouldAcceptAPathThatDoesNotExistYet() {
    assertThat(roots.resolve(first + "/a/b/c")).isEqualTo(first.resolve("a/b/c"));
    assertThat(first.resolve("a")).doesNotExist();
  }

  @Test
  void shouldResolveARelativePathAgainstTheFirstRoot() throws IOException {
    Files.createDirectory(second.resolve("run"));

    assertThat(roots.resolve("run")).isEqualTo(first.resolve("run"));
  }

  @Test
  void shouldNormaliseDotsAndDoubleSlashes() {
    assertThat(roots.resolve(first + "//./a/./b/")).isEqualTo(first.resolve("a/b"));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldFollowLinksBelowTheRoots() throws IOException {
    Path run = Files.createDirectory(second.resolve("run"));
    Files.createSymbolicLink(first.resolve("link"), run);

    assertThat(roots.resolve("link/next")).isEqualTo(run.resolve("next"));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldAcceptALinkToARootAsRoot() throws IOException {
    Path alias = Files.createSymbolicLink(base.resolve("alias"), first);

    assertThat(ConfinedRoots.of("entrain.roots", List.of(alias)).resolve(alias + "/run")).isEqualTo(first.resolve("run"));
    assertThat(roots.resolve(alias + "/run")).isEqualTo(first.resolve("run"));
  }

  @Test
  void shouldNameTheRootsWhenItRefusesAPath() {
    assertThatThrownBy(() -> roots.resolve("/etc"))
        .isInstanceOf(PathRefusedException.class)
        .hasMessage("/etc: is outside the roots: must be a directory below " + first + ", " + second);
  }

  @Test
  void shouldRefuseAFolderWhoseNameStartsWithThatOfARoot() throws IOException {
    Files.createDirectory(base.resolve("first-but-other"));

    assertThatThrownBy(() -> roots.resolve(base + "/first-but-other")).hasMessageContaining("is outside the roots");
  }

  @ParameterizedTest
  @ValueSource(strings = {"..", "../outside", "a/../../outside", "a/..", "run/../other", "./.."})
  void shouldRefuseTwoDotsAnywhere(String path) {
    assertThatThrownBy(() -> roots.resolve(path)).isInstanceOf(PathRefusedException.class).hasMessageContaining("contains \"..\"");
  }

  @Test
  void shouldRefuseTwoDotsInAnAbsolutePath() {
    assertThatThrownBy(() -> roots.resolve(first + "/../outside")).hasMessageContaining("contains \"..\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "a\0b", "a\nb", "a\tb", "\u001b[31m"})
  void shouldRefuseEmptyPathsAndControlCharacters(String path) {
    assertThatThrownBy(() -> roots.resolve(path))
        .isInstanceOf(PathRefusedException.class)
        .extracting(Throwable::getMessage)
        .satisfies(message -> assertThat(message.chars()).noneMatch(Character::isISOControl));
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "./"})
  void shouldRefuseTheRootItself(String path) {
    assertThatThrownBy(() -> roots.resolve(path)).hasMessageContaining("is the root itself");
    assertThatThrownBy(() -> roots.resolve(second.toString())).hasMessageContaining("is the root itself");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldRefuseALinkToARoot() throws IOException {
    Files.createSymbolicLink(first.resolve("link"), second);

    assertThatThrownBy(() -> roots.resolve("link")).hasMessageContaining("is the root itself");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldRefuseALinkThatLeavesTheRoots() throws IOException {
    Path link = Files.createSymbolicLink(first.resolve("link"), Path.of("/etc"));

    assertThatThrownBy(() -> roots.resolve("link")).hasMessageContaining("is outside the roots");
    assertThatThrownBy(() -> roots.resolve("link/entrain")).hasMessageContaining("is outside the roots");
    Files.delete(link);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldRefuseARelativeLinkThatLeavesTheRoots() throws IOException {
    Files.createDirectory(first.resolve("a"));
    Files.createSymbolicLink(first.resolve("a").resolve("link"), Path.of("../../outside"));

    assertThatThrownBy(() -> roots.resolve("a/link/run")).hasMessageContaining("is outside the roots");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldRefuseAChainOfLinksThatLeavesTheRoots() throws IOException {
    Files.createSymbolicLink(first.resolve("one"), Path.of("two"));
    Files.createSymbolicLink(first.resolve("two"), outside);

    assertThatThrownBy(() -> roots.resolve("one/run")).hasMessageContaining("is outside the roots");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldRefuseABrokenLink() throws IOException {
    Files.createSymbolicLink(first.resolve("link"), outside.resolve("later"));

    assertThatThrownBy(() -> roots.resolve("link")).isInstanceOf(PathRefusedException.class).hasMessageContaining("broken link");
    assertThatThrownBy(() -> roots.resolve("link/run")).hasMessageContaining("broken link");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldRefuseALinkToItself() throws IOException {
    Files.createSymbolicLink(first.resolve("loop"), Path.of("loop"));

    assertThatThrownBy(() -> roots.resolve("loop/run")).isInstanceOf(PathRefusedException.class);
  }

  @Test
  void shouldRefuseAFileAndPathsInsideIt() throws IOException {
    Files.createFile(first.resolve("file"));

    assertThatThrownBy(() -> roots.resolve("file")).hasMessageContaining("inside a file");
    assertThatThrownBy(() -> roots.resolve("file/run")).hasMessageContaining("inside a file");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "such a name is only reported as missing")
  void shouldRefuseANameThatIsTooLong() {
    assertThatThrownBy(() -> roots.resolve("a".repeat(5000))).isInstanceOf(PathRefusedException.class);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "no name can have a wildcard")
  void shouldNotExpandHomeVariablesOrWildcards() {
    assertThat(roots.resolve("~/$HOME/*")).isEqualTo(first.resolve("~/$HOME/*"));
  }

  @Test
  void shouldAcceptAnUnchangedPathAgain() throws IOException {
    Path run = roots.resolve("a/run");
    assertThat(roots.recheck(run)).isEqualTo(run);

    Files.createDirectories(run);
    assertThat(roots.recheck(run)).isEqualTo(run);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldNoticeThatTheDirectoryWasReplacedByALink() throws IOException {
    Path run = roots.resolve("run");
    Files.createSymbolicLink(run, Path.of("/etc"));

    assertThatThrownBy(() -> roots.recheck(run)).isInstanceOf(PathRefusedException.class).hasMessageContaining("is outside the roots");
    Files.delete(run);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldNoticeThatAParentWasReplacedByALink() throws IOException {
    Path run = Files.createDirectories(first.resolve("a").resolve("run"));
    Path resolved = roots.resolve("a/run");
    Files.createDirectory(outside.resolve("run"));
    Files.delete(run);
    Files.delete(first.resolve("a"));
    Files.createSymbolicLink(first.resolve("a"), outside);

    assertThatThrownBy(() -> roots.recheck(resolved)).hasMessageContaining("is outside the roots");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldNoticeALinkToAnotherRun() throws IOException {
    Path run = roots.resolve("run");
    Files.createSymbolicLink(run, Files.createDirectory(first.resolve("other")));

    assertThatThrownBy(() -> roots.recheck(run)).hasMessageContaining("was replaced by a link after it was checked");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldNoticeThatARootWasReplacedByALink() throws IOException {
    Path run = roots.resolve("run");
    Files.delete(first);
    Files.createSymbolicLink(first, outside);

    assertThatThrownBy(() -> roots.recheck(run)).hasMessageContaining("is outside the roots");
    assertThatThrownBy(() -> roots.resolve("run")).hasMessageContaining("is outside the roots");
  }

  @Test
  void shouldRecheckOnlyResolvedPaths() {
    assertThatThrownBy(() -> roots.recheck(Path.of("run"))).isInstanceOf(PathRefusedException.class);
    assertThatThrownBy(() -> roots.recheck(first.resolve("../outside"))).isInstanceOf(PathRefusedException.class);
  }

  @Test
  void shouldNameARootThatCannotBeUsed() throws IOException {
    Path file = Files.createFile(base.resolve("file"));

    assertThatThrownBy(() -> ConfinedRoots.of("entrain.roots", List.of()))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("entrain.roots = []");
    assertThatThrownBy(() -> ConfinedRoots.of("entrain.roots", List.of(base.resolve("missing"))))
        .isInstanceOf(ConfigException.class)
        .hasMessage("entrain.roots = " + base.resolve("missing") + ": cannot be used: no such file or directory");
    assertThatThrownBy(() -> ConfinedRoots.of("entrain.roots", List.of(file))).hasMessageContaining("is a file");
    assertThatThrownBy(() -> ConfinedRoots.of("entrain.roots", List.of(Path.of("/"))))
        .hasMessageContaining("is the root of the file system");
  }
}
