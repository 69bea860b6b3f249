package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.Screen;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The result of a command that ran in this JVM. */
record CommandRun(int code, String out, String err) {
  static CommandRun of(Object... args) {
    return in(Map.of(), args);
  }

  /** Runs a command that must succeed, and returns its standard output. */
  static String succeed(Object... args) {
    CommandRun run = of(args);
    assertThat(run.code()).as(run.err()).isZero();
    return run.out();
  }

  /** Runs a command with these environment variables. */
  static CommandRun in(Map<String, String> environment, Object... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    String[] words = new String[args.length];
    for (int i = 0; i < args.length; i++) {
      words[i] = args[i].toString();
    }
    int code =
        Main.run(
            words, environment, new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8));
    String messages = err.toString(StandardCharsets.UTF_8).replaceAll("(?m)^" + Pattern.quote(Screen.PROGRESS) + ".*\\R", "");
    return new CommandRun(code, out.toString(StandardCharsets.UTF_8), messages);
  }

  /** All flags that a command takes. */
  static List<String> flags(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    return Stream.concat(spec.optionsMap().keySet().stream(), spec.negatedOptionsMap().keySet().stream()).toList();
  }
}
