package io.entrain.job.learning;

import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.teacher.Teacher;
import io.entrain.job.Warning;
import io.entrain.job.learning.TrainTaskJob.Summary;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Document;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.training.output.ResultFiles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The result of {@code train-task}. */
final class TaskDocument {
  /** A network that explains less of the wanted outputs has not learned its task, and one that explains more than the second has. */
  private static final double MIN_R2 = 0.5;
  private static final double GOOD_R2 = 0.9;

  /** Recurrence that adds less to R² is not needed. */
  private static final double MIN_GAIN = 0.05;

  private static final int MAX_SHOWN_TRIALS = 4;
  private static final int MAX_SHOWN_CHANNELS = 3;
  private static final int MAX_POINTS = 400;
  private static final int MAX_LOSS_POINTS = 100;
  private static final double ROW_PT = 110;

  private TaskDocument() {}

  /** What a user must know if the network does not solve the task. */
  static Optional<String> failure(Summary summary) {
    return Optional.of(
        "The network has not learned this task: it explains less than half of the variance of the wanted outputs. Check that the inputs "
            + "determine them, and that they change no faster than in about 100 ms. An input that hardly varies beside its "
            + "largest value is lost, so subtract offsets and clip outliers. More trials or `batches` may help.")
        .filter(_ -> number(summary.network().r2()) < MIN_R2);
  }

  static Document of(Summary summary, TaskData data, TaskRecord record, List<Warning> warnings) {
    TaskScore network = summary.network();
    TaskScore control = summary.control();
    TaskSettings settings = summary.settings();
    String trials = Words.counted(record.trials().length, summary.heldOutTrials() > 0 ? "held-out trial" : "training trial");
    double r2 = number(network.r2());
    String choices = network.accuracy() == null ? "" : "makes " + Words.percent(network.accuracy()) + " of its choices right, and ";
    Document document = Document.of(
        Double.isNaN(r2)
            ? "The network has no score, because the wanted outputs do not vary in its " + trials + "."
            : Words.format("In %s, the spiking network %sexplains %.3f of the variance of the wanted outputs.", trials, choices, r2),
        Words.format(
            "%d neurons%s, seed %d; %s of %d ms", settings.neurons(), settings.dale() ? " with Dale's law" : "", settings.seed(),
            Words.counted(summary.trainingTrials(), "training trial"), (long) data.inputs().steps() * settings.step()));
    Tone tone = r2 >= GOOD_R2 ? Tone.GOOD : r2 < MIN_R2 ? Tone.BAD : Tone.DOUBT;
    if (network.accuracy() != null) {
      document.finding("Right choices", accuracy(network), tone, "without recurrence " + accuracy(control));
    }
    document
        .finding("Outputs, R\u00b2", Words.number("%.3f", r2), tone, "without recurrence " + Words.number("%.3f", number(control.r2())));
    document.finding(
        "Mean rate", Words.format("%.1f Hz", network.rateHz()), Tone.PLAIN, Words.format("without recurrence %.1f Hz", control.rateHz()));
    Warning.notes(warnings).forEach(document::note);
    if (summary.heldOutTrials() == 0) {
      document.note("No trials were held out, so these scores do not say what the network does with other inputs.");
    }
    if (r2 >= MIN_R2 && r2 - number(control.r2()) < MIN_GAIN) {
      document.note("A network without recurrence does about as well, so this task needs no more memory than the synapses have.");
    }
    document.note(
        "This is one of many networks that could solve the task, and no model of a recording. Its neurons have only " + Teacher.UNITS
            + " kinds of response.");
    document.figures().add(figure(summary, data, record));
    return document.withNext(List.of(new Document.Step("Next", "perturb", Map.of("silence", "25%")), Document.Step.REPORT));
  }

  private static String accuracy(TaskScore score) {
    return Words.percent(number(score.accuracy()), number(score.accuracyError()));
  }

  private static double number(@Nullable Double value) {
    return value == null ? Double.NaN : value;
  }

  /** The outputs in the first scored trials, and the course of the training. */
  private static Figure figure(Summary summary, TaskData data, TaskRecord record) {
    int stride = Math.ceilDiv(data.wanted().steps(), MAX_POINTS);
    int points = Math.ceilDiv(data.wanted().steps(), stride);
    int stepMs = summary.settings().step();
    double[] timesMs = Vectors.of(points, point -> (point * stride + 1.0) * stepMs);
    List<Panel> panels = new ArrayList<>();
    for (int channel : IntStream.range(0, Math.min(MAX_SHOWN_CHANNELS, data.wanted().channels())).toArray()) {
      List<Series> series = new ArrayList<>();
      List<Series> asked = new ArrayList<>();
      for (int trial = 0; trial < Math.min(MAX_SHOWN_TRIALS, record.trials().length); trial++) {
        float[][] outputs = record.outputs().get(trial);
        float[][] wanted = data.wanted().rows(record.trials()[trial]);
        String label = channel == 0 ? "trial " + (record.trials()[trial] + 1) : "";
        series.add(Series.line(label, Colours.group(trial), timesMs, Vectors.of(points, point -> outputs[point * stride][channel])));
        double[] values = Vectors.of(points, point -> wanted[point * stride][channel]);
        asked.add(Series.line(channel == 0 && trial == 0 ? "wanted" : "", Colours.BLACK, timesMs, values).dashed());
      }
      series.addAll(asked);
      String name = "output " + Axis.shortened(data.outputNames()).get(channel);
      panels.add(Panel.around("", Axis.of("time (ms)", 0, (double) data.wanted().steps() * stepMs), name, series));
    }
    int batches = Math.max(record.losses().length, record.controlLosses().length);
    List<Series> losses = List.of(
        curve("error of the teacher", Colours.BLACK, record.losses()),
        curve("error without recurrence", Colours.DARK_GREY, record.controlLosses()));
    panels.add(Panel.fromZero("", Axis.of("batch", 0, batches).withWholeTicks(), "error / variance", losses));
    return Figure.of(
        ResultFiles.TASK_FIGURE, "Outputs of single trials, and the training", "seed " + summary.settings().seed(),
        Grid.of(2, ROW_PT, List.of(), panels));
  }

  private static Series curve(String label, String colour, double[] losses) {
    int width = Math.ceilDiv(losses.length, MAX_LOSS_POINTS);
    int points = losses.length / width;
    return Series.measurements(
        label, colour, Vectors.of(points, point -> (point + 1.0) * width),
        Vectors.of(points, point -> Arrays.stream(losses, point * width, (point + 1) * width).average().orElseThrow()));
  }
}
