package io.entrain.engine.synapse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GuidanceKernelTest {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;
  private static final int STEP = 3;

  private final NeuronRange range = new NeuronRange(16, 80);
  private final FloatNeuronArrays arrays = new FloatNeuronArrays(range);
  private final NeuronBlock block = NeuronBlock.of(range)[0];
  private final float[] share = random(1);
  private final float[] target = random(2);
  private final float[] external = random(3);

  private float[] random(int seed) {
    Random random = new Random(seed);
    return arrays.of(_ -> random.nextDouble());
  }

  /** Currents, noise and arriving charge; the same at each call. */
  private FloatSynapticCurrents currents() {
    double[] constant = new double[range.to()];
    double[] decay = new Random(4).doubles(range.to(), 50, 150).toArray();
    FloatSynapticCurrents currents = new FloatSynapticCurrents(new SynapseConstants(0.1, 2, 3, 4, decay, constant), range, true);
    float[][] state = {currents.ue, currents.ui, currents.up, currents.noise, currents.inE[1], currents.inI[1], currents.inP[1]};
    for (int i = 0; i < state.length; i++) {
      System.arraycopy(random(5 + i), 0, state[i], 0, state[i].length);
    }
    return currents;
  }

  private float[] guided(FloatGuidanceKernel kernel, FloatSynapticCurrents currents) {
    float[] guided = arrays.zeros();
    kernel.add(currents, block, STEP, share, target, external, guided);
    return guided;
  }

  /** Total input of each neuron in the step. */
  private float[] input(FloatSynapticCurrents currents, float[] from) {
    float[] input = arrays.zeros();
    new FloatScalarCurrentKernel().advance(currents, block, from, STEP, input);
    return input;
  }

  @Test
  void shouldReplaceAPartOfTheCurrentOfThisStepByTheTarget() {
    float[] current = input(currents(), arrays.zeros());
    FloatSynapticCurrents currents = currents();
    float[] seen = input(currents, guided(new FloatScalarGuidanceKernel(), currents));
    for (int i = BEGIN; i < BEGIN + range.size(); i++) {
      double expected = external[i] + (1 - share[i]) * current[i] + share[i] * target[i];
      assertThat(seen[i]).isCloseTo((float) expected, within(1e-6f));
    }
  }

  @Test
  void shouldGiveTheSameBitsWithVectors() {
    assertThat(guided(new FloatVectorGuidanceKernel(), currents())).isEqualTo(guided(new FloatScalarGuidanceKernel(), currents()));
  }

  @Test
  void shouldChangeNoCurrent() {
    FloatSynapticCurrents currents = currents();
    guided(new FloatVectorGuidanceKernel(), currents);
    assertThat(Arrays.asList(currents.ue, currents.ui, currents.up, currents.inP[1]))
        .containsExactly(currents().ue, currents().ui, currents().up, currents().inP[1]);
  }
}
