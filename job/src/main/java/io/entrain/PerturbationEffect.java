package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.job.Warning;
import io.entrain.perturbation.Effect;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.TaskEffects;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.perturbation.TimeJump;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.SessionEffect;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;

/**
 * What a perturbation did in the trials of a task. Neurons and tasks count from 0. Changes are means over pairs of trials with equal noise.
 */
public final class PerturbationEffect {
  private final PerturbationResults results;
  private final List<EffectVerdict> verdicts;
  private final List<SessionEffect> sessions;
  private final int task;
  private final List<Warning> warnings;

  PerturbationEffect(
      PerturbationResults results, List<EffectVerdict> verdicts, List<SessionEffect> sessions, int task, List<Warning> warnings) {
    this.results = results;
    this.verdicts = verdicts;
    this.sessions = sessions;
    this.task = task;
    this.warnings = warnings;
  }

  /** Number of tasks that were tested. */
  public int tasks() {
    return results.tasks().size();
  }

  /** The effect in another task. */
  public PerturbationEffect task(int index) {
    if (index < 0 || index >= tasks()) {
      throw new ConfigException("condition " + index + ": must be 0 to " + (tasks() - 1));
    }
    return new PerturbationEffect(results, verdicts, sessions, index, warnings);
  }

  /** For each area or group of neurons, the change of its mean rate over all tasks, and its range in the recorded brain. */
  public List<EffectVerdict> verdicts() {
    return verdicts;
  }

  /** The verdicts for each session of a pooled network; none for other networks. */
  public List<SessionEffect> sessions() {
    return sessions;
  }

  /** What must be known before the effect is believed, such as that recorded trials contradict it. */
  public List<Warning> warnings() {
    return warnings;
  }

  /** The change of the outputs and choices; empty if the network has no readout. */
  public Optional<OutputEffect> outputs() {
    return results.readout().map(OutputEffect::new);
  }

  /** The name of the files with the results. */
  public String name() {
    return results.choice().fileName();
  }

  /** The checkpoint that was perturbed; 0: the untrained network. */
  public int loop() {
    return results.checkpointLoop();
  }

  /** The perturbed neurons. Feed-forward neurons follow the others. */
  public int[] neurons() {
    return results.perturbed().neurons().clone();
  }

  /** The times of all series, ms after the end of the stimulus: centres of bins. */
  public double[] timesMs() {
    return results.bins().centresMs();
  }

  /** The rate of a neuron without the perturbation, Hz. */
  public double[] rateHz(int neuron) {
    return series(bin -> effects().ratesHz()[bin][neuron]);
  }

  /** The change of the rate of a neuron, Hz. */
  public double[] changeHz(int neuron) {
    return series(bin -> effects().neurons().get(bin).meanHz()[neuron]);
  }

  /** The standard error of {@link #changeHz}, Hz. */
  public double[] errorHz(int neuron) {
    return series(bin -> effects().neurons().get(bin).errorHz()[neuron]);
  }

  /** The share of the other neurons whose mean rate during the perturbation changed by more than three standard errors. */
  public double beyond() {
    return effects().perturbation().in(Period.DURING).beyond();
  }

  /** The same if nothing but the noise differs between the trials of a pair. */
  public double beyondInSham() {
    return effects().sham().in(Period.DURING).beyond();
  }

  /** The same for each control. */
  public double[] beyondInControls() {
    return effects().controls().stream().mapToDouble(control -> control.in(Period.DURING).beyond()).toArray();
  }

  /**
   * The time after the end of the perturbation until half of the effect is gone, ms. Infinite if it is longer than the trial; NaN if
   * there is no effect, or no end.
   */
  public double halfTimeMs() {
    return effects().halfTimeMs();
  }

  /**
   * Where the activity of this task lies with the perturbation between the nearest other task (0) and where it is without it (1). NaN where
   * the tasks do not differ, or if there is one task.
   */
  public double[] position() {
    return series(bin -> effects().perturbation().position().changed().get(bin).mean());
  }

  /** The share of trials with the perturbation that end nearer to another task. */
  public double nearerToOther() {
    return effects().perturbation().position().nearerChanged();
  }

  /**
   * The fraction of the usual difference between all tasks that the perturbed trials have in the last 200 ms in which the tasks differ.
   * It is NaN if the perturbation lasts to the end, or if the {@link #warnings} say why there is none. This is a property of the model.
   */
  public double recovery() {
    return results.recovery().atEnd().mean();
  }

  /** The standard error of {@link #recovery} over pairs of trials, or over its draws. */
  public double recoveryError() {
    return results.recovery().atEnd().error();
  }

  /** If a percentage of the neurons was perturbed, the random sets of them whose mean is the {@link #recovery}; otherwise empty. */
  public List<Double> recoveryDraws() {
    return results.recovery().draws();
  }

  /** The trials that go on at another time after the perturbation; empty if there are hardly any, or if the network has no pulses. */
  public Optional<TimeJump> timeJump() {
    return results.timeJump();
  }

  private TaskEffects effects() {
    return results.tasks().get(task);
  }

  private double[] series(IntToDoubleFunction value) {
    return Vectors.of(results.bins().count(), value);
  }

  /** Such as {@code silence 10%: rates of other neurons change by -0.52 Hz, 31 % of them beyond 3 standard errors (sham: 1 %)}. */
  @Override
  public String toString() {
    Effect.PeriodEffect during = effects().perturbation().in(Period.DURING);
    return String.format(
        Locale.ROOT, "%s: rates of other neurons change by %.2f Hz, %.0f %% of them beyond 3 standard errors (sham: %.0f %%)",
        results.choice(), during.changeHz().mean(), 100 * beyond(), 100 * beyondInSham());
  }
}
