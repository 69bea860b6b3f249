package io.entrain;

import io.entrain.files.Json;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.request.OptionGroup;
import io.entrain.request.PerturbRequest;
import io.entrain.training.checkpoint.RestorePoint;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A change to some neurons, synapses or inputs, and how it is tested. Begin with {@link #silence}, {@link #drive}, {@link #cut},
 * {@link #shift}, {@link #strength} or {@link #mix}; the other methods change this object and return it. By default, the change lasts for
 * the whole trial, and the {@linkplain Entrain default checkpoint} is tested in {@value PerturbRequest#DEFAULT_TRIALS} pairs of trials.
 *
 * <p>Neurons are chosen by a condition on the columns of {@code neurons.csv}, on {@code neuron} (from 1) and {@code excitatory}, such as
 * {@code area == "ALM"}; or as a percentage, such as {@code 10%}.
 */
public final class Perturbation {
  private final PerturbRequest request = new PerturbRequest();

  private Perturbation(Change change) {
    String[] optionAndValue = change.text().split(" ", 2);
    request.change = Json.read(Json.of(Map.of(optionAndValue[0], optionAndValue[1])), PerturbRequest.Change.class);
  }

  /** Neurons fire no spikes. */
  public static Perturbation silence(String neurons) {
    return new Perturbation(new Change.Silence(neurons));
  }

  /** Neurons receive a current in addition, in units of the threshold. */
  public static Perturbation drive(String neurons, double current) {
    return new Perturbation(new Change.Drive(neurons, current));
  }

  /** Synapses have no effect. They are chosen by a condition on both neurons, such as {@code from.area == "TH" && to.area == "ALM"}. */
  public static Perturbation cut(String synapses) {
    return new Perturbation(new Change.Cut(synapses));
  }

  /**
   * An event comes later than in the learned trials, or earlier if {@code laterMs} is negative; what follows moves with it. For networks
   * that have learned recorded trials.
   */
  public static Perturbation shift(String event, double laterMs) {
    return new Perturbation(new InputChange.Shift(event, laterMs));
  }

  /** An event is weaker than in the learned trials; with the strength 0 it is left out, and with 1 it is as it was. */
  public static Perturbation strength(String event, double strength) {
    return new Perturbation(new InputChange.Strength(event, strength));
  }

  /**
   * A condition between those that the network has learned.
   *
   * @param shares share of each task, which add up to 1; tasks are named by their number, from 1, or by a value in their condition
   */
  public static Perturbation mix(Map<String, Double> shares) {
    return new Perturbation(new InputChange.Mix(shares));
  }

  /**
   * The change begins and ends at these times, such as {@code 0.2s} after the event that the recorded trials are aligned to, or
   * {@code go-100ms}. Without recorded trials, 0 is the end of the stimulus. Synapses can be cut only for the whole trial.
   *
   * @param begin null: with the trial
   * @param end null: with the trial
   */
  public Perturbation between(@Nullable String begin, @Nullable String end) {
    request.from = begin;
    request.to = end;
    return this;
  }

  /** Number of pairs of trials of each task. A network that has learned a task has by default one for each of its inputs. */
  public Perturbation trials(int number) {
    request.trials = number;
    return this;
  }

  /** Also perturbs this number of random sets of other neurons, of the same size and mean rate. */
  public Perturbation controls(int number) {
    request.controls = number;
    return this;
  }

  /**
   * For a network that has learned a task: the trials take these inputs in turn, in place of the held-out ones.
   *
   * @param file an array by trial, time and channel
   * @param wanted such an array with the wanted outputs, and NaN where nothing is asked; null: they are not known
   */
  public Perturbation inputs(Path file, @Nullable Path wanted) {
    request.task.inputs = file;
    request.task.wanted = wanted;
    return this;
  }

  /** The trials of a task choose by their mean outputs between these times, such as {@code 1.2s}, and not while these are asked. */
  public Perturbation choiceWindow(String begin, String end) {
    request.task.choiceWindow = begin + ":" + end;
    return this;
  }

  /** Tests a certain checkpoint: {@code latest}, {@code best}, or the number of its loop. */
  public Perturbation restore(String checkpoint) {
    request.restore = RestorePoint.of(checkpoint).text();
    return this;
  }

  /** Also saves the spikes of all neurons, which {@link Entrain#compare} needs. */
  public Perturbation saveSpikes() {
    request.spikes = "all";
    return this;
  }

  /** The converted recording that the network has learned, if it is no longer where the fit has found it. The ranges need it. */
  public Perturbation recording(Path file) {
    request.recording = file;
    return this;
  }

  PerturbRequest request(Path directory) {
    PerturbRequest located = OptionGroup.copy(request);
    located.directory = directory;
    return located;
  }
}
