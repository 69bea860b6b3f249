package io.entrain.fit.decoding;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.decoding.DecodedVariable.Kind;
import io.entrain.training.readout.HeldOutScore;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutWeights.Counts;
import io.entrain.training.readout.ReadoutWeights.Window;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A fitted decoder, which reads recorded and simulated trials alike.
 *
 * @param meanCounts {@code [set][unit]}; they stand for the counts of a unit that was not observed
 */
public record Decoder(DecodedVariable variable, Counts counts, double[][] meanCounts) {
  /**
   * The balanced accuracy or the R² in some trials. A score is NaN if the trials do not determine it.
   *
   * @param regressions that of each window of a column, or the only one of a signal
   * @param mean their mean, with an error that heeds that they come from the same trials
   */
  public record Scores(List<HeldOutScore> regressions, HeldOutScore mean, int trials) {}

  /** The outputs at one time; empty if no unit was observed then. */
  Optional<float[]> outputs(DecodedTrial trial, int time) {
    List<Window> windows = variable.windows().get(time);
    if (!DecodedTrial.observes(trial.spikes(), counts.neurons(), windows)) {
      return Optional.empty();
    }
    double[] sums = counts.constants()[time].clone();
    for (Window window : windows) {
      float[] own = trial.counts(window, counts.neurons());
      for (int unit = 0; unit < own.length; unit++) {
        if (own[unit] != 0) {
          Vectors
              .addScaled(sums, counts.weights()[window.set()][unit], Float.isNaN(own[unit]) ? meanCounts[window.set()][unit] : own[unit]);
        }
      }
    }
    float[] outputs = new float[sums.length];
    for (int channel = 0; channel < sums.length; channel++) {
      outputs[channel] = (float) sums[channel];
    }
    return Optional.of(outputs);
  }

  public Scores score(List<DecodedTrial> trials) {
    ScoreSums measure = new ScoreSums(variable.kind() == Kind.CLASSES, variable.channels().size());
    List<double[][]> sums = Parallel.map(trials, trial -> {
      double[][] own = new double[variable.regressions()][measure.size()];
      for (int regression = 0; regression < own.length; regression++) {
        double[] ofRegression = own[regression];
        for (int time : variable.timesOf(regression)) {
          outputs(trial, time).ifPresent(outputs -> measure.add(ofRegression, outputs, trial.wanted()[time], trial.weight()));
        }
      }
      return own;
    });
    List<ScoreSums.Jackknife> each =
        IntStream.range(0, variable.regressions()).mapToObj(i -> measure.jackknife(sums.stream().map(own -> own[i]).toList())).toList();
    return new Scores(
        each.stream().map(own -> own.score(variable.chance())).toList(), ScoreSums.Jackknife.mean(each).score(variable.chance()),
        trials.size());
  }

  /** The decoder as the readout of a network. {@code heldOut}: its scores in the held-out recorded trials. */
  public Readout readout(Scores heldOut, List<String> notes) {
    List<HeldOutScore> scores = variable.kind() == Kind.CLASSES ? heldOut.regressions : List.of(heldOut.mean);
    return new Readout(
        variable.name(), variable.channels(), variable.timesMs(), counts, variable.choiceRule(), heldOut.trials == 0 ? List.of() : scores,
        notes);
  }
}
