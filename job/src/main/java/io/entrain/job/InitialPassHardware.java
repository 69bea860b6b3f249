package io.entrain.job;

import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.training.initialisation.PassHardware;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Runs the initial passes and the pilot trainings of one network on the hardware of a job. It chooses once for each of the two. Not
 * thread-safe.
 */
final class InitialPassHardware implements PassHardware {
  private final JobContext context;

  /** The hardware of the passes that learn, and of those that do not. */
  private final Map<Boolean, Backend> chosen = new HashMap<>();

  InitialPassHardware(JobContext context) {
    this.context = context;
  }

  @Override
  public <T> T run(NetworkSize network, Function<Backend, T> pass) {
    Backend first = chosen.computeIfAbsent(network.learns(), _ -> HardwareChoice.backend(context, () -> workload(network)));
    return HardwareChoice.run(first, backend -> {
      chosen.put(network.learns(), backend);
      return pass.apply(backend);
    }, context);
  }

  private Workload workload(NetworkSize network) {
    return new Workload(network, context.threadsFor(network.config()), context.jobs(), Runtime.getRuntime().maxMemory());
  }
}
