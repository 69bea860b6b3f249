package io.entrain.cluster.run;

import java.util.Arrays;
import java.util.stream.Collectors;

/** A command is not allowed in the current state of a run. The message lists the allowed commands and is shown to the user unchanged. */
public final class RunStateException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public RunStateException(RunState state, RunCommand command) {
    super("cannot " + command + " a run that is " + state + "; possible now: " + possible(state));
  }

  /** For a run that is lost. {@code why}: the reason why its directory cannot be used. */
  public RunStateException(RunCommand command, String why) {
    super("cannot " + command + " a run that is lost: " + why);
  }

  private static String possible(RunState state) {
    String commands =
        Arrays.stream(RunCommand.values())
            .filter(command -> command.byUser() && state.after(command).filter(next -> next != state).isPresent())
            .map(RunCommand::toString)
            .collect(Collectors.joining(", "));
    return commands.isEmpty() ? "nothing, it has ended" : commands;
  }
}
