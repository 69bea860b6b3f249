package io.entrain.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.entrain.cluster.security.AccessToken;
import io.entrain.config.ConfigException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSettingsTest {
  private static final AccessToken TOKEN = AccessToken.random();

  private static NodeSettings read(String text) {
    return NodeSettings.of(NodeConfig.complete(ConfigFactory.parseString(text)));
  }

  private static Config actors(String text) {
    Config complete = NodeConfig.complete(ConfigFactory.parseString(text));
    return NodeConfig.of(complete, NodeSettings.of(complete), Optional.empty(), TOKEN);
  }

  @Test
  void shouldListenOnLoopbackByDefault() {
    NodeSettings settings = read("");
    assertThat(settings.address().host()).isEqualTo("127.0.0.1");
    assertThat(settings.address().bindHost()).isEqualTo("127.0.0.1");
    assertThat(settings.access().insecure()).isFalse();
    assertThat(settings.membership().join()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|', value = {
        "entrain.node.port = 70000 | entrain.node.port = 70000: must be 0 to 65535",
        "entrain.node.shards = 0 | entrain.node.shards = 0: must be at least 1",
        "entrain.node.gpus = -1 | entrain.node.gpus = -1: must be at least 0",
        "entrain.node.gpu-ids = [1, 1] | entrain.node.gpu-ids = [1, 1]: must be different numbers of at least 0",
        "entrain.node.gpu-ids = [-1] | entrain.node.gpu-ids = [-1]: must be different numbers of at least 0",
        "entrain.node { gpus = 2, gpu-ids = [1] } | entrain.node.gpus = 2: must be at most the number of gpu-ids, 1",
        "entrain.node.threads-per-gpu = 0 | entrain.node.threads-per-gpu = 0: must be at least 1",
        "entrain.node.roles = [cook] | entrain.node.roles = [cook]: must be controller, worker, or both",
        "entrain.node.people = . | entrain.node.people = .: must name a file in an existing directory",
        "entrain.node.people = missing/people | people: must name a file in an existing directory",
        "entrain.node.grace = soon | grace",
        "entrain.node.grace = -5s | entrain.node.grace = -5s: must be 0 to 100 days",
        "entrain.node.recovery.longest-wait = 999 days | entrain.node.recovery.longest-wait = 999 days: must be 0 to 100 days",
        "entrain.node.links.silence = 0s | entrain.node.links.silence = 0s: must be above 0",
        "entrain.node.links.opening = 0s | entrain.node.links.opening = 0s: must be above 0",
        "entrain.node.name = a b | entrain.node.name = a b: must be 1 to 64 letters",
        "entrain.node.host = \"\" | entrain.node.host = \"\": must be the name or address of a host",
        "entrain.node.bind-host = a b | entrain.node.bind-host = a b: must be",
        "entrain.node.join = [\"127.0.0.1\"] | entrain.node.join = 127.0.0.1: must be HOST:PORT"
      })
  void shouldNameAnInvalidSetting(String text, String message) {
    assertThatThrownBy(() -> read(text)).isInstanceOf(ConfigException.class).hasMessageContaining(message);
  }

  @Test
  void shouldRefuseNodesWithAnotherSplitBrainStrategyOrProtocol() {
    Config three = actors("entrain.node.quorum = 2");
    Config majority = actors("");
    assertThat(new JoinCheck().check(three, three)).hasToString("Valid");
    assertThat(new JoinCheck().check(three, majority).toString()).contains("split-brain-resolver");
    assertThat(new JoinCheck().check(actors("entrain.cluster.protocol = 1"), majority).toString()).contains("entrain.cluster.protocol");
  }

  @Test
  void shouldJoinTheConfiguredNodes() {
    Config config = actors("entrain.node { host = n1, port = 7, join = [\"n1:7\", \"n2:7\"] }");
    assertThat(config.getStringList("akka.cluster.seed-nodes")).containsExactly("akka://entrain@n1:7", "akka://entrain@n2:7");
    Config six = actors("entrain.node { host = \"::1\", join = [\"[0::1]:25520\"] }");
    assertThat("akka://entrain@" + six.getString("akka.remote.artery.canonical.hostname") + ":25520")
        .isEqualTo(six.getStringList("akka.cluster.seed-nodes").getFirst());
    assertThat(config.getString("akka.actor.provider")).isEqualTo("cluster");
    assertThat(config.getBoolean("akka.actor.allow-java-serialization")).isFalse();
  }

  /** Slow networks may need other settings of Akka. */
  @Test
  void shouldAcceptSettingsOfAkka() {
    String key = "akka.cluster.split-brain-resolver.stable-after";
    assertThat(actors("").getString(key)).isEqualTo("7s");
    assertThat(actors(key + " = 30s").getString(key)).isEqualTo("30s");
  }
}
