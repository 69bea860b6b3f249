package io.entrain.engine.simulation;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * A change to some neurons in a part of a trial.
 *
 * <p>A silenced neuron is integrated and reset as always, but its spikes reach no other neuron and are not counted. A held neuron sees its
 * target in place of its synaptic current, and does not learn: so a neuron that light drove in the experiment fires as it did there,
 * whatever its synapses would make of it.
 *
 * @param first the first step with the change, from 1
 * @param last the last one
 * @param drive current that is added to the external input of each neuron of the network; not copied
 * @param silenced the silenced neurons
 * @param held the held neurons
 * @param course multiplies the drive; null: it is constant
 */
public record NeuronPerturbation(int first, int last, double[] drive, BitSet silenced, BitSet held, @Nullable Course course) {
  /**
   * Factors of the drive over time. The arrays are not copied.
   *
   * @param begin the step in which the first row begins, perhaps before the trial. The rows divide the steps from it to the last one evenly
   * @param columns the column of each neuron whose drive is not 0
   */
  public record Course(int begin, int[] columns, double[][] rows) {}

  public NeuronPerturbation {
    silenced = (BitSet) silenced.clone();
    held = (BitSet) held.clone();
  }

  /** A change that holds no neuron. */
  public NeuronPerturbation(int first, int last, double[] drive, BitSet silenced) {
    this(first, last, drive, silenced, new BitSet(), null);
  }

  /** Holds some neurons of a network at their targets. */
  public static NeuronPerturbation holding(int first, int last, BitSet held, int neurons) {
    return new NeuronPerturbation(first, last, new double[neurons], new BitSet(), held, null);
  }

  @Override
  public BitSet silenced() {
    return (BitSet) silenced.clone();
  }

  @Override
  public BitSet held() {
    return (BitSet) held.clone();
  }

  /** Whether the neurons are changed in this step. */
  public boolean acts(int step) {
    return step >= first && step <= last;
  }

  /** The row of the course in a step in which the change acts; 0 if there is none. */
  public int row(int step) {
    return course == null ? 0 : (int) ((long) (step - course.begin) * course.rows.length / (last - course.begin + 1));
  }

  /** The current into a neuron during a row of the course. */
  public double current(int row, int neuron) {
    return course == null || drive[neuron] == 0 ? drive[neuron] : drive[neuron] * course.rows[row][course.columns[neuron]];
  }

  /** Whether the spikes of a neuron are left out in this step. */
  public boolean silences(int step, int neuron) {
    return acts(step) && silenced.get(neuron);
  }

  /** Whether there are held neurons. */
  public boolean holds() {
    return !held.isEmpty();
  }

  /** Whether a neuron is held in some steps. */
  public boolean holds(int neuron) {
    return held.get(neuron);
  }
}
