package io.entrain.training.experiment;

import io.entrain.config.ConfigException;
import io.entrain.config.loading.GivenSettings;
import io.entrain.files.AtomicFile;
import io.entrain.network.SynapseTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Initialises a data directory with the files of another one that has the same parameters, but with other targets and initial weights. */
public final class ExperimentCopy {
  /** The files that are written anew, or describe the original weights. Those of the parameters and the provenance contain paths. */
  private static final Set<String> REPLACED = Set.of(
      ExperimentFiles.PLASTIC_INDEX, ExperimentFiles.PLASTIC_WEIGHTS, ExperimentFiles.TARGETS, ExperimentFiles.PARAMETERS,
      GivenSettings.FILE_NAME, ExperimentFiles.OPTIONS, ExperimentFiles.PROVENANCE, ExperimentFiles.TRIAL_CURRENTS,
      ExperimentFiles.TASK, ExperimentFiles.TASK_TRIALS,
      ExperimentFiles.CHANGE_PENALTY, ExperimentFiles.STIMULATIONS, ExperimentFiles.SIGNALS);

  private ExperimentCopy() {}

  /**
   * Writes the copy, all or nothing. The caller must hold the lock of the target.
   *
   * @param changed the experiment of the original, with other targets, plastic weights, penalty, trial currents and stimulations
   * @param warnings receives where the results of an earlier network in the target have gone
   * @param otherFiles writes files that become valid together with the copy
   * @throws ConfigException if the parameters of the two directories differ
   */
  public static void write(
      Path original, Experiment changed, ExperimentDirectory target, Consumer<String> warnings, Consumer<ExperimentFiles> otherFiles) {
    if (!target.loaded().experiment().digest().equals(changed.config().digest())) {
      throw new ConfigException(target.path() + ": its parameters have changed while it was initialised; run the command again");
    }
    target.files().replace(warnings, files -> {
      ExperimentFiles.ALL.stream().filter(name -> !REPLACED.contains(name) && Files.exists(original.resolve(name)))
          .forEach(name -> AtomicFile.copy(original.resolve(name), files.path(name)));
      SynapseTable plastic = changed.model().plasticSynapses();
      files.writePlastic(plastic, SharedInputs.of(changed.config(), plastic));
      files.writeTargets(changed.tasks().stream().map(TaskTables::targets).toList());
      changed.trialCurrents().ifPresent(currents -> TrialCurrentsFile.write(files, currents));
      Optional.ofNullable(changed.model().changePenalty()).ifPresent(files::writeChangePenalty);
      if (changed.hasStimulations()) {
        files.writeStimulations(changed.stimulations());
      }
      if (!changed.signalTrials().isEmpty()) {
        SignalTrials.write(files, changed.signalTrials());
        files.writeFeedForwardRates(changed.tasks().stream().map(TaskTables::feedForwardRates).toList());
      }
      files.writeParameters(target.loaded());
      otherFiles.accept(files);
      return target;
    });
  }
}
