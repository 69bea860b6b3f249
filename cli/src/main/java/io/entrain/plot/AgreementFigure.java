package io.entrain.plot;

import io.entrain.analysis.Agreement;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.analysis.WeightSimilarity;
import io.entrain.table.AnalysisTables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** How far several networks agree: weights between groups of like tuning, and weights against the similarity of targets. */
public final class AgreementFigure {
  private static final double HEIGHT = 175;
  private static final int COLUMNS = 3;
  private static final int MAX_TICKS = 5;

  private AgreementFigure() {}

  /**
   * Draws {@code agreement} and writes {@code agreement.csv}.
   *
   * @return the files written
   * @throws FigureException if this machine cannot draw
   */
  public static List<Path> write(
      List<NetworkAnalysis> networks, List<String> names, List<Agreement> agreement, Path directory, Format format) {
    List<Path> files = new ArrayList<>(of(networks, names).write(directory.resolve("agreement"), format));
    files.add(AnalysisTables.write(agreement, names, directory));
    return files;
  }

  static Figure of(List<NetworkAnalysis> networks, List<String> names) {
    List<PanelSheet.Panel> panels =
        List.of(
            groups(networks, names),
            curves("from excitatory neurons", networks, names, NetworkAnalysis::fromExcitatory),
            curves("from inhibitory neurons", networks, names, NetworkAnalysis::fromInhibitory));
    return new Figure("Agreement", String.join(", ", names), AnalysisFigure.WIDTH, HEIGHT, List.of(new PanelSheet(panels, COLUMNS)));
  }

  private static PanelSheet.Panel groups(List<NetworkAnalysis> networks, List<String> names) {
    double[] first = networks.getFirst().tuning().weights();
    CurvePlot plot = new CurvePlot();
    for (int network = 1; network < networks.size(); network++) {
      plot.dots(names.get(network), first, networks.get(network).tuning().weights(), Theme.colour(network - 1));
    }
    Legend legend =
        new Legend(
            IntStream.range(1, networks.size())
                .mapToObj(network -> Legend.Entry.dots(names.get(network), Theme.colour(network - 1))).toList());
    return new PanelSheet.Panel(
        "weights between groups", "weight (ms), " + names.getFirst(), "weight (ms), other networks",
        plot.finish(AnalysisFigure.around(MAX_TICKS, first), MAX_TICKS),
        legend);
  }

  private static PanelSheet.Panel curves(
      String title, List<NetworkAnalysis> networks, List<String> names, Function<NetworkAnalysis, WeightSimilarity> measure) {
    CurvePlot plot = new CurvePlot();
    double[][] similarities = networks.stream().map(measure).map(WeightSimilarity::similarity).toArray(double[][]::new);
    for (int network = 0; network < networks.size(); network++) {
      double[] weights = measure.apply(networks.get(network)).weight();
      plot.dottedLine(title, similarities[network], weights, Theme.LINE, network == 0 ? Theme.DARK_GREY : Theme.colour(network - 1));
    }
    return new PanelSheet.Panel(
        title, "similarity of targets", "mean weight (ms)", plot.finish(AnalysisFigure.around(MAX_TICKS, similarities), MAX_TICKS),
        AnalysisFigure.legend(Legend.Entry.line(names.getFirst(), Theme.LINE, Theme.DARK_GREY)));
  }
}
