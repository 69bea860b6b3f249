package io.entrain.job;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.network.InitialActivity;
import io.entrain.training.initialisation.PassHardware;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the initial passes of one network on the hardware of a job. It chooses once, before the first pass. Not thread-safe. */
final class InitialPassHardware implements PassHardware {
  private final JobContext context;
  private @Nullable Backend chosen;

  InitialPassHardware(JobContext context) {
    this.context = context;
  }

  @Override
  public InitialActivity run(ExperimentConfig config, Function<Backend, InitialActivity> pass) {
    Backend first = chosen == null ? HardwareChoice.backend(context, () -> workload(config)) : chosen;
    return HardwareChoice.run(first, backend -> {
      chosen = backend;
      return pass.apply(backend);
    }, context);
  }

  private Workload workload(ExperimentConfig config) {
    return new Workload(new NetworkSize(config, 0, 0, false), context.threadsFor(config), context.jobs(), Runtime.getRuntime().maxMemory());
  }
}
