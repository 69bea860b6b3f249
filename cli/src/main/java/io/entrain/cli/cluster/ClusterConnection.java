package io.entrain.cli.cluster;

import io.entrain.cli.option.BaseCommand;
import io.entrain.client.ControlClient;
import io.entrain.client.TokenTransport;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.Addresses;
import io.entrain.config.ConfigException;
import io.entrain.request.Section;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options with which a command reaches a cluster. */
class ClusterConnection {
  private static final String ADDRESS_VARIABLE = "ENTRAIN_ADDRESS";
  private static final String TOKEN_VARIABLE = "ENTRAIN_TOKEN";
  private static final String AUTHORITY_VARIABLE = "ENTRAIN_CA";
  private static final String INSECURE_VARIABLE = "ENTRAIN_INSECURE";
  private static final String DEFAULT_ADDRESS = "http://127.0.0.1:25580";
  private static final String HOW_TO_START =
      "\nno cluster was found on this machine; to use another one, give its --address and --token"
          + "\nto start a cluster on this machine, run 'mkdir -p runs && entrain node --root runs' in another terminal";

  @Section("Connection to the cluster")
  @Option(
      names = "--address",
      paramLabel = "URL",
      split = ",",
      description = "API address of a node, https://HOST:PORT. Several, separated by commas, are tried in order (default: "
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
      names = "--insecure",
      description = "Allow http:// for other machines. Only for networks in which you trust everyone (default: if $ENTRAIN_INSECURE is 1).")
  private boolean insecure;

  /** Creates the client that the options describe. */
  public final ControlClient connect(CommandSpec spec) {
    String advice = addresses == null && value(spec, ADDRESS_VARIABLE).isBlank() ? HOW_TO_START : "";
    List<URI> nodes = addresses(spec);
    if (!insecure && !value(spec, INSECURE_VARIABLE).equals("1")) {
      TokenTransport.requireConfidential(nodes, "add --insecure, or set " + INSECURE_VARIABLE + "=1");
    }
    return ControlClient.of(nodes, token(spec, token), given(spec, authority, AUTHORITY_VARIABLE).orElse(null), advice);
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
    return BaseCommand.Root.of(spec).environment().getOrDefault(variable, "");
  }

  /** API addresses of nodes, in the order in which they are tried. */
  private List<URI> addresses(CommandSpec spec) {
    if (addresses != null) {
      return read("--address", addresses.isEmpty() ? List.of("") : addresses);
    }
    String given = value(spec, ADDRESS_VARIABLE);
    return read(ADDRESS_VARIABLE, List.of((given.isBlank() ? DEFAULT_ADDRESS : given).split(",", -1)));
  }

  private static List<URI> read(String source, List<String> texts) {
    return texts.stream().map(text -> Addresses.url(source, text)).toList();
  }
}
