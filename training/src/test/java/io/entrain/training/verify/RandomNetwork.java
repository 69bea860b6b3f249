package io.entrain.training.verify;

import io.entrain.cell.GlifModel;
import io.entrain.config.Precision;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.TrialInputs;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A network of up to 100 neurons and the inputs of its trials, for tests. The seed determines the number of neurons, synapses, feed-forward
 * neurons and tasks, the cell model, the noise, the timing, the precision, and how P is kept.
 */
public final class RandomNetwork {
  private static final List<String> LEARN_EVERY = List.of("0.1 ms", "1 ms", "2.5 ms", "5 ms", "7.5 ms");
  private static final List<String> DELAYS = List.of("0.1 ms", "0.7 ms", "1 ms", "2.3 ms");
  private static final List<String> NOISE = List.of("voltage", "current");

  /** P in double precision, or the gain without P. In both, the results agree with the equations to double precision. */
  private static final List<String> EXACT = List.of("PPrecision = float64", "PCompute = small, PHistory = \"4*learn_every\"");

  private static final List<String> ROUNDED =
      List.of("PPrecision = float32", "PPrecision = float16", "PPrecision = int16, PScale = 16384");

  private final CaseParameters parameters;
  private final CaseInputs inputs;
  private final CaseModel builder;
  private final NetworkModel model;
  private final String description;

  public RandomNetwork(long seed) {
    this(seed, "");
  }

  /** A network with some parameters that do not depend on the seed, such as {@code LX = 0}. */
  public RandomNetwork(long seed, String fixed) {
    this(seed, fixed, false);
  }

  private RandomNetwork(long seed, String fixed, boolean exact) {
    SplittableRandom random = new SplittableRandom(seed);
    int neurons = random.nextInt(1, 101);
    Precision precision = random.nextBoolean() || exact ? Precision.FLOAT64 : Precision.FLOAT32;
    int feedForward = random.nextBoolean() ? 0 : random.nextInt(Math.min(neurons, 6) + 1);
    int tasks = random.nextInt(1, 4);
    String text =
        String.join(
            ", ",
            "Ncells = " + neurons,
            "Ne = " + (neurons + 1) / 2,
            "LX = " + feedForward,
            "K = " + random.nextInt(7),
            "noise_model = " + any(NOISE, random),
            "learning = " + (seed % 2 == 0 ? "balanced" : "original"),
            "penlambda = 0.8", // larger than by default, so that P fits into 16 bits
            "learn_every = " + any(LEARN_EVERY, random),
            "synaptic_delay = " + any(DELAYS, random),
            "penmu = " + any(List.of("0.01", "0"), random),
            exact || random.nextBoolean() ? any(EXACT, random) : any(ROUNDED, random),
            fixed);
    parameters = RandomInputs.parameters(tasks, text);
    inputs = new RandomInputs(seed).draw(parameters);
    builder = new CaseModel(parameters, inputs, precision);
    model = builder.build();
    String cells =
        inputs.cells().model() instanceof GlifModel glif
            ? "GLIF%s%s with %d currents".formatted(
                glif.spikeAdaptation().isPresent() ? ", adapting to spikes" : "",
                glif.voltageAdaptation().isPresent() ? ", adapting to the potential" : "",
                glif.afterSpikeCurrents().size())
            : "LIF";
    description = "seed " + seed + ": " + tasks + " tasks, " + cells + ", " + text;
  }

  /** A network whose P, if it has one, is in double precision. */
  static RandomNetwork exact(long seed) {
    return new RandomNetwork(seed, "", true);
  }

  private static String any(List<String> values, SplittableRandom random) {
    return values.get(random.nextInt(values.size()));
  }

  public NetworkModel model() {
    return model;
  }

  /** Inputs of a trial; {@code trial} is 0, 1 or 2. */
  public TrialInputs inputs(int trial) {
    return builder.trial(trial);
  }

  CaseParameters parameters() {
    return parameters;
  }

  CaseInputs inputs() {
    return inputs;
  }

  @Override
  public String toString() {
    return description;
  }
}
