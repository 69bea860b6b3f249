package io.entrain.job.learning;

import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.random.RandomStream;
import io.entrain.recordings.TrialArray;
import io.entrain.request.NeuronList;
import io.entrain.request.TrainTaskRequest;
import io.entrain.training.experiment.TaskTrials;
import io.entrain.training.readout.ChoiceRule;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The trials of a task, checked and divided.
 *
 * @param wanted NaN where nothing is asked
 * @param heldOut the trials that are not learned, from 0 and ascending
 */
record TaskData(TrialArray inputs, TrialArray wanted, List<String> inputNames, List<String> outputNames, int[] heldOut, ChoiceRule choice) {
  static final String OUTPUTS = "outputs";

  /** Time and memory of the teacher grow with the channels and with the length of a trial. */
  private static final int MAX_CHANNELS = 512;
  private static final int MAX_TRIAL_MS = 100_000;

  /** The sum of the squares of all wanted outputs must be finite in single precision. */
  private static final double MAX_OUTPUT = 1e12;

  /** Throws a {@link ConfigException} if the arrays are no task. */
  static TaskData of(TrainTaskRequest request, TrialArray inputs, TrialArray wanted) {
    if (inputs.trials().size() != wanted.trials().size() || inputs.steps() != wanted.steps()) {
      throw new ConfigException(
          "`inputs` has the shape %s, but `outputs` has %s: both must have the same trials and steps"
              .formatted(inputs.shape(), wanted.shape()));
    }
    if (Math.max(inputs.channels(), wanted.channels()) > MAX_CHANNELS || (long) inputs.steps() * request.stepMs() > MAX_TRIAL_MS) {
      throw new ConfigException(
          "`inputs` has the shape %s, and `outputs` has %s: each must have at most %d channels, and trials of at most %d s"
              .formatted(inputs.shape(), wanted.shape(), MAX_CHANNELS, MAX_TRIAL_MS / 1000));
    }
    TaskTrials.requireUsable(inputs);
    wanted.require(OUTPUTS, value -> !(Math.abs(value) > MAX_OUTPUT), "must be a finite number below 1e12, or NaN where nothing is asked");
    TaskData data = new TaskData(
        inputs, wanted, names("input_names", request.inputNames, inputs), names("output_names", request.outputNames, wanted),
        heldOut(request, inputs.trials().size()), Choices.rule(request.choice, wanted));
    data.requireAsked();
    return data;
  }

  private static List<String> names(String option, List<String> given, TrialArray array) {
    List<String> names = given.stream().map(String::strip).toList();
    if (names.isEmpty()) {
      return IntStream.rangeClosed(1, array.channels()).mapToObj(String::valueOf).toList();
    } else if (names.size() != array.channels() || names.stream().filter(name -> !name.isEmpty()).distinct().count() < names.size()) {
      throw new ConfigException(
          "`%s`: must be %d different names without commas, one for each channel".formatted(option, array.channels()));
    }
    return names;
  }

  /** Random trials do not depend on the seed, so that the scores of several networks are those of the same trials. */
  private static int[] heldOut(TrainTaskRequest request, int trials) {
    int[] chosen;
    if (request.heldOutTrials == null) {
      int usual = Math.min(trials / TrainTaskRequest.HELD_OUT_DIVISOR, TrainTaskRequest.MAX_DEFAULT_HELD_OUT);
      int count = Objects.requireNonNullElse(request.heldOut, usual);
      if (count >= trials) {
        throw new ConfigException("`held_out` %d: must be below the number of trials, %d".formatted(count, trials));
      }
      chosen = Arrays.copyOf(RandomStream.of(0, "held-out trials").sequence(0, 0).nextPermutation(trials), count);
    } else {
      chosen = listed(request.heldOutTrials, trials);
    }
    Arrays.sort(chosen);
    return chosen;
  }

  private static int[] listed(String text, int trials) {
    String rule = "`held_out_trials`: must be some of the %d trials, each once, such as 1:%d if they count from 1"
        .formatted(trials, Math.max(1, trials / TrainTaskRequest.HELD_OUT_DIVISOR));
    int[] listed;
    try {
      listed = NeuronList.parse("", text);
    } catch (ConfigException e) {
      throw new ConfigException(rule, e);
    }
    if (listed.length >= trials || IntStream.of(listed).filter(trial -> trial < trials).distinct().count() < listed.length) {
      throw new ConfigException(rule);
    }
    return listed;
  }

  private void requireAsked() {
    float[] first = new float[wanted.channels()];
    Arrays.fill(first, Float.NaN);
    boolean varies = false;
    for (float[] trial : wanted.select(training()).trials()) {
      for (int at = 0; at < trial.length; at++) {
        int channel = at % first.length;
        first[channel] = Float.isNaN(first[channel]) ? trial[at] : first[channel];
        varies |= !Float.isNaN(trial[at]) && trial[at] != first[channel];
      }
    }
    int[] unasked = Indices.where(first.length, channel -> Float.isNaN(first[channel]));
    if (unasked.length > 0) {
      String which = unasked.length == first.length ? "all values are" : "channel %d, counted from 1, is".formatted(unasked[0] + 1);
      throw new ConfigException("`outputs`: " + which + " NaN in the training trials, so nothing is asked");
    } else if (!varies) {
      throw new ConfigException("`outputs`: each channel has only one value in the training trials, so there is nothing to learn");
    }
  }

  /** The trials that are learned. */
  int[] training() {
    BitSet others = new BitSet();
    IntStream.of(heldOut).forEach(others::set);
    return Indices.where(inputs.trials().size(), trial -> !others.get(trial));
  }

  /** The trials that the network keeps and is scored in: the held-out ones, or else some of the training trials. */
  int[] scored() {
    int trials = inputs.trials().size();
    return heldOut.length > 0 ? heldOut : Vectors.evenlySpaced(trials, Math.min(trials, TrainTaskRequest.MAX_DEFAULT_HELD_OUT));
  }

  /** The wanted outputs of the scored trials, each as {@code [step][channel]}. */
  List<float[][]> scoredOutputs() {
    return IntStream.of(scored()).mapToObj(wanted::rows).toList();
  }
}
