package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.Screen;
import io.entrain.job.OptionNames;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

class HelpTest {
  private static Stream<String> commands() {
    return EntrainCommand.line(Map.of()).getSubcommands().values().stream().map(CommandLine::getCommandName).distinct()
        .filter(name -> !name.equals("help"));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void shouldShowAnExampleAndExitCodesOfEachCommand(String command) {
    CommandRun help = CommandRun.of(command, "--help");
    assertThat(help.code()).isZero();
    assertThat(help.err()).isEmpty();
    assertThat(help.out()).contains("Exit codes:", "Example", "entrain " + command);
    assertThat(help.out().lines()).anyMatch(line -> line.startsWith("  130   ")).anyMatch(line -> line.startsWith("  143   "));
    assertThat(help.out().lines()).allMatch(line -> line.length() <= 100);
  }

  @Test
  void shouldListEachCommandOnOneLine() {
    String all = CommandRun.succeed("help", "all");
    String overview = CommandRun.succeed("--help");
    assertThat(commands()).isNotEmpty().allSatisfy(command -> {
      assertThat(all.lines()).anyMatch(line -> line.matches("  " + command + " +[A-Z].*\\."));
      assertThat(overview).containsPattern("[ ]" + command + "\\b");
    });
  }

  @Test
  void shouldHaveAFlagForEachOptionThatJobsName() {
    assertThat(
        EntrainCommand.line(Map.of()).getSubcommands().values().stream()
            .flatMap(line -> CommandRun.flags(line).stream()))
        .containsAll(OptionNames.all().stream().map(name -> Screen.withFlags("`" + name + "`")).toList());
  }

  @Test
  void shouldDescribeOnlyTheCommandsOfTheMainPath() {
    assertThat(CommandRun.succeed("--help").lines().filter(line -> line.matches("  [a-z]+ +[A-Z].*")).map(line -> line.split(" +", -1)[1]))
        .containsExactly("quickstart", "inspect", "convert", "fit", "perturb", "report");
  }

  @Test
  void shouldRefuseHelpForAnUnknownCommand() {
    assertThat(CommandRun.of("help", "trian").code()).isEqualTo(ExitCode.BAD_INPUT);
  }

  @ParameterizedTest
  @CsvSource({"train, Main options:, --nloops", "init, Main options:, --set", "convert, Trials and units:, --align"})
  void shouldBeginWithWhatPeopleUseFirst(String command, String section, String option) {
    String help = CommandRun.of(command, "--help").out();
    List<String> options = help.lines().filter(line -> line.matches(" {2,6}(-\\w, )?--.*")).toList();
    assertThat(options.getFirst()).contains(option);
    assertThat(help).contains(section, "Other options:");
    assertThat(options).hasSameSizeAs(
        EntrainCommand.line(Map.of()).getSubcommands().get(command).getCommandSpec().options().stream().toList());
  }

  @Test
  void shouldShowHelpWithTheHelpCommand() {
    CommandRun help = CommandRun.of("help", "train");
    assertThat(help.code()).isZero();
    assertThat(help.out()).isEqualTo(CommandRun.of("train", "--help").out());
  }

  @Test
  void shouldPrintItsVersionAfterACommand() {
    CommandRun version = CommandRun.of("train", "--version");
    assertThat(version.code()).isZero();
    assertThat(version.out()).isEqualTo(CommandRun.of("--version").out());
  }

  @Test
  void shouldPrintItsVersion() {
    CommandRun version = CommandRun.of("--version");
    assertThat(version.code()).isZero();
    assertThat(version.out()).startsWith("entrain ").contains("Java 25");
  }

  @Test
  void shouldPrintACompletionScript() {
    CommandRun completion = CommandRun.of("completion");
    assertThat(completion.code()).isZero();
    assertThat(completion.out()).startsWith("#!").contains("complete -F", "--checkpoint-every");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldLoadNeitherEngineNorFigures() throws IOException, InterruptedException {
    try (ChildJvm help = new ChildJvm(List.of("-Xlog:class+load"), "--help")) {
      List<String> lines = help.rest();
      assertThat(help.exitCode()).isZero();
      assertThat(lines).anyMatch(line -> line.contains(" io.entrain.cli.command.TrainCommand "));
      assertThat(lines)
          .noneMatch(
              line -> line.contains(" io.entrain.")
                  && !line.matches(".* io\\.entrain\\.((cli|client|config)\\.|request\\.|fit\\.RecordedNetwork\\$Inputs ).*"));
    }
  }
}
