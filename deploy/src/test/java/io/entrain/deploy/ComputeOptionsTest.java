package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The JVM ignores an option for a method that does not exist, so that a renamed kernel would only become slow. */
class ComputeOptionsTest {
  private static final Path OPTIONS = Path.of("../cli/compute.options");
  private static final List<String> MODULES =
      List.of("engine", "recordings", "training", "perturbation", "comparison", "fit", "analysis", "result");

  /** Options for the methods of libraries name their package, and are not checked. */
  private static final Pattern INLINING =
      Pattern.compile("CompileCommand=(?:dontinline|inline|CompileThresholdScaling),((?:\\*|io\\.entrain)[^,\\s]+)");
  private static final Pattern METHOD = Pattern.compile("(?m)^ {2,4}\\w[\\w\\[\\]<> ]* (\\w+)\\([^;]*?\\{");
  private static final Pattern FORCED_INLINING = Pattern.compile("CompileCommand=inline,(\\S+)");
  private static final Pattern VECTOR_TYPE = Pattern.compile("\\b(?:Byte|Short|Int|Long|Float|Double)Vector |\\bVector(?:Mask|Shuffle)?<");

  @Test
  void shouldNameOnlyMethodsThatExist() throws IOException {
    List<String> methods = methods(declaration -> true);
    List<MatchResult> options = INLINING.matcher(Files.readString(OPTIONS)).results().toList();

    assertThat(options).isNotEmpty();
    for (MatchResult option : options) {
      Pattern named = Pattern.compile(option.group(1).replace(".Double", ".Float").replace("*", ".*")); // twins are generated
      assertThat(methods.stream().anyMatch(named.asMatchPredicate())).as("a method %s exists", option.group(1)).isTrue();
    }
  }

  @Test
  void shouldInlineEveryMethodThatTakesOrReturnsVectors() throws IOException {
    String inlined = FORCED_INLINING.matcher(Files.readString(OPTIONS)).results()
        .map(option -> option.group(1).replace("*", ".*"))
        .collect(Collectors.joining("|"));
    List<String> methods = methods(VECTOR_TYPE.asPredicate());

    assertThat(methods).isNotEmpty().allMatch(method -> method.matches(inlined), "inlined");
    assertThat(methods).map(method -> method.replace(".Float", ".Double")).allMatch(twin -> twin.matches(inlined), "inlined");
  }

  private static List<String> methods(Predicate<String> declaration) throws IOException {
    List<String> methods = new ArrayList<>();
    for (String module : MODULES) {
      methods.addAll(methodsOf(Path.of("..", module, "src/main/java"), declaration));
    }
    return methods;
  }

  private static List<String> methodsOf(Path sources, Predicate<String> declaration) throws IOException {
    List<String> methods = new ArrayList<>();
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String type = sources.relativize(file).toString().replace(".java", "").replaceAll("[/\\\\]", ".");
        METHOD.matcher(Files.readString(file)).results()
            .filter(method -> declaration.test(method.group()))
            .forEach(method -> methods.add(type + "::" + method.group(1)));
      }
    }
    return methods;
  }
}
