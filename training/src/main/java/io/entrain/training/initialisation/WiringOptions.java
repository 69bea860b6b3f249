package io.entrain.training.initialisation;

import io.entrain.recordings.synapse.SynapseList;
import java.util.Optional;

/**
 * What a user says of the wiring besides the parameters. Conditions refer to the columns of {@code neurons.csv}.
 *
 * @param plastic the plastic synapses; empty: the plugin {@code plastic_wiring} draws them
 * @param fixed the static synapses; empty: the plugin {@code static_wiring} draws them
 * @param excitatory condition on the excitatory neurons; empty: they are the first ones
 * @param connect condition on the two neurons of a plastic synapse that is drawn; empty: all are permitted
 * @param couplings plastic synapses between all neurons with known weights, in place of {@code plastic} and {@code excitatory}
 */
public record WiringOptions(
    Optional<SynapseList> plastic,
    Optional<SynapseList> fixed,
    Optional<String> excitatory,
    Optional<String> connect,
    Optional<InitialCouplings> couplings) {
  /** Wiring from the parameters alone. */
  public static final WiringOptions NONE = new WiringOptions(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /** Wiring without known couplings. */
  public WiringOptions(Optional<SynapseList> plastic, Optional<SynapseList> fixed, Optional<String> excitatory, Optional<String> connect) {
    this(plastic, fixed, excitatory, connect, Optional.empty());
  }

  /** Wiring from the parameters, with this condition on the excitatory neurons. */
  public static WiringOptions excitatory(String condition) {
    return new WiringOptions(Optional.empty(), Optional.empty(), Optional.of(condition), Optional.empty());
  }

  public static WiringOptions of(InitialCouplings couplings) {
    return new WiringOptions(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(couplings));
  }
}
