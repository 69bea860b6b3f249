package io.entrain.fit.calibration;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.data.RateTable;
import io.entrain.input.TransferFunction;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.Stimulation;
import io.entrain.training.experiment.Experiment;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The change of the targets that one pilot run leads to: a step of a damped fixed-point iteration.
 *
 * <pre>change = s (I(wanted rate) - I(simulated rate))</pre>
 *
 * <p>I is the inverse of the transfer function, and s the step size. The error of the mean rate is removed in full.
 *
 * <p>That error is less noisy, and is first shrunk towards that of similar neurons.
 */
final class TargetCorrection {
  private static final double STEP_SIZE = 0.5;
  /** The largest change of a target, in units of the threshold. */
  private static final double MAX_CHANGE = 0.25;
  /** Differences between lower rates do not count. */
  private static final double MIN_RATE_HZ = 0.5;

  /** {@code [condition][bin][neuron]} */
  private final float[][][] changes;

  /** The largest change for each neuron. */
  private final double[] limits;

  private TargetCorrection(Draft draft, RateTable excess) {
    RateTable wanted = draft.rates();
    double[] minInputs = Vectors.of(wanted.neurons(), neuron -> draft.cells()[neuron].meanInput(MIN_RATE_HZ));
    limits = Vectors.of(wanted.neurons(), neuron -> MAX_CHANGE * draft.cells()[neuron].unit());
    changes = new float[wanted.conditions()][wanted.bins()][wanted.neurons()];
    Parallel.forEach(wanted.bins(), bin -> {
      for (int condition = 0; condition < wanted.conditions(); condition++) {
        for (int neuron = 0; neuron < wanted.neurons(); neuron++) {
          float wantedHz = wanted.hz(condition, bin, neuron);
          float simulatedHz = wantedHz + excess.hz(condition, bin, neuron);
          double needed = wantedHz > MIN_RATE_HZ ? draft.neededInput(condition, bin, neuron) : minInputs[neuron];
          double reached = simulatedHz <= MIN_RATE_HZ ? minInputs[neuron] : inputFor(simulatedHz, draft, neuron, needed);
          changes[condition][bin][neuron] = (float) Math.clamp(STEP_SIZE * (needed - reached), -limits[neuron], limits[neuron]);
        }
      }
    });
  }

  /** The rate is limited, because an enlarged excess can exceed the highest rate that a neuron can have. */
  private double inputFor(double rateHz, Draft draft, int neuron, double needed) {
    TransferFunction cell = draft.cells()[neuron];
    return cell.meanInputNear(Math.min(rateHz, cell.rate(needed + limits[neuron] / STEP_SIZE)), needed);
  }

  /** The correction after a pilot run that was trained. {@code ofEffects}: whether the effects of stimulations are corrected, too. */
  static TargetCorrection of(Draft draft, PilotErrors errors, boolean ofEffects) {
    TargetCorrection correction = new TargetCorrection(draft, enlargedExcess(draft, errors));
    Map<Integer, List<Stimulation>> byControl = draft.network().trainedTasks().stream().flatMap(task -> task.stimulation().stream())
        .collect(Collectors.groupingBy(Stimulation::undisturbed));
    for (List<Stimulation> stimulations : byControl.values()) {
      for (int neuron = 0; neuron < draft.rates().neurons(); neuron++) {
        correction.tieToControl(neuron, stimulations, draft.binMs(), ofEffects);
      }
    }
    return correction;
  }

  /**
   * Gives the n trained stimulations of a control condition the change of this condition. All have the same inputs, so a network learns
   * their mean target well, and only a part of their differences. Separate changes would cancel in this mean, and leave the control wrong.
   *
   * <pre>control = change - sum_s effect_s / (n + 1);  stimulated_s = control + effect_s</pre>
   *
   * <p>The correction of an effect is constant during its stimulation, and leaves the mean target as it is.
   */
  private void tieToControl(int neuron, List<Stimulation> stimulations, double binMs, boolean ofEffects) {
    float[][] control = changes[stimulations.getFirst().undisturbed()];
    int bins = control.length;
    double[][] effects = new double[stimulations.size()][bins];
    double[] meanEffect = new double[bins];
    for (int s = 0; s < effects.length; s++) {
      Stimulation stimulation = stimulations.get(s);
      if (ofEffects && !stimulation.stimulates(neuron)) {
        int first = stimulation.firstRow(binMs, bins);
        int end = stimulation.endRow(binMs, bins);
        double missing = 0;
        for (int bin = first; bin < end; bin++) {
          missing += changes[stimulation.task()][bin][neuron] - control[bin][neuron] / STEP_SIZE;
        }
        Arrays.fill(effects[s], first, end, missing / (end - first));
        Vectors.addScaled(meanEffect, effects[s], 1.0 / (effects.length + 1));
      }
    }
    for (int bin = 0; bin < bins; bin++) {
      control[bin][neuron] -= (float) meanEffect[bin];
      for (int s = 0; s < effects.length; s++) {
        Stimulation stimulation = stimulations.get(s);
        boolean held = stimulation.stimulates(neuron) && bin >= stimulation.firstRow(binMs, bins) && bin < stimulation.endRow(binMs, bins);
        if (!held) {
          changes[stimulation.task()][bin][neuron] = (float) (control[bin][neuron] + effects[s][bin]);
        }
      }
    }
  }

  /**
   * The correction after a pilot run with these frozen weights. A part of each error has come through them, and will vanish when its
   * sources are corrected (Newton's method). Conditions with a stimulation need no such term: only the targets of their stimulated neurons
   * are used, and these receive no synaptic current.
   */
  static TargetCorrection ofFrozen(Draft draft, PilotErrors errors, SynapseTable plastic) {
    RateTable excess = enlargedExcess(draft, errors);
    TargetCorrection correction = new TargetCorrection(draft, excess);
    RateTable controlExcess = excess.firstConditions(draft.controlRates().conditions());
    RecurrentCurrents passedOn = new RecurrentCurrents(draft.network().model(), controlExcess, draft.afterMs());
    Parallel.forEach(excess.neurons(), neuron -> {
      double[][] current = passedOn.onto(neuron, plastic);
      for (int condition = 0; condition < current.length; condition++) {
        for (int bin = 0; bin < excess.bins(); bin++) {
          double change = Math.clamp(STEP_SIZE * current[condition][bin], -correction.limits[neuron] / 2, correction.limits[neuron] / 2);
          correction.changes[condition][bin][neuron] += (float) change;
        }
      }
    });
    return correction;
  }

  /** Training shrinks the effect of a stimulation, and with it each correction, so its error is corrected in full, like the bias. */
  private static RateTable enlargedExcess(Draft draft, PilotErrors errors) {
    RateTable excess = withWholeBias(errors.excess(), draft.rates(), errors.biases(), errors::measuredBias);
    for (Stimulation stimulation : draft.network().stimulations()) {
      int end = stimulation.endRow(draft.binMs(), excess.bins());
      for (int bin = stimulation.firstRow(draft.binMs(), excess.bins()); bin < end; bin++) {
        for (int neuron = 0; neuron < excess.neurons(); neuron++) {
          if (!stimulation.stimulates(neuron)) {
            excess.set(stimulation.task(), bin, neuron, errors.excess().hz(stimulation.task(), bin, neuron) / STEP_SIZE);
          }
        }
      }
    }
    return excess;
  }

  /**
   * Enlarges an excess, so that one step removes all of the bias of each neuron. The step is small because the excess in a single bin is
   * noisy, but the bias is known from all bins.
   *
   * @param included the bias of each neuron that the excess contains already
   */
  static RateTable withWholeBias(RateTable excess, RateTable wanted, double[] biases, IntToDoubleFunction included) {
    return excess.withValues((condition, bin, neuron) -> {
      double missingBias = biases[neuron] / STEP_SIZE - included.applyAsDouble(neuron);
      return excess.hz(condition, bin, neuron) + (float) (missingBias * wanted.hz(condition, bin, neuron));
    });
  }

  Experiment applyTo(Experiment network) {
    TargetFormula corrected =
        (condition, bin, neuron) -> network.tasks().get(condition).targets().get(bin, neuron) + changes[condition][bin][neuron];
    return corrected.applyTo(network);
  }
}
