package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.entrain.cluster.node.ApiServerFactory;
import io.entrain.cluster.node.EntrainNode;
import io.entrain.result.provenance.Release;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A node in this JVM, with personal tokens for anna and ben, one for chief that may change everything, and one for a reader. */
final class LabNode implements AutoCloseable {
  private final Path host;
  private final EntrainNode node;
  private final String address;

  /** {@code host}: gets the root and the tokens. */
  LabNode(Path host) throws IOException {
    this.host = host;
    for (List<String> person : List.of(List.of("anna"), List.of("ben"), List.of("chief", "--all"), List.of("reader", "--read"))) {
      Stream<Object> options = Stream.of("--token", token("token"), "--save", token(person.getFirst()));
      CommandRun.succeed(Stream.of(Stream.of("access"), person.stream(), options).flatMap(words -> words).toArray());
    }
    Map<String, Object> settings = Map.of(
        "root", Files.createDirectory(root()).toString(), "token", token("token").toString(), "port", 0, "api-port", 0, "data-port", 0,
        "threads", 1, "name", "n1");
    node = EntrainNode.start(ConfigFactory.parseMap(settings).atPath("entrain.node"), Release.version(), ApiServerFactory::open, _ -> {});
    address = node.started().orTimeout(5, TimeUnit.MINUTES).join().membership().api();
  }

  Path root() {
    return host.resolve("root");
  }

  /** The file with the token of a person; that of {@code token} is the cluster's. */
  Path token(String person) {
    return host.resolve(person);
  }

  URI address() {
    return URI.create(address);
  }

  Map<String, String> environment(String person) {
    return Map.of("ENTRAIN_ADDRESS", address, "ENTRAIN_TOKEN", token(person).toString());
  }

  /** Runs a command with the token of a person, and checks its exit code. */
  CommandRun as(String person, int code, Object... words) {
    CommandRun run = CommandRun.in(environment(person), words);
    assertThat(run.code()).as(run.out() + run.err()).isEqualTo(code);
    return run;
  }

  @Override
  public void close() {
    node.leave();
    node.awaitEnd();
  }
}
