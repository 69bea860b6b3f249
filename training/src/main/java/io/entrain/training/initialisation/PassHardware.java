package io.entrain.training.initialisation;

import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkSize;
import java.util.function.Function;

/** Chooses the hardware of an {@link InitialPass} and of a {@link PilotTraining}. The choice does not change the result. */
public interface PassHardware {
  PassHardware PROCESSORS = new PassHardware() {
    @Override
    public <T> T run(NetworkSize network, Function<Backend, T> pass) {
      return pass.apply(Backend.processors());
    }
  };

  /** Runs a pass of a network. If a device fails, the pass may be repeated on other hardware. */
  <T> T run(NetworkSize network, Function<Backend, T> pass);
}
