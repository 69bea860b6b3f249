package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.output.ExitCode;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.files.TextFile;
import io.entrain.job.NewParameterFile;
import java.io.File;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import jdk.jshell.tool.JavaShellToolBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Opens a Java prompt with the API of Entrain. It runs JShell of the JDK in this process, so that Ctrl-C can end training properly. */
@Command(
    name = "shell",
    description = "Open a Java prompt (JShell) to work on an experiment step by step.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain shell my-data",
      "  entrain shell my-data analysis.jsh      run a script; its last line should be /exit. The exit code is 1 if a statement failed",
      "In the shell, help() shows the functions, and Ctrl-C ends training after the current loop and saves a checkpoint."
    })
public final class ShellCommand extends BaseCommand {
  private static final String STARTUP = "shell.jsh";
  /** The JDK keeps the history of the shell as preferences, and would report that it creates their directory. */
  private static final Logger PREFERENCES = Logger.getLogger("java.util.prefs");

  @Parameters(
      index = "0",
      paramLabel = "DIR",
      description = "Data directory; created with default parameters if missing.")
  private Path directory;

  @Parameters(index = "1..*", arity = "0..*", paramLabel = "SCRIPT", description = "Files with Java statements to run first.")
  private List<Path> scripts = List.of();

  @Override
  public Integer call() throws Exception {
    for (Path script : scripts) {
      if (!Files.isRegularFile(script) || !Files.isReadable(script)) {
        throw new ConfigException("SCRIPT = " + script + ": must be a file with Java statements");
      }
    }
    if (NewParameterFile.writeIfMissing(directory, ConfigTemplate.DEFAULTS)) {
      out().println("created " + directory.resolve(ConfigLoader.FILE_NAME) + " with default parameters");
    }
    PREFERENCES.setLevel(Level.WARNING);
    ShellSession.open(directory);
    Path startup = Files.createTempFile("entrain-shell", ".jsh");
    try {
      Files.writeString(startup, TextFile.resource(ShellCommand.class, STARTUP));
      List<String> arguments = new ArrayList<>();
      arguments.addAll(List.of("--execution", "local", "--class-path", classPath()));
      arguments.addAll(List.of("--startup", startup.toString()));
      scripts.forEach(script -> arguments.add(script.toString()));
      ShellErrors errors = new ShellErrors(System.err);
      int exitCode = JavaShellToolBuilder.builder().locale(Locale.ENGLISH).err(new PrintStream(errors, true, StandardCharsets.UTF_8))
          .start(arguments.toArray(String[]::new));
      return exitCode == ExitCode.OK && errors.found() ? ExitCode.FAILED : exitCode;
    } finally {
      Files.deleteIfExists(startup);
    }
  }

  /** The class path of this program. JShell does not start if it names files that do not exist. */
  private static String classPath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> Files.exists(Path.of(entry)))
        .collect(Collectors.joining(File.pathSeparator));
  }
}
