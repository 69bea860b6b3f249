package io.entrain.cluster.job;

import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.transfer.RootFiles;
import io.entrain.cluster.transfer.SentParameters;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.SafeText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Checks what a job reads and where it writes, when it is submitted and again when it starts. Whoever submits it can fetch the directory
 * of a job and read its messages, so a job must not reach hidden files, directories with other content, or anything outside the root.
 */
public final class JobInputs {
  private JobInputs() {}

  /**
   * Checks a job, and returns it with the paths of its files on this machine.
   *
   * @param directory its data directory, resolved below the root; it need not exist for a fit
   * @throws ConfigException if the job may not run
   */
  public static Job resolve(Job job, Path directory, ConfinedRoots roots) {
    RootFiles files = new RootFiles(roots);
    requireDataDirectory(job, directory, files);
    job.settings().forEach(settings -> SentParameters.check(directory, settings));
    if (job instanceof Job.Perturb perturb && perturb.perturbations() != null
        && !perturb.perturbations().toLowerCase(Locale.ROOT).endsWith(".csv")) {
      throw new ConfigException("perturbations = " + SafeText.quoted(perturb.perturbations()) + ": must end with .csv");
    }
    return job.withFiles(
        name -> files.file(name)
            .orElseThrow(
                () -> new ConfigException(SafeText.quoted(name) + ": the nodes have no such file below " + roots.roots().getFirst()))
            .toString());
  }

  private static void requireDataDirectory(Job job, Path directory, RootFiles files) {
    if (!files.isVisible(directory)) {
      throw new ConfigException(directory + ": must not be hidden");
    }
    if (Files.exists(directory.resolve(ConfigLoader.FILE_NAME)) || Files.exists(directory.resolve(RunRequest.JOB_FOLDER))) {
      return; // a fit in the queue may still have to write the parameters
    }
    if (!job.createsDirectory()) {
      throw new ConfigException(directory + ": the nodes have no such directory with an " + ConfigLoader.FILE_NAME);
    }
    if (!files.isEmptyOrSent(directory)) {
      throw new ConfigException(directory + ": contains other files, but no " + ConfigLoader.FILE_NAME + "; give a new directory");
    }
  }
}
