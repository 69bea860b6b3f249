package io.entrain.training.experiment;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.FeedForwardFiring;
import io.entrain.config.NoiseGenerator;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.engine.simulation.TableNoise;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.input.FluctuatingCurrents;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.random.NoiseCounter;
import io.entrain.random.NormalField;
import io.entrain.random.RandomStream;
import io.entrain.random.UniformField;
import io.entrain.random.UniformLimits;
import io.entrain.recordings.Stimulation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Generates random initial potentials and noise for a trial. They depend only on the seed, the kind of trial and its number. Neurons that
 * were stimulated in the trials of the task are held at their targets, or get the current of the stimulation.
 */
public final class RandomTrialInputs implements TrialInputs {
  private static final int[] NO_SPIKES = {};

  private final NeuronConstants constants;
  private final RandomStream potentials;
  private final RandomStream noise;
  private final NoiseGenerator generator;
  private final long seed;
  private final String kind;
  private final int trial;
  private final TaskTables tables;
  private final double guidance;
  private final Optional<NeuronPerturbation> perturbation;
  private final UniformField uniforms;
  private final int[] firing;

  /** Probability of a spike of each feed-forward neuron in a step that uses row {@code probabilitiesRow} of their rates. */
  private final UniformLimits probabilities;

  /** The rates of all feed-forward neurons in that row, if some of them are 0. */
  private final RealArray ratesOfRow;
  /** Null if feed-forward neurons fire Poisson spikes. */
  private final @Nullable RegularSpikes regular;

  private int probabilitiesRow = -1;

  /** The trial whose trial currents this one has: itself, or an earlier one, with the opposite sign. */
  private int currentsTrial;
  private final int neurons;
  private final TimeConfig time;
  private final double probabilityPerHz;

  /** The feed-forward neurons that fire in each step, as far as they have been drawn; null if they are not kept. */
  private int @Nullable [][] kept;

  /**
   * @param kind kind of trial; selects the random streams
   * @param trial number of the trial within its kind
   */
  public RandomTrialInputs(ExperimentConfig config, NeuronConstants constants, String kind, int trial, TaskTables tables) {
    this(config, constants, kind, trial, tables, 0, tables.stimulation().map(stimulation -> stimulating(config, stimulation, false)));
  }

  /** As above, with a change to some neurons. Feed-forward neurons have the numbers after those of the others. */
  public RandomTrialInputs(
      ExperimentConfig config, NeuronConstants constants, String kind, int trial, TaskTables tables, NeuronPerturbation perturbation) {
    this(config, constants, kind, trial, tables, 0, Optional.of(perturbation));
  }

  /**
   * As above, for a loop of training, in which neurons see a part of their target; see {@link TrialInputs#guidance}. It holds stimulated
   * neurons even if they get a current in tests, because their targets include this current, which their synapses must not learn.
   */
  public RandomTrialInputs(
      ExperimentConfig config, NeuronConstants constants, String kind, int trial, TaskTables tables, double guidance) {
    this(config, constants, kind, trial, tables, guidance, tables.stimulation().map(stimulation -> stimulating(config, stimulation, true)));
  }

  private RandomTrialInputs(
      ExperimentConfig config,
      NeuronConstants constants,
      String kind,
      int trial,
      TaskTables tables,
      double guidance,
      Optional<NeuronPerturbation> perturbation) {
    this.constants = constants;
    this.potentials = RandomStream.of(config.seed(), kind + "-potential");
    this.noise = RandomStream.of(config.seed(), kind + "-noise");
    this.generator = config.dynamics().noise().generator();
    this.seed = config.seed();
    this.kind = kind;
    this.trial = trial;
    this.currentsTrial = trial;
    this.tables = tables.signals().map(trials -> trials.select(tables, trial)).orElse(tables);
    this.guidance = guidance;
    this.perturbation = perturbation;
    uniforms = new UniformField(RandomStream.of(config.seed(), kind + "-feed-forward"));
    firing = new int[config.population().feedForward()];
    neurons = config.population().neurons();
    time = config.time();
    probabilityPerHz = config.time().dtMs() / 1000;
    probabilities = new UniformLimits(firing.length, probabilityPerHz);
    ratesOfRow = RealArray.allocate(config.numerics().state(), firing.length);
    regular = config.dynamics().learning().feedForwardFiring() == FeedForwardFiring.REGULAR ? regularSpikes() : null;
  }

  private RegularSpikes regularSpikes() {
    double[] phases = new double[firing.length];
    uniforms.draw(trial, 0, phases);
    return new RegularSpikes(time, tables.feedForwardRates(), phases);
  }

  private static NeuronPerturbation stimulating(ExperimentConfig config, Stimulation stimulation, boolean training) {
    TimeConfig time = config.time();
    int first = time.stimOffStep() + time.steps(stimulation.fromMs()) + 1;
    int last = time.stimOffStep() + time.steps(stimulation.toMs());
    if (training || stimulation.current().isEmpty()) {
      return NeuronPerturbation.holding(first, last, stimulation.neurons(), config.population().neurons());
    }
    double[] drive =
        Vectors.of(config.population().neurons(), neuron -> stimulation.stimulates(neuron) ? stimulation.current().getAsDouble() : 0);
    return new NeuronPerturbation(first, last, drive, new BitSet());
  }

  @Override
  public void initialPotentials(NeuronRange range, double[] v0) {
    double[] normals = potentials.firstNormals(range.from(), range.to(), trial);
    for (int i = 0; i < normals.length; i++) {
      v0[i] = constants.cell().initialPotential(range.from() + i, normals[i]);
    }
  }

  @Override
  public Optional<double[]> constantInput(NeuronRange range) {
    return tables.trialCurrents().map(currents -> {
      double[] input = currents.draw(seed, kind, currentsTrial, range);
      Arrays.setAll(input, i -> constants.synapses().externalInput()[range.from() + i] + sign() * input[i]);
      return input;
    });
  }

  @Override
  public Optional<FluctuatingCurrents> fluctuatingInput(NeuronRange range) {
    return tables.trialCurrents().filter(TrialCurrents::fluctuates)
        .map(currents -> new FluctuatingCurrents(currents, seed, kind, currentsTrial, sign(), range, time.dtMs()));
  }

  private int sign() {
    return currentsTrial == trial ? 1 : -1;
  }

  /**
   * Gives pairs of trials opposite trial currents (antithetic variates), which makes means over trials far less noisy. Returns this object.
   *
   * @param distance between the numbers of the trials of a pair
   */
  public RandomTrialInputs antithetic(int distance) {
    currentsTrial = trial - trial / distance % 2 * distance;
    return this;
  }

  /** The model of the currents that vary between trials; empty if there are none. */
  public Optional<TrialCurrents> trialCurrents() {
    return tables.trialCurrents();
  }

  @Override
  public NoiseSource noise(NeuronRange range) {
    if (generator == NoiseGenerator.TABLE) {
      return new TableNoise(noise, trial, range);
    }
    NormalField field = new NormalField(noise);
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
    return tables.stimulus().rows(range);
  }

  @Override
  public NeuronTable targets() {
    return tables.targets();
  }

  @Override
  public int trial() {
    return trial;
  }

  @Override
  public double guidance() {
    return guidance;
  }

  @Override
  public Optional<NeuronPerturbation> perturbation() {
    return perturbation;
  }

  /** Keeps the feed-forward spikes from now on, for a trial in which they are asked for several times. Returns this object. */
  public RandomTrialInputs keepingSpikes() {
    kept = firing.length == 0 ? null : new int[time.steps() + 1][];
    return this;
  }

  @Override
  public void feedForwardSpikes(int step, SpikeList spikes) {
    if (kept == null) {
      add(step, firing, draw(step), spikes);
      return;
    }
    if (kept[step] == null) {
      int count = draw(step);
      kept[step] = count == 0 ? NO_SPIKES : Arrays.copyOf(firing, count);
    }
    add(step, kept[step], kept[step].length, spikes);
  }

  /** Returns the number of neurons in {@link #firing}. */
  private int draw(int step) {
    if (regular != null) {
      return regular.draw(step, firing);
    }
    int row = time.feedForwardRow(step);
    if (row != probabilitiesRow) {
      probabilities.setRates(tables.feedForwardRates().rows()[row].dense(ratesOfRow));
      probabilitiesRow = row;
    }
    return uniforms.drawBelow(probabilities, trial, step, firing);
  }

  private void add(int step, int[] fired, int count, SpikeList spikes) {
    NeuronPerturbation change = perturbation.orElse(null);
    for (int i = 0; i < count; i++) {
      int neuron = neurons + fired[i];
      if (change == null || !change.silences(step, neuron)) {
        spikes.add(neuron);
      }
    }
  }

  @Override
  public void expectedSpikes(int step, double[] expected) {
    Arrays.fill(expected, 0);
    tables.feedForwardRates().rows()[time.feedForwardRow(step)].addTo(expected, probabilityPerHz);
  }
}
