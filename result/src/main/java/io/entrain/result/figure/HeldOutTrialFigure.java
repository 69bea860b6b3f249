package io.entrain.result.figure;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.SignalLayout;
import io.entrain.result.Attachment;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.table.PredictedTrials;
import io.entrain.result.table.PredictedTrialsFile;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.UnitNames;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The first held-out trial of a fit with signals: its signals, and the spikes and the predicted rates of some typical units. */
public final class HeldOutTrialFigure {
  private static final int MAX_SIGNALS = 3;
  private static final int MAX_CHANNELS = 4;
  /** The ranks of the units by the score of the network. The best and the worst ones would not be typical. */
  private static final double[] QUANTILES = {0.75, 0.5, 0.25};
  private static final double ROW_PT = 70;
  /** Spikes are marked at this multiple of the highest rate. */
  private static final double SPIKE_HEIGHT = 1.1;

  private final PredictedTrials all;
  private final PredictedTrials.Trial trial;
  private final TrialClock clock;
  private final UnitNames names;

  private HeldOutTrialFigure(PredictedTrials all, Path directory) {
    this.all = all;
    trial = all.trials().getFirst();
    clock = new TrialClock(RecordedTrials.in(directory.resolve(ExperimentFiles.RATES)), 0, 1000 * all.timing().lengthS());
    names = UnitNames.in(directory);
  }

  /** The figure of a data directory that has stored held-out trials. */
  public static Attachment of(Path directory) {
    return Attachment.figure(() -> new HeldOutTrialFigure(PredictedTrialsFile.read(directory, 1), directory).figure());
  }

  private Figure figure() {
    List<Panel> panels = new ArrayList<>();
    IntStream.range(0, Math.min(MAX_SIGNALS, all.signals().layout().signals().size())).mapToObj(this::signal).forEach(panels::add);
    int[] ranked = all.units().ranked(trial.units());
    Arrays.stream(QUANTILES).filter(_ -> ranked.length > 0).mapToInt(quantile -> ranked[(int) (quantile * ranked.length)]).distinct()
        .mapToObj(this::unit).forEach(panels::add);
    String title = clock.withCondition("Held-out trial " + (trial.row() + 1), trial.condition(), all.psthHz().length);
    return Figure.of(ResultFiles.HELD_OUT_FIGURE, title, "Signals, spikes and predicted rates", Grid.of(1, ROW_PT, List.of(), panels))
        .withWidth(Figure.PAGE_PT).withCaptions(List.of(title + "; 'entrain report' shows others"));
  }

  private Panel signal(int index) {
    SignalLayout.Signal signal = all.signals().layout().signals().get(index);
    List<String> channels = signal.channels().stream().limit(MAX_CHANNELS).toList();
    List<Series> series = new ArrayList<>();
    for (int channel = 0; channel < channels.size(); channel++) {
      int row = channel;
      double[] values = all.signal(trial, index, channel);
      double[] times = centres(values.length, SignalLayout.STEP_S);
      if (signal.events()) {
        double[] events = Vectors.select(times, Indices.where(values.length, step -> values[step] != 0));
        series.add(Series.points("", Colours.BLACK, events, Vectors.of(events.length, _ -> row)));
      } else {
        // The first two colours are those of the network and the GLM.
        String label = signal.channels().size() > 1 ? signal.name() + " " + channels.get(channel) : "";
        series.add(Series.line(label, Colours.group(2 + index * MAX_CHANNELS + channel), times, values));
      }
    }
    return signal.events()
        ? new Panel(signal.name(), clock.axis(), Axis.named("", Axis.shortened(channels)), series)
        : Panel.around(signal.name(), clock.axis(), "value", series);
  }

  private Panel unit(int unit) {
    int column = Indices.where(trial.units().length, each -> trial.units()[each] == unit)[0];
    double binS = all.timing().binWidthS();
    double[] times = centres(all.timing().rows(), binS);
    double[] networkHz = trial.course(trial.networkHz(), column);
    double[] glmHz = trial.course(trial.glmHz(), column);
    double[] psthHz = all.psthHz(trial.condition(), unit);
    double highestHz = Stream.of(networkHz, glmHz, psthHz).flatMapToDouble(Arrays::stream).max().orElseThrow();
    double[] spikes = clock.times(trial.spikesOfColumnsMs()[column]);
    Series recorded = trial.isBinned()
        ? Series.line("recorded", Colours.BLACK, times, Vectors.divided(trial.course(trial.counts(), column), binS)).thin()
        : Series.points("recorded spikes", Colours.BLACK, spikes, Vectors.of(spikes.length, _ -> SPIKE_HEIGHT * highestHz));
    return Panel.fromZero(
        names.neuron(unit), clock.axis(), "rate (Hz)",
        List.of(
            recorded, Series.line("PSTH", Colours.DARK_GREY, times, psthHz).dashed(), Series.line("GLM", Colours.ORANGE, times, glmHz),
            Series.line("network", Colours.BLUE, times, networkHz)));
  }

  private double[] centres(int count, double widthS) {
    return clock.times(Vectors.of(count, i -> 1000 * (i + 0.5) * widthS));
  }
}
