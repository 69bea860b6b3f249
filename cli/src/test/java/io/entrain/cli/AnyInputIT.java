package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Any input gives a result or one message. To test more seeds: {@code -Dentrain.seeds=FIRST-LAST}. */
@Tag("slow")
class AnyInputIT {
  private static final Set<Integer> CODES =
      Set.of(ExitCode.OK, ExitCode.FAILED, ExitCode.BAD_INPUT, ExitCode.UNREACHABLE, ExitCode.NOT_AUTHORISED);

  @TempDir
  Path folder;

  @Test
  void shouldGiveAResultOrOneMessage() throws IOException {
    String[] seeds = System.getProperty("entrain.seeds", "1-100").split("-");
    AnyInput.prepare(folder);
    for (long seed = Long.parseLong(seeds[0]); seed <= Long.parseLong(seeds[1]); seed++) {
      AnyInput input = new AnyInput(RandomGeneratorFactory.of("L64X128MixRandom").create(seed), folder);
      List<String> words = input.words();
      Map<String, String> environment = input.environment();
      CommandRun run = CommandRun.in(environment, words.toArray());
      assertThat(run.code()).as("seed %d, %s %s: %s", seed, environment, words, run.err()).isIn(CODES);
      assertThat(run.err()).as("seed %d, %s %s", seed, environment, words).doesNotContain("unexpected error", "Exception", "\tat ");
      if (run.code() != ExitCode.OK && run.out().isEmpty()) {
        assertThat(run.err()).as("seed %d, %s %s", seed, environment, words).startsWith("entrain: ");
      }
    }
  }
}
