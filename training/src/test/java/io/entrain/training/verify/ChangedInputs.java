package io.entrain.training.verify;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/** The inputs of a trial, some of which a test replaces. */
public class ChangedInputs implements TrialInputs {
  private final TrialInputs inputs;

  public ChangedInputs(TrialInputs inputs) {
    this.inputs = inputs;
  }

  /** The inputs of a guided loop, in which neurons see this part of their targets. */
  public static TrialInputs guided(TrialInputs inputs, double share) {
    return new ChangedInputs(inputs) {
      @Override
      public double guidance() {
        return share;
      }
    };
  }

  /** The same inputs without targets for the neurons that have no plastic inputs. */
  public static TrialInputs withoutUnusedTargets(TrialInputs inputs, SynapseTable plastic) {
    RealArray[] rows = Arrays.stream(inputs.targets().rows()).map(row -> {
      double[] values =
          IntStream.range(0, row.length()).mapToDouble(i -> plastic.begin(i) == plastic.end(i) ? Double.NaN : row.get(i)).toArray();
      return RealArray.copyOf(row.precision(), values, values.length);
    }).toArray(RealArray[]::new);
    return new ChangedInputs(inputs) {
      @Override
      public NeuronTable targets() {
        return new NeuronTable(inputs.targets().neurons(), rows);
      }
    };
  }

  /** The inputs of a trial in which feed-forward neurons are expected to fire when they do; they follow {@code neurons} others. */
  public static TrialInputs expected(TrialInputs inputs, int neurons) {
    return new ChangedInputs(inputs) {
      @Override
      public void expectedSpikes(int step, double[] expected) {
        SpikeList spikes = new SpikeList(expected.length);
        feedForwardSpikes(step, spikes);
        Arrays.fill(expected, 0);
        for (int i = 0; i < spikes.size(); i++) {
          expected[spikes.neuron(i) - neurons] = 1;
        }
      }
    };
  }

  /** The inputs of a trial with a change to some neurons. */
  public static TrialInputs perturbed(TrialInputs inputs, NeuronPerturbation change) {
    return new ChangedInputs(inputs) {
      @Override
      public Optional<NeuronPerturbation> perturbation() {
        return Optional.of(change);
      }
    };
  }

  @Override
  public void initialPotentials(NeuronRange range, double[] v0) {
    inputs.initialPotentials(range, v0);
  }

  @Override
  public NoiseSource noise(NeuronRange range) {
    return inputs.noise(range);
  }

  @Override
  public StimulusRows stimulus(NeuronRange range) {
    return inputs.stimulus(range);
  }

  @Override
  public NeuronTable targets() {
    return inputs.targets();
  }

  @Override
  public int trial() {
    return inputs.trial();
  }

  @Override
  public double guidance() {
    return inputs.guidance();
  }

  @Override
  public Optional<NeuronPerturbation> perturbation() {
    return inputs.perturbation();
  }

  @Override
  public void feedForwardSpikes(int step, SpikeList spikes) {
    inputs.feedForwardSpikes(step, spikes);
  }
}
