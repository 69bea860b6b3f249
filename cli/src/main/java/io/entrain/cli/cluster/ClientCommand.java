package io.entrain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cli.option.BaseCommand;
import io.entrain.client.ControlClient;
import io.entrain.client.RunChoice;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that sends requests to a cluster. */
public abstract class ClientCommand extends BaseCommand {
  @Mixin
  private ClusterConnection connection;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "Output format: text or json (default: ${DEFAULT-VALUE}). JSON events are printed one per line.")
  private OutputFormat format;

  enum OutputFormat {
    TEXT, JSON
  }

  static final class RunArgument {
    @Parameters(
        arity = "0..1",
        paramLabel = "RUN",
        description = "Name of the run, or its data directory as given to 'submit' (default: the only run, or the only one that has not "
            + "ended).")
    private @Nullable String name;

    /** Name of the selected run. Asks the cluster if the user has not given it. */
    String id(ControlClient client) {
      return RunChoice.of(client, name);
    }

    /** The same, if any run of the selected data directory will do. */
    String idOfDirectory(ControlClient client) {
      return RunChoice.ofDirectory(client, name);
    }
  }

  /** Creates the client that the options describe. It keeps track of which node answers, so a command needs only one. */
  final ControlClient connect() {
    return connection.connect(spec());
  }

  final boolean json() {
    return format == OutputFormat.JSON;
  }

  /** Prints an answer of the cluster: unchanged if the output is JSON, otherwise by {@code text}. */
  final void print(JsonNode answer, Consumer<JsonNode> text) {
    if (json()) {
      out().println(answer);
    } else {
      text.accept(answer);
    }
  }

  final RunOutput runOutput() {
    return new RunOutput(out(), err(), json());
  }
}
