package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.entrain.training.metrics.IntracellularRecorder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The neurons whose membrane potentials and currents a test or a perturbation records. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class IntracellularOptions extends OptionGroup {
  @Section("Files")
  @Option(
      names = "--record",
      paramLabel = "I",
      converter = OptionConverters.Neurons.class,
      description = "Write the membrane potentials and synaptic currents of these neurons, counted from 1, such as 1:16 or 1,5,9, to "
          + IntracellularRecorder.NAME + ".")
  public @Nullable String record;

  @Option(names = "--record-every", paramLabel = "T", description = "Time between two of these samples, such as 1ms (default: dt).")
  public @Nullable String recordEvery;
}
