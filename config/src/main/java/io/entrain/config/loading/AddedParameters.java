package io.entrain.config.loading;

import io.entrain.config.Parameter;
import io.entrain.config.catalog.ParameterCatalog;
import java.util.Map;

/**
 * Parameters that the first release did not have. Directories that were initialised without such a parameter keep the value that gives the
 * same results as before, even if its default is another one. The digest of the parameters leaves out a parameter with this value, so that
 * it equals that of the files in these directories.
 *
 * @param earlierValues that value for each parameter, as {@code param.json} would record it: with its unit, and evaluated
 */
record AddedParameters(Map<String, String> earlierValues) {
  /** Each new parameter that can change results needs an entry here. */
  static final AddedParameters ALL =
      new AddedParameters(
          Map.ofEntries(
              Map.entry("learning", "original"),
              Map.entry("guided_loops", "0"),
              Map.entry("guidance", "0.5"),
              Map.entry(ParameterCatalog.SIGN, "free"),
              Map.entry("weight_bound", "0 ms"),
              Map.entry("sweep_parts", "0"),
              Map.entry("feedforward_traces", "spikes"),
              Map.entry("lead_in", "0 ms"),
              Map.entry("feedforward_every", "0 ms"),
              Map.entry("noise_in_error", "true"),
              Map.entry("feedforward_firing", "poisson"),
              Map.entry("noise_generator", "computed")));

  AddedParameters {
    earlierValues = Map.copyOf(earlierValues);
  }

  /** Whether a parameter has the value that gives the same results as before it was added. */
  boolean isAsBefore(Parameter parameter) {
    return parameter.text().equals(earlierValues.get(parameter.key()));
  }
}
