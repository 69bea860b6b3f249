package io.entrain.config.loading;

import io.entrain.config.Parameter;
import io.entrain.config.upgrade.EarlierParameters;
import java.util.Map;

/**
 * Parameters that stored directories may lack. Directories that were initialised without such a parameter keep the value that gives the
 * same results as before, even if its default is another one. The digest of the parameters leaves out a parameter with this value, so that
 * it equals that of the files in these directories.
 *
 * @param earlierValues that value for each parameter, as {@code param.json} would record it: with its unit, and evaluated
 */
record AddedParameters(Map<String, String> earlierValues) {
  static final AddedParameters ALL = new AddedParameters(EarlierParameters.BEFORE_THEY_WERE_ADDED);

  AddedParameters {
    earlierValues = Map.copyOf(earlierValues);
  }

  /** Whether a parameter has the value that gives the same results as before it was added. */
  boolean isAsBefore(Parameter parameter) {
    return parameter.text().equals(earlierValues.get(parameter.key()));
  }
}
