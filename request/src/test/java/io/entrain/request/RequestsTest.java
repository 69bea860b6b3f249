package io.entrain.request;

import static org.assertj.core.api.Assertions.assertThat;
import static picocli.CommandLine.populateCommand;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.files.Json;
import io.entrain.fit.RecordedNetwork.Inputs;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestsTest {
  private static final Path DIRECTORY = Path.of("my data", "network");

  static List<Submittable> requests() {
    return Request.all(Submittable.class);
  }

  /** Gives each option that is sent a random value, or leaves it out. */
  private static Submittable filled(Class<? extends Submittable> type, SplittableRandom random) {
    Submittable request = Request.create(type);
    request.directory = DIRECTORY;
    for (RequestOption option : RequestOption.of(type)) {
      Object owner = option.groups().isEmpty() ? request : RequestOption.get(option.groups().getFirst(), request);
      if (option.isSent() && random.nextBoolean()) {
        RequestOption.set(option.field(), Objects.requireNonNull(owner), switch (option.field().getType().getSimpleName()) {
          case "List" -> List.of("a = \"b\"", "\u00e4");
          case "int", "Integer" -> random.nextInt(5);
          case "Long" -> random.nextLong();
          case "Double" -> random.nextDouble();
          case "boolean" -> true;
          case "Boolean" -> random.nextBoolean();
          case "Inputs" -> Inputs.CUES;
          case "Path" -> Path.of("..", "a b.csv");
          default -> "area == 'A'";
        });
      }
    }
    return request;
  }

  @ParameterizedTest
  @MethodSource("requests")
  void shouldBeReadFromTheirJson(Submittable kind) {
    SplittableRandom random = new SplittableRandom(1);
    for (int attempt = 0; attempt < 20; attempt++) {
      Submittable request = filled(kind.getClass(), random);
      ObjectNode sent = Json.readExact(request.toJson().toString(), ObjectNode.class);
      assertThat(Submittable.ofJson(sent, DIRECTORY)).usingRecursiveComparison().withEqualsForType(Path::equals, Path.class)
          .isEqualTo(request);
    }
  }

  @ParameterizedTest
  @MethodSource("requests")
  void shouldRenameEachFileThatIsSentInACopy(Submittable kind) {
    SplittableRandom random = new SplittableRandom(2);
    for (int attempt = 0; attempt < 20; attempt++) {
      Submittable request = filled(kind.getClass(), random);
      String before = request.toString();
      assertThat(request.withFiles(_ -> Path.of("renamed")).toString()).doesNotContain("a b.csv");
      assertThat(request).hasToString(before);
    }
  }

  @ParameterizedTest
  @MethodSource("requests")
  void shouldTakeNullForTheDefault(Submittable defaults) {
    ObjectNode nulls = defaults.toJson();
    defaults.toJson().remove(List.of("kind")).fieldNames().forEachRemaining(nulls::putNull);
    assertThat(Submittable.ofJson(nulls, DIRECTORY)).isEqualTo(defaults);
  }

  /** Jackson would fill any other public field, and neither the help nor the schemas would show it. */
  @ParameterizedTest
  @MethodSource("requests")
  void shouldSendOnlyOptions(Submittable request) {
    assertThat(RequestOption.of(request.getClass())).filteredOn(RequestOption::isSent).map(option -> option.jsonPath().getFirst())
        .containsAll(() -> request.toJson().remove(List.of("kind")).fieldNames());
  }

  @Test
  void shouldTakeRecordedOptionsOnlyWhereARequestLeavesThemOpen() {
    FitSpec recorded = populateCommand(new FitSpec(), "--fold=2", "--no-couplings", "--events=go", "--set=K = 5", "--variability");
    FitSpec given = populateCommand(new FitSpec(), "--fold=0", "--couplings", "--no-variability", "--seed=3");
    assertThat(given.over(recorded).flags())
        .containsExactly("--fold=0", "--events=go", "--no-variability", "--set=K = 5", "--set=seed = 3");
  }
}
