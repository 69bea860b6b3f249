package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The JVM ignores an option for a method that does not exist, so that a renamed kernel would only become slow. */
class ComputeOptionsTest {
  private static final List<String> MODULES = List.of("engine", "training", "analysis");

  /** Options for the methods of libraries name their package, and are not checked. */
  private static final Pattern INLINING =
      Pattern.compile("CompileCommand=(?:dontinline|inline|CompileThresholdScaling),((?:\\*|io\\.entrain)[^,\\s]+)");
  private static final Pattern METHOD = Pattern.compile("(?m)^ {2,4}\\w[\\w\\[\\]<> ]* (\\w+)\\([^;]*?\\{");

  @Test
  void shouldNameOnlyMethodsThatExist() throws IOException {
    List<String> methods = new ArrayList<>();
    for (String module : MODULES) {
      methods.addAll(methodsOf(Path.of("..", module, "src/main/java")));
    }
    List<MatchResult> options = INLINING.matcher(Files.readString(Path.of("../cli/compute.options"))).results().toList();

    assertThat(options).isNotEmpty();
    for (MatchResult option : options) {
      Pattern named = Pattern.compile(option.group(1).replace("*", ".*"));
      assertThat(methods.stream().anyMatch(named.asMatchPredicate())).as("a method %s exists", option.group(1)).isTrue();
    }
  }

  private static List<String> methodsOf(Path sources) throws IOException {
    List<String> methods = new ArrayList<>();
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String type = sources.relativize(file).toString().replace(".java", "").replaceAll("[/\\\\]", ".");
        METHOD.matcher(Files.readString(file)).results().forEach(method -> methods.add(type + "::" + method.group(1)));
      }
    }
    return methods;
  }
}
