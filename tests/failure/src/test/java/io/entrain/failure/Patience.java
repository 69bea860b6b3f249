package io.entrain.failure;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * The time that tests allow for anything to happen. It is many times longer than everything takes on an idle machine, because nodes, tests
 * and other programs may share few processors.
 */
final class Patience {
  static final Duration LIMIT = Duration.ofMinutes(5);

  private Patience() {}

  /** Waits for an event. {@code what}: its name in the message if it does not happen. */
  static ConditionFactory await(String what) {
    return Awaitility.await(what).atMost(LIMIT);
  }
}
