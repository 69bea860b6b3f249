package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.files.Json;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.request.FitSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new option must be shown to learn, or be exempted with a reason. */
class LearningCasesTest {
  @Test
  void shouldHaveARowOrAnExemptionForEachParameter() {
    Config rows = Stream.concat(Stream.of(LearningCases.NETWORK), LearningCases.NETWORKS.stream()).map(ConfigFactory::parseString)
        .reduce(ConfigFactory.empty(), Config::withFallback);
    assertThat(ParameterCatalog.keys().stream().filter(key -> !rows.hasPath(key))).isSubsetOf(LearningCases.EXEMPT.keySet());
  }

  @Test
  void shouldHaveARowOrAnExemptionForEachOptionOfAFit() {
    ObjectNode usual = Json.of(new FitSpec());
    Stream<String> unused = usual.propertyStream().map(Map.Entry::getKey)
        .filter(key -> LearningCases.FITS.stream().allMatch(fit -> Json.of(fit.spec()).get(key).equals(usual.get(key))));
    Stream<String> inputs = Stream.of(Inputs.values())
        .filter(kind -> LearningCases.FITS.stream().noneMatch(fit -> fit.spec().inputs == kind)).map(kind -> "inputs " + kind.text());
    assertThat(Stream.concat(unused, inputs)).isSubsetOf(LearningCases.EXEMPT.keySet());
  }

  @Test
  void shouldHaveARowOrAnExemptionForEachExample() throws IOException {
    try (Stream<Path> folders = Files.list(Path.of("../examples")).filter(Files::isDirectory)) {
      assertThat(folders.map(folder -> folder.getFileName().toString()).filter(name -> !LearningCases.EXAMPLES.contains(name)))
          .isSubsetOf(LearningCases.EXEMPT.keySet());
    }
  }
}
