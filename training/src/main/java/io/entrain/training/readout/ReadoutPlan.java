package io.entrain.training.readout;

import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.training.experiment.Experiment;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How simulated trials are read out.
 *
 * @param window is NaN except at the times at which all trials choose; null: each chooses while its outputs are asked
 * @param inputs whose inputs the trials get
 */
public record ReadoutPlan(Readout readout, WantedOutputs wanted, float @Nullable [][] window, Inputs inputs) {
  /** Where the inputs of the trials come from. */
  public enum Inputs {
    /** The network has stored them. */
    STORED,
    /** The user has given those of each trial. */
    GIVEN,
    /** The user has given signals, which all trials share. */
    SIGNALS
  }

  /** The plan for the stored inputs. */
  public static ReadoutPlan of(ReadoutFile stored) {
    return new ReadoutPlan(stored.readout(), stored.wanted(), null, Inputs.STORED);
  }

  /** The same with a readout that has the same times and channels. */
  public ReadoutPlan with(Readout other) {
    return new ReadoutPlan(other, wanted, window, inputs);
  }

  /** Is NaN except at the times at which a trial chooses; null if these are not known. {@code trial}: its number within its task. */
  public float @Nullable [][] asked(int task, int trial) {
    return window != null ? window : wanted.of(task, trial);
  }

  /** Reads out a trial of an experiment. */
  public ReadoutTrials.Trial read(Experiment experiment, int task, int trial, SimulatedSpikes spikes) {
    float[][] outputs = readout.outputs(spikes, experiment.config().time());
    int stored = experiment.tasks().get(task).signals().filter(_ -> inputs != Inputs.SIGNALS).map(own -> own.signals().size()).orElse(0);
    return trial(task, trial, stored == 0 ? -1 : trial % stored, outputs, readout.choices(outputs, asked(task, trial)));
  }

  ReadoutTrials.Trial trial(int task, int trial, int inputTrial, float[][] outputs, int[] choices) {
    float[][] expected = wanted.of(task, trial);
    int[] right = expected == null ? Arrays.stream(choices).map(_ -> Readout.NO_CHOICE).toArray() : readout.choices(expected, expected);
    return new ReadoutTrials.Trial(
        task, trial, inputTrial, ReadoutTrials.flat(outputs), choices, right,
        Readout.meansWhileAsked(outputs, Objects.requireNonNullElse(asked(task, trial), outputs)),
        expected == null ? new double[0] : ReadoutScore.squaredErrors(outputs, expected));
  }
}
