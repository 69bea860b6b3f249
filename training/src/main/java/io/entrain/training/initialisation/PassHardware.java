package io.entrain.training.initialisation;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.network.InitialActivity;
import java.util.function.Function;

/** Chooses the hardware of an {@link InitialPass}. The choice does not change the result. */
@FunctionalInterface
public interface PassHardware {
  PassHardware PROCESSORS = (_, pass) -> pass.apply(Backend.processors());

  /** Runs a pass of the network with these parameters. If a device fails, the pass may be repeated on other hardware. */
  InitialActivity run(ExperimentConfig config, Function<Backend, InitialActivity> pass);
}
