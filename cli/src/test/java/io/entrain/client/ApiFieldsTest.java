package io.entrain.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cluster.control.ApiDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ApiFieldsTest {
  /** Reading a field of a response; group 1 is its name. A missing field would silently be read as empty. */
  private static final Pattern FIELD = Pattern.compile("\\.path\\(\"(\\w+)\"\\)");

  @Test
  void shouldReadOnlyFieldsThatTheDescriptionOfTheApiHas() throws IOException {
    Set<String> read = new TreeSet<>();
    try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
      for (Path source : sources.filter(file -> file.toString().endsWith(".java")).toList()) {
        FIELD.matcher(Files.readString(source)).results().map(MatchResult::group).forEach(read::add);
      }
    }
    Set<String> described = new TreeSet<>();
    List<JsonNode> schemas = ApiDescription.create().findValues("properties");
    schemas.forEach(schema -> schema.fieldNames().forEachRemaining(name -> described.add(".path(\"" + name + "\")")));
    assertThat(read).hasSizeGreaterThan(20).isSubsetOf(described);
  }
}
