package io.entrain.request;

import io.entrain.config.ConfigException;
import io.entrain.fit.teacher.Teacher;
import io.entrain.recordings.SignalLayout;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Trains a network to produce wanted outputs from inputs. */
@Command(
    name = "train-task",
    description = {
      "Train a network on a task, from its inputs and its wanted outputs.",
      "Trains a rate network by gradients, copies its weights to spiking neurons, and scores these in held-out single trials.",
      "The same command returns the stored result, or begins again with the same seed if it was interrupted."
    },
    footer = {
      "  entrain train-task my-task --inputs inputs.npy --outputs outputs.npy",
      "  entrain train-task my-task --inputs task.mat --outputs task.mat --step 20ms --dale --seed 1"
    })
public final class TrainTaskRequest extends Submittable {
  public static final int DEFAULT_NEURONS = 512;

  /** By default, one trial in so many is held out, but no more than the maximum. */
  public static final int HELD_OUT_DIVISOR = 10;
  public static final int MAX_DEFAULT_HELD_OUT = 200;

  /** Every neuron has a synapse from every other one. */
  private static final int MAX_NEURONS = 4096;
  private static final int MAX_BATCHES = 1_000_000;
  private static final int MAX_STEP_MS = 200;
  private static final double DEFAULT_STEP_S = 0.01;

  @Section(Section.MAIN)
  @Option(
      names = "--inputs", paramLabel = "FILE",
      description = "The inputs by trial, time and channel: a file of NumPy, MATLAB or HDF5 with one array, or with one called inputs.")
  public @Nullable Path inputs;

  @Section(Section.MAIN)
  @Option(
      names = "--outputs", paramLabel = "FILE",
      description = "The wanted outputs at the end of each step, with NaN where nothing is asked: one array, or one called outputs.")
  public @Nullable Path outputs;

  @Section(Section.MAIN)
  @Option(
      names = "--step", paramLabel = "T", converter = OptionConverters.Seconds.class,
      description = "Length of a time step of both arrays: a multiple of 5ms, at most " + MAX_STEP_MS + "ms (default: 10ms).")
  public @Nullable Double stepS;

  @Section(Section.MAIN)
  @Option(names = "--dale", description = "Obey Dale's law: the first three quarters of the neurons excite, and the others inhibit.")
  public boolean dale;

  @Section(Section.MAIN)
  @Option(names = "--seed", paramLabel = "N", description = "Seed of all random numbers (default: a new one).")
  public @Nullable Long seed;

  @Option(
      names = "--neurons", paramLabel = "N", converter = OptionConverters.Positive.class,
      description = "Number of neurons, " + Teacher.UNITS + " to " + MAX_NEURONS + " (default: ${DEFAULT-VALUE}). More have less noise.")
  public int neurons = DEFAULT_NEURONS;

  @Option(
      names = "--batches", paramLabel = "N", converter = OptionConverters.Positive.class,
      description = "Usual number of gradient steps, each with 16 trials (default: 2000). An easy task takes down to a third of them, "
          + "and a hard one up to three times as many.")
  public @Nullable Integer batches;

  @Option(
      names = "--held-out", paramLabel = "N", converter = OptionConverters.NotNegative.class,
      description = "Number of random trials that are not learned, and give the score (default: a tenth, at most " + MAX_DEFAULT_HELD_OUT
          + "; 0: learn all, and score in training trials).")
  public @Nullable Integer heldOut;

  @Option(names = "--held-out-trials", paramLabel = "I", description = "Hold out these trials, counted from 1, such as 1801:2000.")
  public @Nullable String heldOutTrials;

  @Option(
      names = "--choice", paramLabel = "RULE",
      description = "What a trial chooses: the sign of the only output, the largest output, or none (default: what the wanted outputs "
          + "suggest).")
  public @Nullable String choice;

  @Option(names = "--input-names", paramLabel = "NAMES", split = ",", description = "Names of the input channels (default: 1, 2, ...).")
  public List<String> inputNames = List.of();

  @Option(names = "--output-names", paramLabel = "NAMES", split = ",", description = "Names of the output channels (default: 1, 2, ...).")
  public List<String> outputNames = List.of();

  @Option(names = "--no-plot", description = "Draw no figure.")
  public boolean noPlot;

  @Option(names = "--format", paramLabel = "F", description = FORMAT_HELP)
  public String format = DEFAULT_FORMAT;

  /** The length of a step, which {@link #check} has found to be a whole number of ms. */
  public int stepMs() {
    return (int) Math.round(1000 * (stepS == null ? DEFAULT_STEP_S : stepS));
  }

  @Override
  public @Nullable String figureFormat() {
    return noPlot ? null : format;
  }

  /** As {@link #check}, for a caller that has the arrays in memory. */
  public void checkWithoutFiles() {
    TrainTaskRequest complete = copy(this);
    complete.inputs = Path.of("");
    complete.outputs = Path.of("");
    complete.check();
  }

  @Override
  void checkTogether() {
    if (inputs == null || outputs == null) {
      throw new ConfigException((inputs == null ? "`inputs`" : "`outputs`") + ": is missing");
    }
    int unitMs = (int) Math.round(1000 * SignalLayout.STEP_S);
    if (stepS != null && !(Math.abs(1000 * stepS - stepMs()) < 1e-3 && stepMs() % unitMs == 0 && stepMs() > 0 && stepMs() <= MAX_STEP_MS)) {
      throw new ConfigException(
          "`step` %s ms: must be a multiple of %d ms, at most %d ms; average or repeat the rows of the arrays to get such steps"
              .formatted((float) (1000 * stepS), unitMs, MAX_STEP_MS));
    }
    if (neurons < Teacher.UNITS || neurons > MAX_NEURONS) {
      throw new ConfigException("`neurons` %d: must be %d to %d".formatted(neurons, Teacher.UNITS, MAX_NEURONS));
    }
    if (batches != null && batches > MAX_BATCHES) {
      throw new ConfigException("`batches` %d: must be at most %d".formatted(batches, MAX_BATCHES));
    }
    if (heldOut != null && heldOutTrials != null) {
      throw new ConfigException("`held_out`, `held_out_trials`: give only one of them");
    }
    if (choice != null && !List.of("sign", "largest", "none").contains(choice)) {
      throw new ConfigException("`choice`: must be sign, largest or none");
    }
  }
}
