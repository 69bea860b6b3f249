package io.entrain.cli.option;

import io.entrain.engine.simulation.Backend;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Reads the option {@code --backend}. */
public final class BackendOption {
  private BackendOption() {}

  /**
   * Finds the hardware of this name.
   *
   * @throws ParameterException if there is none of this name, or if it cannot be used on this machine
   */
  public static Backend named(CommandLine line, String name) {
    Optional<Backend> named = Backend.named(name);
    if (named.isEmpty()) {
      List<String> names = Backend.all().stream().map(Backend::name).toList();
      throw new ParameterException(line, "--backend " + name + ": must be one of " + String.join(", ", names));
    }
    named.get().unavailable().ifPresent(reason -> {
      throw new ParameterException(line, "--backend " + name + ": " + reason);
    });
    return named.get();
  }
}
