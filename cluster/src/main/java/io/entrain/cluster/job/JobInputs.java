package io.entrain.cluster.job;

import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.transfer.RootFiles;
import io.entrain.cluster.transfer.SentParameters;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.files.SafeText;
import io.entrain.job.variant.SweptParameter;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.EmbedRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.InitRequest;
import io.entrain.request.PerturbRequest;
import io.entrain.request.Submittable;
import io.entrain.request.SweepRequest;
import io.entrain.request.TestRequest;
import io.entrain.request.TrainTaskRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Checks what a job reads and where it writes, when it is submitted and again when it starts. Whoever submits it can fetch the directory
 * of a job and read its messages, so a job must not reach hidden files, directories with other content, or anything outside the root.
 */
public final class JobInputs {
  private static final int MAX_SWEPT_NETWORKS = 10_000;

  private JobInputs() {}

  /**
   * Checks a job, and returns it with the paths of its files on this machine.
   *
   * @param directory its data directory, resolved below the root; it need not exist for a fit
   * @throws ConfigException if the job may not run
   */
  public static Job resolve(Job job, Path directory, ConfinedRoots roots) {
    Submittable request = job.in(directory);
    request.check();
    RootFiles files = new RootFiles(roots);
    requireDataDirectory(job, directory, files);
    settings(request).forEach(settings -> SentParameters.check(directory, settings));
    if (request instanceof PerturbRequest perturb && perturb.perturbations != null
        && !perturb.perturbations.toString().toLowerCase(Locale.ROOT).endsWith(".csv")) {
      throw new ConfigException("perturbations = " + SafeText.quoted(perturb.perturbations.toString()) + ": must end with .csv");
    }
    return job.withFiles(
        name -> files.file(name)
            .orElseThrow(
                () -> new ConfigException(SafeText.quoted(name) + ": the nodes have no such file below " + roots.roots().getFirst()))
            .toString());
  }

  /** The parameters that a job sets besides those in the files of its directory. Each element must be valid on its own. */
  private static List<GivenSettings> settings(Submittable request) {
    return switch (request) {
      case SweepRequest sweep -> Stream.concat(Stream.of(GivenSettings.NONE), sweptSettings(sweep)).toList();
      case InitRequest init -> List.of(new GivenSettings("set", init.set));
      case EmbedRequest embed -> List.of(new GivenSettings("set", embed.set));
      case FitRequest fit -> List.of(new GivenSettings("set", fit.spec.set));
      case CrossValidateRequest all -> List.of(new GivenSettings("set", all.choices.set));
      case TestRequest _,PerturbRequest _,TrainTaskRequest _ -> List.of(GivenSettings.NONE);
    };
  }

  private static Stream<GivenSettings> sweptSettings(SweepRequest sweep) {
    List<SweptParameter> parameters = SweptParameter.ofOptions(sweep.set, null);
    double networks = Objects.requireNonNullElse(sweep.seeds, 1);
    for (SweptParameter parameter : parameters) {
      networks *= parameter.settings().size();
    }
    if (networks > MAX_SWEPT_NETWORKS) {
      throw new ConfigException("%s: the sweep has %.0f networks: must have at most %d".formatted(Job.FIELD, networks, MAX_SWEPT_NETWORKS));
    }
    return parameters.stream().flatMap(parameter -> parameter.settings().stream())
        .map(setting -> new GivenSettings("set", List.of(setting.line())));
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
