package io.entrain.cluster.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.entrain.cluster.protocol.ShardProtocol.LoopDone;
import io.entrain.engine.simulation.TrialTime;
import io.entrain.network.NeuronRange;
import io.entrain.training.metrics.CorrelationDistribution;
import io.entrain.training.metrics.CorrelationSum;
import io.entrain.training.metrics.ExplainedSum;
import io.entrain.training.metrics.PartSummary;
import io.entrain.training.metrics.Validation;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShardProtocolTest {
  @Test
  void shouldCarryTheSumsOfAValidationExactly() {
    CorrelationDistribution some = new CorrelationDistribution(new CorrelationSum(3, 2, 1), new int[] {0, 1, 1});
    ExplainedSum explained =
        new ExplainedSum(new BigDecimal("12345678901234567890.00000000000000000000123"), new BigDecimal("-1e-300"), BigDecimal.ONE, some);
    LoopDone sent =
        new LoopDone(
            1, 20,
            List.of(
                new PartSummary(
                    new NeuronRange(0, 16), 3, null, 5, 0, new Validation.Sums(some, some, explained), new TrialTime(9, 4, 2, 1))),
            Map.of(0, 0.25));
    assertThat(received(sent)).usingRecursiveComparison().isEqualTo(sent);
  }

  /** A message after it was serialised and deserialised with the settings of a node. */
  static <T> T received(T sent) {
    Config node = ConfigFactory.parseResources("entrain-node.conf");
    ActorTestKit kit =
        ActorTestKit.create(
            node.withOnlyPath("akka.actor.serialization-bindings").withFallback(node.withOnlyPath("akka.serialization"))
                .withFallback(node.withOnlyPath("akka.actor.serializers")).withFallback(ConfigFactory.load()));
    try {
      return kit.serializationTestKit().verifySerialization(sent, false);
    } finally {
      kit.shutdownTestKit();
    }
  }
}
