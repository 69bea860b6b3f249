package io.entrain;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.job.OptionNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the names of classes and packages in the documents for developers. */
class DocumentedNamesTest {
  private static final Path ROOT = Path.of("../..");
  private static final String FEATURES = "docs/development/features.md";
  private static final String ARCHITECTURE = "docs/explanation/architecture.md";
  private static final String CODE_TOUR = "docs/development/code-tour.md";
  private static final String DECISIONS = "docs/development/decisions.md";
  private static final List<String> MODULES =
      List.of(
          "config", "hdf5", "engine", "recordings", "training", "perturbation", "comparison", "fit", "analysis", "request", "result", "job",
          "cluster", "gpu-worker", "cli");
  private static final Pattern PACKAGE = Pattern.compile("`(io\\.entrain[a-z.0-9]*)`");
  private static final Pattern CLASS = Pattern.compile("(?<!-)\\b(?:[A-Z][a-z]+){2,}\\b");
  /** Names in the documents that only look like classes of the modules. */
  private static final Set<String> OTHER_NAMES =
      Set.of(
          "BigCrush", "FloatVector", "DoubleVector", "JsonSubTypes", "NullAway", "NullMarked", "NumPy", "ReleaseVersionsTest",
          "SuppressWarnings", "TrainSpikingNet");

  /** Returns the Java files of all modules below this directory of the module. */
  private static List<Path> sources(String directory) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve(directory))) {
        files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
      }
    }
    return sources;
  }

  private static List<String> names(Pattern pattern, int group, String document) throws IOException {
    return pattern.matcher(Files.readString(ROOT.resolve(document))).results().map((MatchResult name) -> name.group(group)).toList();
  }

  /** All packages, in the order in which the table of packages first names them. */
  static List<String> packagesInOrder() throws IOException {
    return names(Pattern.compile("(?<=[|,] )" + PACKAGE + "(?=,| \\|)"), 1, CODE_TOUR);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"CONTRIBUTING.md", FEATURES, "docs/development/checks.md", "docs/development/releases.md", "docs/development/terms.md",
        ARCHITECTURE, CODE_TOUR, DECISIONS})
  void shouldNameOnlyExistingClasses(String document) throws IOException {
    Set<String> classes =
        sources("src").stream().map(file -> file.getFileName().toString().replace(".java", "")).collect(Collectors.toSet());
    Set<String> named = new TreeSet<>(names(CLASS, 0, document));
    named.removeAll(OTHER_NAMES);
    assertThat(named).isNotEmpty().isSubsetOf(classes);
  }

  @Test
  void shouldMarkAllPackagesButTheApiAsInternal() throws IOException {
    Set<String> unmarked = new TreeSet<>(packagesInOrder());
    for (Path file : sources("src/main/java")) {
      if (file.endsWith("package-info.java") && Files.readString(file).matches("(?s)/\\*\\*[\\s*]+Internal[.,].*")) {
        unmarked.remove(packageOf(file));
      }
    }
    assertThat(unmarked).containsExactly("io.entrain", "io.entrain.config");
  }

  @Test
  void shouldKeepAllButDocumentedPackagesBelowThatOfTheirModule() throws IOException {
    Set<String> outside = new TreeSet<>();
    for (String folder : List.of("src/main/java", "src/test/java")) {
      for (Path file : sources(folder)) {
        String root = "io.entrain." + ROOT.relativize(file).getName(0).toString().replace("-worker", "") + ".";
        String name = ROOT.relativize(file).getName(0) + ": " + packageOf(file);
        if (!(packageOf(file) + ".").startsWith(root)) {
          outside.add(name.replace("io.entrain.", ""));
        }
      }
    }
    assertThat(outside).containsExactly(
        "analysis: verdict", "cli: client", "config: files", "engine: cell", "engine: input", "engine: network", "engine: random",
        "job: io.entrain", "recordings: attributes");
  }

  /** Texts of jobs reach Java and Python too, where there are no flags. */
  @Test
  void shouldNameOptionsOfJobsWithoutFlags() throws IOException {
    Set<String> quoted = new TreeSet<>();
    for (Path file : sources("src/main/java")) {
      if (packageOf(file).matches("io\\.entrain\\.job(\\.(convert|fit|sweep|task))?")
          || file.endsWith("RecordedCouplings.java")) {
        String text = Files.readString(file);
        assertThat(text).as(file.toString()).doesNotContainPattern("--[a-z]");
        Pattern.compile("`([a-z_]+)`").matcher(text).results().forEach(name -> quoted.add(name.group(1)));
      }
    }
    assertThat(quoted).isNotEmpty().isSubsetOf(OptionNames.all());
  }

  private static String packageOf(Path file) {
    return file.getParent().toString().replace('\\', '/').replaceFirst(".*/src/\\w+/java/", "").replace('/', '.');
  }

  @Test
  void shouldDescribeEachPackage() throws IOException {
    Set<String> packages = new TreeSet<>();
    for (Path file : sources("src/main/java")) {
      packages.add(packageOf(file));
    }
    assertThat(packagesInOrder()).containsExactlyInAnyOrderElementsOf(packages);
    assertThat(packages).containsAll(names(PACKAGE, 1, FEATURES));
  }
}
