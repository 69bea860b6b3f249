package io.entrain.engine.simulation;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.FeedForwardFiring;
import io.entrain.config.NoiseGenerator;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.input.FluctuatingCurrents;
import io.entrain.input.InputFiring;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.random.NoiseCounter;
import io.entrain.random.NormalField;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws the inputs of a trial from its {@link TrialDefinition}. */
public class DrawnInputs implements TrialInputs {
  private final TrialDefinition definition;
  private final TrialDefinition.Streams streams;
  private final NeuronConstants constants;
  private final TimeConfig time;
  private final double guidance;
  private final FeedForwardFiring firingKind;
  private final int[] firing;

  /** Null until the first spike of a feed-forward neuron is drawn. */
  private @Nullable InputFiring source;

  /** Null until {@link #inputSpikes} is called. */
  private @Nullable SimulatedSpikes kept;

  /** The step after the last one whose kept spikes were asked for, and the index of its first spike. */
  private int nextStep;
  private int nextSpike;

  private final Draws draws;

  /** What a trial has drawn that does not depend on its perturbation, so that its twins need not draw it again. Thread-safe. */
  static final class Draws {
    private final Map<NeuronRange, double[]> potentials = new ConcurrentHashMap<>();

    /** The constant part of the trial currents, which the fluctuating part needs, too. */
    private final Map<NeuronRange, double[]> constantCurrents = new ConcurrentHashMap<>();

    /** With the spikes of silenced neurons; null until they are drawn. */
    private volatile @Nullable SimulatedSpikes inputSpikes;

    long bytes() {
      SimulatedSpikes spikes = inputSpikes;
      long numbers = Stream.concat(potentials.values().stream(), constantCurrents.values().stream()).mapToLong(own -> own.length).sum();
      return Double.BYTES * numbers + (spikes == null ? 0 : spikes.bytes());
    }

    /** Unlike {@link Map#computeIfAbsent}, lets the threads of other ranges go on. */
    private static double[] once(Map<NeuronRange, double[]> known, NeuronRange range, Supplier<double[]> draw) {
      double[] drawn = known.get(range);
      if (drawn == null) {
        drawn = draw.get();
        known.put(range, drawn);
      }
      return drawn;
    }
  }

  /** The inputs of a trial without learning. */
  public DrawnInputs(NetworkModel model, TrialDefinition definition) {
    this(model, definition, new Draws());
  }

  DrawnInputs(NetworkModel model, TrialDefinition definition, Draws draws) {
    this(model.time(), model.constants(), model.learning().feedForwardFiring(), model.feedForward(), definition, 0, draws);
  }

  /**
   * The inputs of any trial.
   *
   * @param feedForward the number of feed-forward neurons
   * @param guidance see {@link TrialInputs#guidance}
   */
  public DrawnInputs(
      TimeConfig time, NeuronConstants constants, FeedForwardFiring firingKind, int feedForward, TrialDefinition definition,
      double guidance) {
    this(time, constants, firingKind, feedForward, definition, guidance, new Draws());
  }

  private DrawnInputs(
      TimeConfig time, NeuronConstants constants, FeedForwardFiring firingKind, int feedForward, TrialDefinition definition,
      double guidance, Draws draws) {
    this.draws = draws;
    this.definition = definition;
    this.constants = constants;
    this.time = time;
    this.guidance = guidance;
    this.firingKind = firingKind;
    streams = definition.streams();
    firing = new int[feedForward];
  }

  /** The same inputs with the trial currents of {@link TrialDefinition#antithetic}. */
  public DrawnInputs antithetic(int distance) {
    return new DrawnInputs(time, constants, firingKind, firing.length, definition.antithetic(distance), guidance);
  }

  @Override
  public Optional<TrialDefinition> definition() {
    return Optional.of(definition);
  }

  @Override
  public void initialPotentials(NeuronRange range, double[] v0) {
    double[] normals = Draws.once(draws.potentials, range, () -> streams.potentials().firstNormals(range.from(), range.to(), trial()));
    for (int i = 0; i < normals.length; i++) {
      v0[i] = constants.cell().initialPotential(range.from() + i, normals[i]);
    }
  }

  @Override
  public Optional<double[]> constantInput(NeuronRange range) {
    return trialCurrents().map(currents -> {
      double[] input = Arrays.copyOfRange(constants.synapses().externalInput(), range.from(), range.to());
      Vectors.addScaled(input, constantCurrents(currents, range), definition.currentsSign());
      return input;
    });
  }

  private double[] constantCurrents(TrialCurrents currents, NeuronRange range) {
    return Draws
        .once(draws.constantCurrents, range, () -> currents.draw(streams.seed(), streams.kind(), definition.currentsNumber(), range));
  }

  @Override
  public Optional<FluctuatingCurrents> fluctuatingInput(NeuronRange range) {
    return trialCurrents().filter(TrialCurrents::fluctuates).map(
        currents -> new FluctuatingCurrents(
            currents, streams.seed(), streams.kind(), definition.currentsNumber(), definition.currentsSign(), range, time.dtMs(),
            constantCurrents(currents, range)));
  }

  /** The model of the currents that vary between trials; empty if there are none. */
  public Optional<TrialCurrents> trialCurrents() {
    return Optional.ofNullable(definition.trialCurrents());
  }

  @Override
  public NoiseSource noise(NeuronRange range) {
    int trial = trial();
    if (streams.generator() == NoiseGenerator.TABLE) {
      return new TableNoise(streams.noise(), trial, range);
    }
    NormalField field = new NormalField(streams.noise());
    return new NoiseSource() {
      @Override
      public void draw(int step, NeuronBlock block, double[] z) {
        field.draw(trial, 0, step, range.from() + block.from(), range.from() + block.to(), z);
      }

      @Override
      public void draw(int step, NeuronBlock block, float[] z) {
        field.draw(trial, 0, step, range.from() + block.from(), range.from() + block.to(), z);
      }

      @Override
      public Optional<NoiseCounter> counter() {
        return Optional.of(field.counter(trial, 0));
      }
    };
  }

  @Override
  public StimulusRows stimulus(NeuronRange range) {
    return definition.stimulus().rows(range);
  }

  @Override
  public NeuronTable targets() {
    return definition.targets();
  }

  @Override
  public int trial() {
    return definition.number();
  }

  @Override
  public double guidance() {
    return guidance;
  }

  @Override
  public Optional<NeuronPerturbation> perturbation() {
    return Optional.ofNullable(definition.perturbation());
  }

  /** All spikes of the feed-forward neurons that are not silenced. They are kept, so the trial does not draw them again. */
  public SimulatedSpikes inputSpikes() {
    if (kept == null) {
      SimulatedSpikes known = draws.inputSpikes;
      SimulatedSpikes all = known == null ? drawAllSpikes() : known;
      draws.inputSpikes = all;
      NeuronPerturbation change = definition.perturbation();
      kept = change == null || change.silenced().length() <= constants.neurons() ? all : withoutSilenced(all, change);
    }
    return kept;
  }

  private SimulatedSpikes drawAllSpikes() {
    SimulatedSpikes.Builder all = new SimulatedSpikes.Builder();
    int last = firing.length == 0 ? 0 : time.steps();
    for (int step = time.silentSteps() + 1; step <= last; step++) {
      all.add(step, constants.neurons(), firing, source().draw(step, firing));
    }
    return all.build();
  }

  private static SimulatedSpikes withoutSilenced(SimulatedSpikes all, NeuronPerturbation change) {
    SimulatedSpikes.Builder others = new SimulatedSpikes.Builder();
    for (int spike = 0; spike < all.size(); spike++) {
      if (!change.silences(all.steps()[spike], all.neurons()[spike])) {
        others.add(all.steps()[spike], all.neurons()[spike]);
      }
    }
    return others.build();
  }

  @Override
  public void feedForwardSpikes(int step, SpikeList spikes) {
    if (kept == null) {
      draw(step, spikes);
      return;
    }
    int spike = step == nextStep ? nextSpike : kept.firstAfter(step - 1);
    for (; spike < kept.size() && kept.steps()[spike] == step; spike++) {
      spikes.add(kept.neurons()[spike]);
    }
    nextStep = step + 1;
    nextSpike = spike;
  }

  private InputFiring source() {
    if (source == null) {
      source = InputFiring.of(firingKind, time, definition.feedForwardRates(), streams.feedForward(), trial());
    }
    return source;
  }

  private void draw(int step, SpikeList spikes) {
    int count = source().draw(step, firing);
    NeuronPerturbation change = definition.perturbation();
    for (int i = 0; i < count; i++) {
      int neuron = constants.neurons() + firing[i];
      if (change == null || !change.silences(step, neuron)) {
        spikes.add(neuron);
      }
    }
  }

  @Override
  public void expectedSpikes(int step, double[] expected) {
    Arrays.fill(expected, 0);
    definition.feedForwardRates().rows()[time.feedForwardRow(step)].addTo(expected, time.dtMs() / 1000);
  }
}
