package io.entrain.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.client.ControlClient;
import io.entrain.client.EventFollower;
import io.entrain.client.RunChoice;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.Addresses;
import io.entrain.config.ConfigException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that sends requests to a cluster. */
abstract class ClientCommand extends BaseCommand {
  private static final String ADDRESS_VARIABLE = "ENTRAIN_ADDRESS";
  private static final String TOKEN_VARIABLE = "ENTRAIN_TOKEN";
  private static final String AUTHORITY_VARIABLE = "ENTRAIN_CA";
  private static final String DEFAULT_ADDRESS = "http://127.0.0.1:25580";

  @Option(
      names = "--address",
      paramLabel = "URL",
      split = ",",
      description = "API address of a node, http://HOST:PORT. Several, separated by commas, are tried in order (default: "
          + "$ENTRAIN_ADDRESS, or port 25580 of this machine).")
  private @Nullable List<String> addresses;

  @Option(
      names = "--token",
      paramLabel = "FILE",
      description = "File with the access token of the cluster (default: $ENTRAIN_TOKEN, or ~/.entrain/token).")
  private @Nullable Path token;

  @Option(names = "--ca", paramLabel = "FILE", description = "File ca.pem of the cluster, for https addresses (default: $ENTRAIN_CA).")
  private @Nullable Path authority;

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
    return ControlClient.of(addresses(), token(spec(), token), given(spec(), authority, AUTHORITY_VARIABLE).orElse(null));
  }

  /** File with the token of the cluster. {@code option}: the file that the user has named. */
  static Path token(CommandSpec spec, @Nullable Path option) {
    Path file = given(spec, option, TOKEN_VARIABLE).orElseGet(AccessToken::defaultLocation);
    if (AccessToken.hasTheFormOfAToken(file.toString()) && !Files.exists(file)) {
      throw new ConfigException((option == null ? TOKEN_VARIABLE : "--token") + ": is a token, but must name the file that has it");
    }
    return file;
  }

  private static Optional<Path> given(CommandSpec spec, @Nullable Path option, String variable) {
    return Optional.ofNullable(option).or(() -> Optional.of(value(spec, variable)).filter(file -> !file.isBlank()).map(Path::of));
  }

  /** Value of an environment variable. An empty one counts as not set. */
  private static String value(CommandSpec spec, String variable) {
    return ((EntrainCommand) spec.root().userObject()).environment().getOrDefault(variable, "");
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

  /** Prints the events of a run after the one with the number {@code after} until the run ends. Returns the exit code. */
  final int follow(ControlClient client, String run, long after) {
    EventPrinter printer =
        new EventPrinter(out(), json(), () -> client.get(ControlClient.runPath(run)).path("settings").path("validate_every").asInt() > 0);
    String state = new EventFollower(client, err()).follow(run, after, printer);
    printer.summary();
    return state.equals("completed") ? ExitCode.OK : ExitCode.FAILED;
  }

  /** API addresses of nodes, in the order in which they are tried. */
  private List<URI> addresses() {
    if (addresses != null) {
      return read("--address", addresses.isEmpty() ? List.of("") : addresses);
    }
    String given = value(spec(), ADDRESS_VARIABLE);
    return read(ADDRESS_VARIABLE, List.of((given.isBlank() ? DEFAULT_ADDRESS : given).split(",", -1)));
  }

  private static List<URI> read(String source, List<String> texts) {
    return texts.stream().map(text -> Addresses.url(source, text)).toList();
  }

  /** Prints the events of a run: loops as a table like that of {@code train}, other events as single lines. */
  private static final class EventPrinter implements Consumer<JsonNode> {
    private final PrintWriter out;
    private final boolean json;
    /** Whether the run is validated. Asked when the first loop is printed. */
    private final BooleanSupplier isValidated;
    private boolean headerPrinted;
    private boolean validated;
    private String correlations = "";

    EventPrinter(PrintWriter out, boolean json, BooleanSupplier isValidated) {
      this.out = out;
      this.json = json;
      this.isValidated = isValidated;
    }

    @Override
    public void accept(JsonNode event) {
      JsonNode loop = event.path("loop");
      if (json) {
        out.println(event);
      } else if (loop.isObject()) {
        if (!headerPrinted) {
          validated = isValidated.getAsBoolean();
          out.println(RunText.loopHeader(validated));
          headerPrinted = true;
        }
        out.println(RunText.loop(loop, validated));
        correlations = RunText.correlations(loop);
      } else {
        out.println("-- " + event.path("text").asText());
      }
      out.flush();
    }

    /** Prints the last correlation of each task, if there are several. */
    void summary() {
      if (!correlations.isEmpty()) {
        out.println("correlation with the targets: " + correlations);
        out.flush();
      }
    }
  }
}
