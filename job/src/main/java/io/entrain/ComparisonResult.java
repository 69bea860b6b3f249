package io.entrain;

import io.entrain.comparison.ComparisonResults;
import io.entrain.job.CompareJob;
import io.entrain.job.Warning;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * A network compared with a recording.
 *
 * @param loop the checkpoint that was tested; 0: the untrained network
 * @param heldOutFold the fold in which {@code score} was measured, from 1; empty if its trials are not known to be held out
 * @param score the main result: that of the trained neurons, in the held-out trials if there are any
 * @param scores the results of all groups of trials and neurons, and then those of the areas and of pooled sessions
 * @param files the tables that were written
 */
public record ComparisonResult(
    int loop, OptionalInt heldOutFold, Score score, List<Score> scores, List<Path> files, List<Warning> warnings) {
  static ComparisonResult of(CompareJob.Result result) {
    ComparisonResults results = result.results();
    return new ComparisonResult(
        result.loop(), result.heldOutFold() == 0 ? OptionalInt.empty() : OptionalInt.of(result.heldOutFold()), Score.of(results.score()),

        Stream.of(results.shares(), results.areas(), results.sessions()).flatMap(List::stream).map(Score::of).toList(), result.files(),
        result.warnings());
  }
}
