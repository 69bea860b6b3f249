package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.simulation.KernelWarmUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

class EntrainCommandTest {
  /**
   * The commands that simulate or compute much are those with a number of threads, the shell, and {@code compare}, which estimates
   * couplings. The scripts start them, and the engine of Python, with other options of the JVM.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {"entrain; (?m)^  (quickstart [^)]*)\\)$", "entrain.cmd; for %%c in \\((quickstart [^)]*)\\)"})
  void shouldHaveTheSimulatingCommandsThatTheScriptsList(String script, String list) throws IOException {
    Matcher listed = Pattern.compile(list).matcher(Files.readString(Path.of("..", script)));
    assertThat(listed.find()).isTrue();
    Map<String, CommandLine> commands = EntrainCommand.line(Map.of()).getSubcommands();
    List<String> simulating =
        commands.keySet()
            .stream()
            .filter(
                name -> Set.of("shell", "compare").contains(name) || commands.get(name).getCommandSpec().findOption("--threads") != null)
            .toList();
    assertThat(listed.group(1).split("[\\s|\\\\]+"))
        .containsExactlyInAnyOrderElementsOf(Stream.concat(simulating.stream(), Stream.of(CommandServer.COMMAND)).toList());
  }

  @Test
  void shouldNotDebugTheCommandsThatFollow() {
    CommandRun.of("--debug", "--version");
    assertThat(LoggerFactory.getLogger(KernelWarmUp.class).isDebugEnabled()).isFalse();
  }
}
