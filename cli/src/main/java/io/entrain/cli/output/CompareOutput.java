package io.entrain.cli.output;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cli.plot.Format;
import io.entrain.comparison.StimulationEffect;
import io.entrain.files.Json;
import io.entrain.job.CompareJob;
import io.entrain.job.CompareRatesJob;
import io.entrain.result.Document;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows the result of {@code compare}. */
public final class CompareOutput extends JobConsole {

  /** The fields of a stimulation that its score lacks, as JSON. */
  private record StimulationFields(int trials, double correlation, double ceiling, double chance) {}

  /** {@code figures}: their format; null: none are drawn. */
  public CompareOutput(Screen screen, @Nullable Format figures) {
    super(screen, figures);
    holdWarnings();
  }

  /** JSON has an object for each group of trials and neurons, and one for each stimulation. */
  public void print(CompareJob.Result result) {
    Document document = result.document();
    show(document, result.folder(), Map.of());
    List<ObjectNode> shares = result.results().shares().stream().map(
        share -> Json.of(share).put("checkpoint_loop", result.loop()).put("folder", result.folder().toString())
            .<ObjectNode>set("variability", result.results().variability().map(Json::of).orElse(null)))
        .toList();
    printJson(shares, result.warnings(), document);
    for (StimulationEffect effect : result.results().stimulations()) {
      StimulationFields fields = new StimulationFields(effect.trials(), effect.correlation(), effect.ceiling(), effect.chance());
      screen.result(Json.of(effect.score()).<ObjectNode>setAll(Json.of(fields)));
    }
    printFiles(draw(document.files(), result.folder()));
    printFiles(result.files());
  }

  public void print(CompareRatesJob.Result result) {
    show(result.document(), result.file(), Map.of());
    List<ObjectNode> scores =
        result.scores().stream().map(score -> Json.of(score).put("task", score.task() + 1).put("checkpoint_loop", result.loop())).toList();
    printJson(scores, result.warnings(), result.document());
    printFiles(List.of(result.file()));
  }
}
