package io.entrain.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InitSourcesTest {
  private static final String CHARACTERS = "ab=- \"'$\u00e4_.";

  private static @Nullable String text(SplittableRandom random) {
    return random.nextBoolean()
        ? null
        : random.ints(1 + random.nextInt(6), 0, CHARACTERS.length()).mapToObj(i -> CHARACTERS.substring(i, i + 1))
            .collect(Collectors.joining());
  }

  private static List<String> texts(SplittableRandom random) {
    return Stream.generate(() -> text(random)).limit(3).filter(Objects::nonNull).toList();
  }

  private static @Nullable Integer number(SplittableRandom random) {
    return random.nextBoolean() ? null : random.nextInt(5);
  }

  @Test
  void shouldReadTheLinesThatItWrites() {
    SplittableRandom random = new SplittableRandom(1);
    for (int attempt = 0; attempt < 300; attempt++) {
      InitSources sources = new InitSources();
      for (RequestOption option : RequestOption.of(InitSources.class)) {
        Object value = switch (option.field().getType().getSimpleName()) {
          case "List" -> texts(random);
          case "Integer" -> number(random);
          case "boolean" -> random.nextBoolean();
          case "Path" -> random.nextBoolean() ? null : Path.of("a b/c.csv");
          default -> text(random);
        };
        if (value != null) {
          RequestOption.set(option.field(), sources, value);
        }
      }
      assertThat(InitSources.ofLines(sources.flags())).isEqualTo(sources);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--rate=a.h5", "--fold=first", "rates.h5"})
  void shouldRefuseALineThatIsNoOption(String line) {
    assertThatThrownBy(() -> InitSources.ofLines(List.of(line))).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void shouldChangeOnlyFiles() {
    InitSources sources = InitSources
        .ofLines(List.of("--rates=a.h5,b.h5", "--feedforward-rates=c.h5:/left/rates", "--sigma=0.3", "--dataset=x", "--wiring=w.csv"));
    assertThat(sources.withFiles(Path.of(""), file -> Path.of("new-" + file)).flags()).containsExactly(
        "--rates=new-a.h5", "--rates=new-b.h5", "--feedforward-rates=new-c.h5:/left/rates", "--dataset=x", "--sigma=0.3",
        "--wiring=new-w.csv");
  }

  @ParameterizedTest
  @CsvSource({"--tasks=1, 0", "--fold=2, 2", "--dataset=fold3/rates, 3", "--dataset=/rates, 0", "--dataset=fold1/held_out, -1"})
  void shouldKnowWhichFoldIsHeldOut(String option, int fold) {
    assertThat(InitSources.ofLines(List.of(option)).heldOutFold().orElse(-1)).isEqualTo(fold);
  }
}
