package io.entrain;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMembers;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the knowledge of what earlier releases have stored in one package, and code for their programs out of all. */
@AnalyzeClasses(packages = "io.entrain", importOptions = ImportOption.DoNotIncludeTests.class)
final class EarlierFormatsIT {
  private static final String UPGRADE = "io.entrain.config.upgrade";
  private static final Path ROOT = Path.of("../..");

  /** The number of a release, or words for those of the past. */
  private static final Pattern HISTORY = Pattern.compile(
      "(?i)(?<![\\d.])0\\.[1-9]\\d*\\.\\d+(?!\\.?\\d)|\\b(earlier|older|previous|first) (release|version)s\\b|\\breleases before\\b"
          + "|\\b(an earlier|an older|the first) release (has|did|wrote|stored|made)");

  /** The package {@code migration} reads the files of TrainSpikingNet.jl, which has releases of its own. */
  private static final Pattern MAY_TELL_HISTORY = Pattern.compile(".*[/\\\\](upgrade|migration)[/\\\\].*|.*__init__\\.py");

  @ArchTest
  static final ArchRule shouldUpgradeStoredDataWithoutKnowingTheirUse =
      classes().that().resideInAPackage(UPGRADE).should().onlyDependOnClassesThat()
          .resideInAnyPackage(UPGRADE, "io.entrain.files", "java..", "com.fasterxml.jackson..", "org.jspecify..");

  @ArchTest
  static final ArchRule shouldNameNothingElseAfterThePast =
      noMembers().that().areDeclaredInClassesThat().resideOutsideOfPackage(UPGRADE)
          .should().haveNameMatching("(?i).*(earlier_?(release|form|design)|predates|legacy).*");

  @ArchTest
  static final ArchRule shouldHaveNoDeprecatedMember = noMembers().should().beAnnotatedWith(Deprecated.class);

  @ArchTest
  static final ArchRule shouldHaveNoDeprecatedClass = noClasses().should().beAnnotatedWith(Deprecated.class);

  private EarlierFormatsIT() {}

  /** Code that tells forms apart has to say which release wrote which, and the sources of the Python client are searched, too. */
  @ArchTest
  static void shouldSpeakOfEarlierReleasesOnlyInOnePackage(JavaClasses classes) throws IOException {
    List<Path> sources = new ArrayList<>(sources(ROOT.resolve("python/entrain_client")));
    try (Stream<Path> modules = Files.list(ROOT)) {
      for (Path module : modules.map(each -> each.resolve("src/main/java")).filter(Files::isDirectory).toList()) {
        sources.addAll(sources(module));
      }
    }
    assertThat(sources).hasSizeGreaterThan(classes.size() / 10);
    List<String> found = new ArrayList<>();
    for (Path file : sources) {
      Files.readAllLines(file).stream().filter(HISTORY.asPredicate()).forEach(line -> found.add(file.getFileName() + ": " + line.strip()));
    }
    assertThat(found).as("lines that belong in " + UPGRADE).isEmpty();
  }

  private static List<Path> sources(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().matches(".*\\.(java|py)") && !MAY_TELL_HISTORY.matcher(file.toString()).matches())
          .toList();
    }
  }
}
