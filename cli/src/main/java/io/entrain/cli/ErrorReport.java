package io.entrain.cli;

import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.Screen;
import io.entrain.cli.plot.FigureException;
import io.entrain.client.ControlException;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.security.PathRefusedException;
import io.entrain.config.ConfigException;
import io.entrain.engine.learning.DivergenceException;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.files.StorageException;
import io.entrain.job.FailedFitException;
import io.entrain.recordings.conversion.Readings;
import io.entrain.request.PerturbRequest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints an error and chooses the exit code. */
final class ErrorReport {
  private ErrorReport() {}

  static int usage(ParameterException e) {
    PrintWriter err = e.getCommandLine().getErr();
    err.println("entrain: " + e.getMessage());
    if (e instanceof UnmatchedArgumentException unknown && e.getCommandLine().getCommandName().equals("test") && perturbs(unknown)) {
      err.println("entrain: test does not perturb; use 'entrain perturb', whose times count from the alignment event, and need a unit");
    }
    if (e instanceof UnmatchedArgumentException unknown && e.getCommandLine().getCommandName().equals("sweep") && namesRoot(unknown)) {
      err.println("entrain: leave out --root; with --submit, the whole sweep is one run, whose networks the nodes share");
    }
    UnmatchedArgumentException.printSuggestions(e, err);
    err.println("Try '" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help'.");
    return ExitCode.BAD_INPUT;
  }

  private static boolean namesRoot(UnmatchedArgumentException e) {
    return e.getUnmatched().stream().anyMatch(word -> word.matches("--root(=.*)?"));
  }

  private static boolean perturbs(UnmatchedArgumentException e) {
    CommandSpec perturb = CommandSpec.forAnnotatedObject(PerturbRequest.class);
    return e.getUnmatched().stream().anyMatch(word -> perturb.optionsMap().containsKey(word.replaceFirst("=.*", "")));
  }

  /** {@code line}: the root command. */
  static int failure(Throwable e, CommandLine line) {
    EntrainCommand root = line.getCommand();
    PrintWriter err = line.getErr();
    if (root.debug()) {
      e.printStackTrace(err);
    }
    if (isCausedBy(OutOfMemoryError.class, e)) {
      return report(
          err, Failure.outOfMemory(Runtime.getRuntime().maxMemory(), "", "set a higher limit, for example ENTRAIN_JAVA_OPTS=-Xmx32g"),
          ExitCode.FAILED);
    }
    int badInput = isCausedBy(StorageException.class, e) ? ExitCode.FAILED : ExitCode.BAD_INPUT;
    Throwable reason = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
    Optional<Readings> readings = Readings.in(reason);
    if (readings.isPresent()) {
      return ask(readings.get(), line);
    }
    return switch (reason) {
      case ConfigException _, com.typesafe.config.ConfigException _, DataFileException _, FigureException _, PathRefusedException _ ->
          report(err, withAdvice(line, reason), badInput);
      case InvalidPathException name -> report(err, FileNames.refusal(name), ExitCode.BAD_INPUT);
      case ControlException control -> report(err, withAdvice(line, control), code(control));
      case UncheckedIOException io -> report(err, ioMessage(Objects.requireNonNull(io.getCause())), ExitCode.BAD_INPUT);
      case DivergenceException _, DeviceFailedException _, FailedFitException _ ->
          report(err, String.valueOf(reason.getMessage()), ExitCode.FAILED);
      default -> report(err, "unexpected error: " + reason + "; run the command with --debug for details", ExitCode.FAILED);
    };
  }

  /** Prints the command of the user once for each way to read the recording. */
  private static int ask(Readings readings, CommandLine line) {
    PrintWriter err = line.getErr();
    readings.questions().forEach(question -> report(err, question, ExitCode.BAD_INPUT));
    for (Readings.Reading reading : readings.possible()) {
      StringJoiner command = new StringJoiner(" ", "    ", " " + reading.words()).add(Screen.program());
      for (Iterator<String> words = line.getParseResult().expandedArgs().iterator(); words.hasNext();) {
        String word = words.next();
        if (reading.options().containsKey(word)) {
          words.next();
        } else if (!reading.options().containsKey(word.replaceFirst("=.*", ""))) {
          command.add(SafeText.shellWord(word));
        }
      }
      err.println("  for " + reading.outcome() + ":");
      err.println(command);
    }
    readings.refusals().forEach(refusal -> report(err, refusal, ExitCode.BAD_INPUT));
    return ExitCode.BAD_INPUT;
  }

  private static String withAdvice(CommandLine line, Throwable reason) {
    String message = String.valueOf(reason.getMessage());
    return OriginalUsage.advice(line, message).orElse(message);
  }

  private static int code(ControlException e) {
    return switch (e.kind()) {
      case UNREACHABLE -> ExitCode.UNREACHABLE;
      case NOT_AUTHORISED -> ExitCode.NOT_AUTHORISED;
      case REFUSED -> ExitCode.FAILED;
      case BAD_INPUT -> ExitCode.BAD_INPUT;
      case INTERRUPTED -> ExitCode.INTERRUPTED;
    };
  }

  private static String ioMessage(IOException e) {
    String file = e instanceof FileSystemException system ? system.getFile() + ": " : "";
    return file + "cannot be read or written: " + IoFailures.reason(e);
  }

  private static boolean isCausedBy(Class<? extends Throwable> kind, Throwable e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (kind.isInstance(cause)) {
        return true;
      }
    }
    return false;
  }

  private static int report(PrintWriter err, String message, int code) {
    message.lines().forEach(line -> err.println("entrain: " + Screen.withFlags(line)));
    return code;
  }
}
