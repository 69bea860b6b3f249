package io.entrain.job.sweep;

import io.entrain.job.Warning;
import io.entrain.job.variant.KindSummary;
import io.entrain.job.variant.NetworkResult;
import io.entrain.job.variant.SweepFigure;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Words;
import java.util.List;
import java.util.Locale;

/** The result of {@code sweep}. */
final class SweepDocument {

  private SweepDocument() {}

  static Document of(SweepJob.Result sweep) {
    List<NetworkResult> networks = sweep.networks();
    List<KindSummary> kinds = KindSummary.of(networks);
    int complete = kinds.stream().mapToInt(KindSummary::complete).sum();
    Document document = Document.of(
        "Of %s, %d %s complete.".formatted(Words.counted(networks.size(), "network"), complete, complete == 1 ? "is" : "are"), "",
        "settings", "complete", "mean explained variance", "deviation over seeds", "best");
    for (KindSummary kind : kinds) {
      document.findings().add(
          kind.settings().isEmpty() ? "those of the directory" : kind.settings(), kind.complete() + " of " + kind.networks(),
          Words.number("%.3f", kind.mean()), Words.number("%.3f", kind.deviation()),
          kind.best().map(best -> Words.number("%.3f", best.explained()) + " with seed " + best.combination().seed()).orElse("-"));
    }
    Warning.notes(sweep.warnings()).forEach(document::note);
    Table table = document.detail("", "network", "state", "rate (Hz)", "correlation", "explained variance");
    for (NetworkResult each : networks) {
      table.add(
          each.name(), each.state().name().toLowerCase(Locale.ROOT), Words.number("%.2f", each.rateHz()),
          Words.number("%.3f", each.correlation()), each.reason().isEmpty() ? Words.number("%.3f", each.explained()) : each.reason());
    }
    document.figures().addAll(SweepFigure.of(kinds));
    return document;
  }
}
