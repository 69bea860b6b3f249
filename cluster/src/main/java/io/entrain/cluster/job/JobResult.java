package io.entrain.cluster.job;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.RunRequest;
import io.entrain.comparison.VarianceShare;
import io.entrain.config.ConfigException;
import io.entrain.files.AtomicFile;
import io.entrain.files.Json;
import io.entrain.job.EmbedJob;
import io.entrain.job.InitJob;
import io.entrain.job.PerturbJob;
import io.entrain.job.ScreenJob;
import io.entrain.job.TestJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.FitJob;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.job.learning.TaskScore;
import io.entrain.job.learning.TrainTaskJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.job.variant.NetworkResult;
import io.entrain.training.initialisation.InitReport;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import io.entrain.verdict.EffectVerdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The main numbers of a complete job; its files have the rest. A number that is not known is null. Shares of variance are fractions. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
  @JsonSubTypes.Type(value = JobResult.Initialised.class, name = "init"),
  @JsonSubTypes.Type(value = JobResult.Fitted.class, name = "fit"),
  @JsonSubTypes.Type(value = JobResult.CrossValidated.class, name = "cross-validate"),
  @JsonSubTypes.Type(value = JobResult.Embedded.class, name = "embed"),
  @JsonSubTypes.Type(value = JobResult.TaskTrained.class, name = "train-task"),
  @JsonSubTypes.Type(value = JobResult.Swept.class, name = "sweep"),
  @JsonSubTypes.Type(value = JobResult.Tested.class, name = "test"),
  @JsonSubTypes.Type(value = JobResult.Perturbed.class, name = "perturb")
})
public sealed interface JobResult {
  /** What users must know before they rely on the result. */
  List<Warning> warnings();

  /** The answer, findings, notes and figures, as {@code --output json} has them; null if the result has none. */
  default @Nullable ObjectNode document() {
    return null;
  }

  /** The file in which a data directory keeps the result of a run. */
  static Path file(Path directory, String run) {
    return directory.resolve(RunRequest.JOB_FOLDER).resolve("result-" + run + ".json");
  }

  /** Stores the result in the data directory of its run. NaN and infinite numbers become null. */
  default void write(Path directory, String run) {
    AtomicFile.writeText(file(directory, run), Json.of(this) + "\n");
  }

  /** Of {@code init}: the mean rates in the initial pass. */
  record Initialised(int tasks, @Nullable Double excitatoryRateHz, @Nullable Double inhibitoryRateHz, List<Warning> warnings)
      implements JobResult {
    static Initialised of(InitJob.Result result) {
      InitReport report = result.report();
      return new Initialised(report.tasks(), report.excitatoryRateHz(), report.inhibitoryRateHz(), result.warnings());
    }
  }

  /**
   * The score of a fit.
   *
   * @param fold the fold that was held out, from 1; 0: none
   * @param explained the share of the explainable variance that the network explains
   * @param error its standard error, over neurons and conditions
   * @param psthBaseline the share that the PSTH of the training trials explains
   * @param determined whether the weights have passed the connectivity check
   * @param denoisedBaseline the share that the denoised estimate from the training trials explains
   */
  record Score(
      int fold, int checkpointLoop, @Nullable Double explained, @Nullable Double error, @Nullable Double psthBaseline, boolean determined,
      @Nullable Double denoisedBaseline) {}

  /** Of {@code fit}. */
  record Fitted(Score score, List<Warning> warnings, @Nullable ObjectNode document) implements JobResult {
    static Optional<JobResult> of(FitJob.Result result) {
      return result.evaluation().map(evaluation -> {
        Optional<VarianceShare> share =
            evaluation.comparison().map(compared -> compared.results().score()).filter(VarianceShare::hasSignal);
        Score score = new Score(
            evaluation.heldOutFold(), evaluation.loop(),
            share.map(each -> each.explained().value()).orElse(null),
            share.map(each -> each.explained().error()).orElse(null),
            share.map(each -> each.explainedByMean().value()).orElse(null), evaluation.determined(),
            share.map(each -> each.explainedByDenoised().value()).orElse(null));
        return new Fitted(score, result.warnings(), Json.of(result.document().orElseThrow()));
      });
    }
  }

  /**
   * Of {@code cross-validate}.
   *
   * @param fits by fold and then by seed
   * @param explained the mean over folds
   * @param error its standard error, over folds
   */
  record CrossValidated(
      List<Score> fits, @Nullable Double explained, @Nullable Double error, @Nullable Double psthBaseline, List<Warning> warnings,
      @Nullable ObjectNode document)
      implements JobResult {
    static Optional<JobResult> of(CrossValidationJob.Result result) {
      List<Score> fits = result.fits().stream()
          .map(
              fit -> new Score(
                  fit.fold(), fit.checkpointLoop(), fit.explained(), fit.error(), fit.psthBaseline(), fit.determined(),
                  fit.denoisedBaseline()))
          .toList();
      return Optional.ofNullable(result.document()).map(
          document -> new CrossValidated(
              fits, result.explained().mean(), result.explained().error(), result.psthBaseline().mean(),
              result.warnings(), Json.of(document)));
    }
  }

  /** Of {@code embed}. */
  record Embedded(int checkpointLoop, List<Warning> warnings, @Nullable ObjectNode document) implements JobResult {
    static Optional<JobResult> of(EmbedJob.Result result) {
      return Optional.ofNullable(result.evaluation())
          .map(evaluation -> new Embedded(evaluation.weights().loop(), result.warnings(), evaluation.document()));
    }
  }

  /** Of {@code train-task}. {@code control}: the score of a network without recurrence. */
  record TaskTrained(TaskScore network, TaskScore control, List<Warning> warnings, @Nullable ObjectNode document) implements JobResult {
    static JobResult of(TrainTaskJob.Result result) {
      return new TaskTrained(result.summary().network(), result.summary().control(), result.warnings(), Json.of(result.document()));
    }
  }

  /**
   * What test trials have measured in a task, or in a network of a sweep.
   *
   * @param name the number of the task, from 1, or the name of the network
   * @param correlation of the mean current over trials with the target, mean over neurons
   * @param explained the share of the variance of the targets that the network explains
   */
  record Measures(String name, @Nullable Double rateHz, @Nullable Double correlation, @Nullable Double explained) {}

  /** Of {@code sweep}. */
  record Swept(List<Measures> networks, List<Warning> warnings, @Nullable ObjectNode document) implements JobResult {
    /** @throws ConfigException if a network has failed */
    static Optional<JobResult> of(SweepJob.Result result) {
      if (result.networks().stream().anyMatch(network -> network.state() == NetworkResult.State.STOPPED)) {
        return Optional.empty();
      }
      List<NetworkResult> failed = result.networks().stream().filter(network -> network.state() == NetworkResult.State.FAILED).toList();
      if (!failed.isEmpty()) {
        throw new ConfigException(
            "%d of the %d networks have failed; %s: %s".formatted(
                failed.size(), result.networks().size(), failed.getFirst().name(), failed.getFirst().reason()));
      }
      List<Measures> networks = result.networks().stream()
          .map(each -> new Measures(each.name(), each.rateHz(), each.correlation(), each.explained()))
          .toList();
      return Optional.of(new Swept(networks, result.warnings(), Json.of(result.document())));
    }
  }

  /** Of {@code test}. {@code checkpointLoop}: 0 for the untrained network. */
  record Tested(int checkpointLoop, int trials, List<Measures> tasks, List<Warning> warnings, @Nullable ObjectNode document)
      implements JobResult {
    static Tested of(TestJob.Result result) {
      TestResults test = result.results();
      List<Measures> tasks = IntStream.range(0, test.tasks().size()).mapToObj(task -> {
        TestCorrelations correlations = test.correlations().get(task);
        return new Measures(
            String.valueOf(task + 1), test.tasks().get(task).meanRateHz(),
            TestCorrelations.Summary.of(correlations.meanOfTrials()).mean(), correlations.explainedShare());
      }).toList();
      return new Tested(test.checkpointLoop(), test.trials(), tasks, result.warnings(), Json.of(result.document()));
    }
  }

  /**
   * The change of the mean rate of a group of neurons.
   *
   * @param fold the held-out fold of a fit of a cross-validation; 0: the directory has one network
   * @param rateHz without the perturbation
   * @param changeHz in the network
   * @param rangeLowHz lower end of the range in the recorded brain
   * @param verdict {@code supported}, {@code doubted} or {@code unchecked}
   * @param zeroByConstruction whether no synapses lead from the perturbation to the group
   */
  record GroupChange(
      String perturbation, int fold, String group, @Nullable Double rateHz, @Nullable Double changeHz, @Nullable Double rangeLowHz,
      @Nullable Double rangeHighHz, String verdict, String explanation, @Nullable Boolean zeroByConstruction) {
    private static GroupChange of(String perturbation, int fold, EffectVerdict effect) {
      return new GroupChange(
          perturbation, fold, effect.group(), effect.rateHz(), effect.changeHz(), effect.rangeLowHz(),
          effect.rangeHighHz(), effect.verdict().name().toLowerCase(Locale.ROOT), effect.explanation(), effect.zeroByConstruction());
    }
  }

  /** Of {@code perturb}. */
  record Perturbed(List<GroupChange> effects, List<Warning> warnings, @Nullable ObjectNode document) implements JobResult {
    static Perturbed of(PerturbJob.Result result) {
      return new Perturbed(
          result.effects().stream()
              .flatMap(effect -> effect.verdicts().stream().map(each -> GroupChange.of(effect.results().choice().change().text(), 0, each)))
              .toList(),
          result.warnings(), Json.of(result.document()));
    }

    /** The effects of a screen are too many for a result, so it has only the document. */
    static Perturbed of(ScreenJob.Result result) {
      return new Perturbed(List.of(), result.warnings(), Json.of(result.document()));
    }

    static Perturbed of(PerturbFoldsJob.Result result) {
      return new Perturbed(
          result.effects().stream()
              .flatMap(group -> group.fits().stream().map(fit -> GroupChange.of(group.perturbation(), fit.fold(), fit.effect()))).toList(),
          result.warnings(), Json.of(result.document()));
    }
  }
}
