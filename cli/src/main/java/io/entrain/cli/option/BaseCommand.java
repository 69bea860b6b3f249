package io.entrain.cli.option;

import io.entrain.cli.output.Screen;
import io.entrain.files.SafeText;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command. Its options and arguments are fields; {@link #call} returns its exit code. */
public abstract class BaseCommand implements Callable<Integer> {
  /** The command {@code entrain}, as its subcommands see it. */
  public interface Root {
    /** The environment variables. */
    Map<String, String> environment();

    /** The root of a command. */
    static Root of(CommandSpec spec) {
      return (Root) spec.root().userObject();
    }
  }

  @Spec
  private CommandSpec spec;

  /** The command as the user has called it. */
  public final CommandSpec spec() {
    return spec;
  }

  public final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  public final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Standard output and error of a long-running command. */
  public final Screen screen() {
    return Screen.of(out(), err());
  }

  /** The same; {@code json}: whether the user wants JSON. */
  public final Screen screen(boolean json) {
    return Screen.of(json, out(), err());
  }

  /** The same for a command that has a brief result. {@code form}: null if the user has not chosen one. */
  public final Screen screen(Screen.@Nullable Form form) {
    return screen(form == Screen.Form.JSON).inForm(form, Root.of(spec).environment());
  }

  /** The command as the user has typed it. */
  public final String typed() {
    StringBuilder text = new StringBuilder(Screen.program());
    for (String argument : spec.root().commandLine().getParseResult().originalArgs()) {
      text.append(' ').append(SafeText.shellWord(argument));
    }
    return text.toString();
  }
}
