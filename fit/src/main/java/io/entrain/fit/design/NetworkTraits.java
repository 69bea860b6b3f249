package io.entrain.fit.design;

import io.entrain.config.ExperimentConfig;
import io.entrain.recordings.Stimulation;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import java.util.List;

/**
 * The properties of a network on which its {@link FitDesign} depends. They come from its parameters, because users can change any of them.
 *
 * @param balanced whether the network has static synapses
 * @param bounded whether its plastic weights have bounds
 * @param feedForward the number of its input neurons
 * @param coupled whether its weights begin with the couplings of the recording
 * @param stimulations those of the recording, whether they are learned or predicted
 */
public record NetworkTraits(
    boolean balanced, boolean bounded, int feedForward, boolean coupled, List<Stimulation> stimulations) {
  /** The traits of a network whose parameter file is still to be generated. */
  public static NetworkTraits generated(boolean coupled) {
    return new NetworkTraits(false, false, 0, coupled, List.of());
  }

  /** The traits of an initialised network. */
  public static NetworkTraits of(ExperimentDirectory directory) {
    return of(directory.loaded().experiment(), directory.files().keepsRecurrentWeights(), ExperimentFiles.stimulations(directory.path()));
  }

  /** The traits of a network with these parameters. */
  public static NetworkTraits of(ExperimentConfig config, boolean coupled, List<Stimulation> stimulations) {
    return new NetworkTraits(
        config.dynamics().synapses().k() > 0, config.dynamics().learning().bounds().exist(), config.population().feedForward(), coupled,
        stimulations);
  }

  /** Whether the network is to reproduce the recorded effects of a stimulation, by its initial weights or by training. */
  public boolean learnsStimulations() {
    return stimulations.stream().anyMatch(Stimulation::learned);
  }

  /** Whether tasks with a stimulation are trained. */
  public boolean trainsStimulations() {
    return stimulations.stream().anyMatch(stimulation -> Experiment.isTrained(stimulation, coupled));
  }
}
