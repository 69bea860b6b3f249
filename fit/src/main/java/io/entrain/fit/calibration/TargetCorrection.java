package io.entrain.fit.calibration;

import io.entrain.experiment.Experiment;
import io.entrain.fit.data.RateTable;
import io.entrain.input.RicciardiTransfer;
import io.entrain.network.SynapseTable;
import io.entrain.parallel.Parallel;
import io.entrain.recording.Stimulation;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * The change of the targets that one pilot run leads to: a step of a damped fixed-point iteration.
 *
 * <pre>change = s (I(wanted rate) - I(simulated rate))</pre>
 *
 * <p>I is the inverse of Ricciardi's transfer function, and s the step size. The error of the mean rate is removed in full.
 */
final class TargetCorrection {
  private static final double STEP_SIZE = 0.5;
  /** The largest change of a target, in units of the threshold. */
  private static final double MAX_CHANGE = 0.25;
  /** Differences between lower rates do not count. */
  private static final double MIN_RATE_HZ = 0.5;

  /** In units of the threshold, {@code [condition][bin][neuron]}. */
  private final float[][][] changes;

  private TargetCorrection(Draft draft, RateTable excess) {
    RateTable wanted = draft.rates();
    double[] minInputs = new double[wanted.neurons()];
    Arrays.setAll(minInputs, neuron -> draft.cells()[neuron].meanInput(MIN_RATE_HZ));
    changes = new float[wanted.conditions()][wanted.bins()][wanted.neurons()];
    Parallel.forEach(wanted.bins(), bin -> {
      for (int condition = 0; condition < wanted.conditions(); condition++) {
        for (int neuron = 0; neuron < wanted.neurons(); neuron++) {
          float wantedHz = wanted.hz(condition, bin, neuron);
          float simulatedHz = wantedHz + excess.hz(condition, bin, neuron);
          double needed = wantedHz > MIN_RATE_HZ ? draft.neededInput(condition, bin, neuron) : minInputs[neuron];
          double reached = simulatedHz <= MIN_RATE_HZ ? minInputs[neuron] : inputFor(simulatedHz, draft.cells()[neuron], needed);
          changes[condition][bin][neuron] = (float) Math.clamp(STEP_SIZE * (needed - reached), -MAX_CHANGE, MAX_CHANGE);
        }
      }
    });
  }

  /** The rate is limited, because an enlarged excess can exceed the highest rate that a neuron can have. */
  private static double inputFor(double rateHz, RicciardiTransfer cell, double needed) {
    return cell.meanInputNear(Math.min(rateHz, cell.rate(needed + MAX_CHANGE / STEP_SIZE)), needed);
  }

  /** The correction after a pilot run that was trained. */
  static TargetCorrection of(Draft draft, PilotErrors errors) {
    return new TargetCorrection(draft, enlargedExcess(draft, errors));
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
          double change = Math.clamp(STEP_SIZE * current[condition][bin], -MAX_CHANGE / 2, MAX_CHANGE / 2);
          correction.changes[condition][bin][neuron] += (float) change;
        }
      }
    });
    return correction;
  }

  /** A correction of the mean rates only. */
  static TargetCorrection ofMeanRates(Draft draft, PilotErrors errors) {
    return new TargetCorrection(draft, withWholeBias(draft.rates().withValues((_, _, _) -> 0), draft.rates(), errors.biases(), _ -> 0));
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
