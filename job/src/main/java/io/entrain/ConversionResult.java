package io.entrain;

import io.entrain.attributes.AttributeTable;
import io.entrain.job.Warning;
import io.entrain.job.convert.ConvertJob;
import io.entrain.recordings.conversion.Conversion;
import java.nio.file.Path;
import java.util.List;

/**
 * A converted recording.
 *
 * @param file the file that {@link Entrain#fit} takes
 * @param neurons a row for each unit that is used
 * @param tasks what the trials of each task have in common
 * @param trials number of trials that are used
 * @param warnings they include the units and trials that were dropped although no filter expression excludes them
 */
public record ConversionResult(Path file, AttributeTable neurons, List<String> tasks, int trials, List<Warning> warnings) {
  static ConversionResult of(ConvertJob.Result result) {
    Conversion conversion = result.conversion();
    return new ConversionResult(
        result.file().orElseThrow(), conversion.result().neurons(), conversion.result().tasks(), conversion.trialChoice().kept().length,
        result.warnings());
  }
}
