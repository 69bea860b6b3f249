package io.entrain.recordings.signal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.ConfigException;
import io.entrain.recordings.SignalKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignalSourceTest {
  private static String text(SplittableRandom random, String letters, int shortest) {
    return random.ints(random.nextInt(shortest, 9), 0, letters.length()).mapToObj(i -> letters.substring(i, i + 1))
        .collect(Collectors.joining());
  }

  @Test
  void shouldFindThePartsOfAnySource() {
    SplittableRandom random = new SplittableRandom(1);
    for (int example = 0; example < 500; example++) {
      String name = text(random, "ab_\u00e41./:(", 1);
      String file = "no-folder/" + text(random, "ab @1", 1) + ".npz";
      String part = text(random, "ab_,", 1);
      int binMs = random.nextInt(1, 100);
      SignalSource source = SignalSource.parse(name + "=" + file + ":" + part + "@" + binMs + "ms");
      assertThat(source).isEqualTo(new SignalSource(name, Optional.of(Path.of(file)), part, source.binS()));
      assertThat(source.binS()).hasValueCloseTo(binMs / 1000.0, within(1e-12));
      assertThat(SignalSource.parse(part)).isEqualTo(new SignalSource(part, Optional.empty(), part, OptionalDouble.empty()));
    }
  }

  @Test
  void shouldEndANameWhereAFileBegins(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("run=3.csv"));
    assertThat(SignalSource.parse(file + ":x")).isEqualTo(new SignalSource("x", Optional.of(file), "x", OptionalDouble.empty()));
    assertThat(SignalSource.parse("a=b=" + file)).isEqualTo(new SignalSource("a=b", Optional.of(file), "", OptionalDouble.empty()));
  }

  @Test
  void shouldFindTheKindsOfAnyNames() {
    SplittableRandom random = new SplittableRandom(3);
    for (int example = 0; example < 300; example++) {
      List<String> names = List.of("1" + text(random, "a,.=/", 0), "2" + text(random, "a,.=/", 0));
      SignalKind kind = List.of(SignalKind.values()).get(random.nextInt(SignalKind.values().length));
      KindChoice choice = new KindChoice(List.of(names.getFirst() + "=held," + names.getLast() + "=" + kind.word()), names);
      assertThat(choice.given(new SignalSource(names.getLast(), Optional.empty(), "", OptionalDouble.empty()))).hasValue(kind);
    }
  }

  @Test
  void shouldReadOrRefuseAnyText() {
    SplittableRandom random = new SplittableRandom(2);
    for (int example = 0; example < 2000; example++) {
      String text = text(random, "=:@/. 01ms\n", 0);
      try {
        assertThat(SignalSource.parse(text).binS().orElse(1)).as(text).isPositive();
      } catch (ConfigException e) {
        assertThat(e).hasMessageContaining("signals");
      }
    }
  }
}
