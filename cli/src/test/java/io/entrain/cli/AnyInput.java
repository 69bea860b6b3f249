package io.entrain.cli;

import io.entrain.cluster.security.AccessToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Generates command lines, environments and parameter files, valid and invalid. Uses all existing commands and options, so new ones are
 * covered automatically. Leaves out commands that take long or listen on ports.
 */
final class AnyInput {
  /** These print help or stack traces, which messages must not contain, or would write to the working directory. */
  private static final Set<String> SKIPPED = Set.of("--help", "--version", "--debug", "--people");

  /** Runs until it is interrupted. */
  private static final String ENDLESS = "page";
  private static final List<String> TEXTS =
      List.of(
          "", " ", "a b", "ü", "x".repeat(300), "..", "/", "-", "--", "*", "%zz", "%s", "a,b", ",", "\t", "'", "\"", "${x}", "a=b", "@x",
          "~",
          "a\nb", "latest", "best", "first", "json", "svg", "float32", "dt", "r1", "20261124-101530-3fa9c2d1");
  private static final List<String> NUMBERS =
      List.of(
          "0", "1", "2", "3", "-1", "1.5", "1e3", "2147483648", "99999999999999999999", "NaN", "0x10", "1,2", "1:3", "3:1", "1:", "5s",
          "1h", "٣");
  private static final String UNREACHABLE = "http://127.0.0.1:1";
  private static final List<String> ADDRESSES =
      List.of(
          "127.0.0.1", "127.0.0.1:1", UNREACHABLE, "http://127.0.0.1:1,http://[::1]:1", "https://127.0.0.1:1", "http://127.0.0.1:99999",
          "http://a b", "http://", "::1", "[::1]:1", "http://127.0.0.1:1/x", "localhost:port", "http://127.0.0.1:1,");
  private static final List<String> VALUES =
      List.of(
          "0", "-1", "1", "1e300", "-1e300", "NaN", "1/0", "0.1 ms", "5 s", "10 kg", "ms", "\"\"", "\"a b\"", "[]", "[1, 2]", "{}",
          "{a = 1}", "null",
          "true", "${K}", "${?x}", "${dt}", "2 * K", "sqrt(-1)", "K +", "(", "\"", "}", "99999999999", "0.5", "\"x.java\"", "1 1");

  private final RandomGenerator random;
  private final Path folder;
  private final List<String> parameters;
  private final List<String> paths;

  /** {@code folder}: as given to {@link #prepare}. */
  AnyInput(RandomGenerator random, Path folder) throws IOException {
    this.random = random;
    this.folder = folder;
    parameters = Files.readAllLines(folder.resolve("parameters"));
    paths =
        Stream.of("data", "data@1", "data@best", "data/utarg.h5", "data/entrain.conf", "empty", "file", "params", "token", "nosuch")
            .map(name -> folder.resolve(name).toString())
            .toList();
  }

  /** Creates the files that inputs can name, and an initialised experiment. */
  static void prepare(Path folder) throws IOException {
    Path data = TinyNetwork.in(folder.resolve("data"), "");
    CommandRun.of("init", data, "--threads", 1);
    Files.createDirectories(folder.resolve("empty"));
    Files.writeString(folder.resolve("file"), "neither HDF5 { nor = parameters");
    Files.write(folder.resolve("parameters"), CommandRun.of("param", data).out().lines().map(line -> line.split(" ", 2)[0]).toList());
    AccessToken.readOrCreate(folder.resolve("token"));
  }

  /** Words of a command line. Writes the parameter file that it may name. */
  List<String> words() throws IOException {
    Path described = TinyNetwork.in(folder.resolve("params"), lines());
    Files.writeString(folder.resolve("node.conf"), "entrain.node {\n" + setting() + "\n" + setting() + "\n}\n");
    if (random.nextBoolean()) {
      return List.of(one(List.of("param", "init")), described.toString());
    }
    CommandLine root = EntrainCommand.line(Map.of());
    CommandSpec command = one(
        root.getSubcommands().values().stream().map(CommandLine::getCommandSpec).filter(each -> !each.name().equals(ENDLESS)).toList());
    List<String> words = new ArrayList<>(List.of(command.name()));
    List<OptionSpec> options = command.options().stream().filter(option -> !SKIPPED.contains(option.longestName())).toList();
    for (int i = random.nextInt(4); i > 0 && !options.isEmpty(); i--) {
      OptionSpec option = one(options);
      words.add(option.longestName());
      if (option.arity().max() > 0) {
        words.add(value(option));
      }
    }
    switch (command.name()) {
      case "node" ->
          words.addAll(List.of("--config", folder.resolve("node.conf").toString(), "--token", folder.resolve("empty").toString()));
      case "access" -> words.addAll(List.of(text(), "--token", folder.resolve("token").toString())); // not the one of the user
      case "init" -> words.add(1, random.nextBoolean() ? described.toString() : folder.resolve("file").toString());
      case "quickstart", "example", "certs" -> words.add(1, one(List.of(described.toString(), folder.resolve("file").toString())));
      default -> {
        for (ArgSpec positional : command.positionalParameters()) {
          words.add(value(positional));
        }
      }
    }
    if (random.nextInt(10) == 0) {
      words.add(text());
    }
    return words;
  }

  /** Always sets an address, because there may be a cluster at the default one. */
  Map<String, String> environment() {
    String address = random.nextBoolean() ? UNREACHABLE : random.nextBoolean() ? one(ADDRESSES) : text();
    return Map.of("ENTRAIN_ADDRESS", address.isBlank() ? UNREACHABLE : address);
  }

  private String lines() {
    StringBuilder lines = new StringBuilder();
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      lines.append(random.nextInt(20) == 0 ? text() : one(parameters)).append(random.nextInt(20) == 0 ? " " : " = ").append(one(VALUES))
          .append('\n');
    }
    return lines.toString();
  }

  private String setting() {
    String key = one(
        List.of("name", "host", "port", "join", "roles", "threads", "grace", "tls", "root", "recovery.factor", "links", "log-file", "x"));
    return key + " = " + (random.nextBoolean() ? one(VALUES) : "\"" + one(ADDRESSES) + "\"");
  }

  private String value(ArgSpec argument) {
    String label = argument.paramLabel();
    if (random.nextInt(4) == 0) {
      return text();
    }
    if (label.contains("URL") || label.contains("HOST")) {
      return one(ADDRESSES);
    }
    return argument.type().equals(Path.class) || label.contains("DIR") || label.contains("FILE") || label.contains("CHECKPOINT")
        ? one(paths)
        : random.nextInt(4) == 0 ? text() : one(NUMBERS);
  }

  private String text() {
    return switch (random.nextInt(3)) {
      case 0 -> one(NUMBERS);
      case 1 -> one(paths);
      default -> one(TEXTS);
    };
  }

  private <T> T one(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
