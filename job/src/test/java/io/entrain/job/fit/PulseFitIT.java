package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static picocli.CommandLine.populateCommand;

import io.entrain.Entrain;
import io.entrain.FitOptions;
import io.entrain.LearningCurve;
import io.entrain.Perturbation;
import io.entrain.PerturbationEffect;
import io.entrain.comparison.Ablation;
import io.entrain.config.ConfigException;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitSettings;
import io.entrain.hdf5.Hdf5File;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.Reporter;
import io.entrain.job.Warning;
import io.entrain.job.sweep.SweepJob;
import io.entrain.job.variant.NetworkResult;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.SweepRequest;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.GroupWeights;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A network with pulses generates the activity of a memory task. */
class PulseFitIT {
  private static final int HIDDEN = 192;
  private static final FitSpec SPEC = new FitSpec().withInputs(Inputs.PULSES).withHidden(HIDDEN).withSeed(7L);
  private static final DesignOverrides FEW_TRIALS = FitSettings.parse("max_pilot_trials=100,max_test_trials=60");

  @TempDir
  static Path shared;

  private static Path recording;
  private static Path network;
  private static FitJob.Evaluation fitted;

  @TempDir
  Path folder;

  @BeforeAll
  static void fitOnce() throws IOException {
    recording = MemoryRecording.write(shared, 1);
    network = shared.resolve("network");
    fitted = fit(network, recording, SPEC, JobContext.local(2, JobListener.NONE));
  }

  private static FitJob.Evaluation fit(Path directory, Path file, FitSpec spec, JobContext context) {
    return FitJob.run(FitRequest.of(directory, file, spec), FEW_TRIALS, context).evaluation().orElseThrow();
  }

  private FitJob.Evaluation fit(FitSpec spec) {
    return fit(folder.resolve("network"), recording, spec, JobContext.local(1, JobListener.NONE));
  }

  /** Ends a job as a kill would: nothing is saved after it. */
  private static JobContext killedIn(String phase) {
    return JobContext.local(1, new JobListener() {
      @Override
      public void advanced(String current, long done, long total) {
        if (current.equals(phase) && done == 3) {
          throw new AssertionError("killed");
        }
      }
    });
  }

  private static List<Long> digests(Path directory) {
    return Entrain.open(directory).learningCurve().loops().stream().map(LearningCurve.Loop::digest).toList();
  }

  private static PerturbationEffect silence(Path directory, String neurons) {
    return Entrain.open(directory).perturb(Perturbation.silence(neurons).between("150ms", "650ms").trials(20));
  }

  @Test
  void shouldLearnTheTaskAndFailWithoutRecurrence() {
    Ablation ablation = fitted.ablation().orElseThrow();
    assertThat(ablation.intact()).isGreaterThan(0.9);
    assertThat(ablation.withoutRecurrence()).isLessThan(0.1);
    assertThat(ablation.withoutRecordedOutputs()).isGreaterThan(0.8);
    assertThat(ablation.text()).contains("the responses need them", "mainly a read-out of the 192 hidden neurons");
  }

  @Test
  void shouldForgetAfterAllNeuronsWereSilencedButNotAfterAFew() {
    PerturbationEffect all = silence(network, "neuron > 0");
    assertThat(all.recovery()).isCloseTo(0, within(0.3));
    assertThat(all.verdicts()).isNotEmpty().allMatch(each -> each.verdict() == Verdict.UNCHECKED && !each.hasRange());
    assertThat(silence(network, "role != 'hidden'").recovery()).isCloseTo(1, within(0.2));
  }

  @Test
  void shouldWarnOfASilenceThatTheSynapsesCanBridge() {
    PerturbationEffect brief = Entrain.open(network).perturb(Perturbation.silence("neuron > 0").between("300ms", "350ms").trials(8));
    assertThat(brief.warnings()).filteredOn(warning -> warning.kind() == Warning.Kind.DOUBTED_RECOVERY).extracting(Warning::message)
        .anyMatch(message -> message.contains("through these 50 ms without any spikes"));
    assertThat(silence(network, "role != 'hidden'").warnings()).extracting(Warning::kind).doesNotContain(Warning.Kind.DOUBTED_RECOVERY);
  }

  @Test
  void shouldRepeatTheRecoveryForRandomNeuronsOnlyIfAShareIsPerturbed() {
    PerturbationEffect few = Entrain.open(network).perturb(Perturbation.silence("5%").between("150ms", "650ms").trials(10));
    assertThat(few.recoveryDraws()).hasSize(8).doesNotHaveDuplicates().allMatch(recovery -> Math.abs(recovery - 1) < 0.3);
    assertThat(few.recovery()).isCloseTo(few.recoveryDraws().stream().mapToDouble(each -> each).sum() / 8, within(1e-9));
    assertThat(few.timeJump()).isEmpty();
    assertThat(Entrain.open(network).perturb(Perturbation.silence("1:10").between("150ms", "650ms").trials(4)).recoveryDraws()).isEmpty();
  }

  @Test
  void shouldWarnThatTwoConditionsWereNotMixedInTraining() {
    PerturbationEffect mixed = Entrain.open(network).perturb(Perturbation.mix(Map.of("0", 0.5, "1", 0.5)).trials(2));
    assertThat(mixed.warnings()).filteredOn(warning -> warning.kind() == Warning.Kind.UNTRAINED_INPUT).singleElement()
        .extracting(Warning::message).asString().contains("feedforward_rates.args.mixtures = \"1&2\"");
  }

  @Test
  void shouldShowThatTiledInputsHoldTheMemory() {
    Ablation ablation = fit(new FitSpec().withSeed(7L)).ablation().orElseThrow();
    assertThat(ablation.withoutRecurrence()).isGreaterThan(0.8);
    assertThat(ablation.withoutRecordedOutputs()).isNull();
    assertThat(ablation.text()).endsWith("it mainly replays its inputs.");
    assertClaimsNoMemory(silence(folder.resolve("network"), "neuron > 0"));
  }

  @Test
  void shouldClaimNoMemoryIfTheCueFollowsThePerturbation() {
    assertClaimsNoMemory(Entrain.open(network).perturb(Perturbation.silence("neuron > 0").between("-200ms", "-180ms").trials(4)));
  }

  private static void assertClaimsNoMemory(PerturbationEffect effect) {
    assertThat(effect.recovery()).isNaN();
    assertThat(effect.warnings()).extracting(Warning::kind).contains(Warning.Kind.BUILT_IN_RECOVERY);
  }

  @Test
  void shouldChangeNoWeightIfTheHeldOutTrialsChange() throws IOException {
    FitJob.Evaluation other = fit(folder.resolve("network"), MemoryRecording.write(folder, 2), SPEC, JobContext.local(1, JobListener.NONE));
    assertThat(digests(folder.resolve("network"))).isEqualTo(digests(network));
    assertThat(other.ablation().orElseThrow().intact()).isLessThan(0.7);
  }

  @Test
  void shouldGiveTheSameResultAfterAKillInEachStageAndSimulateNothingWhenRepeated() {
    Path killed = folder.resolve("network");
    for (String phase : List.of(Reporter.PILOT_RUN, Reporter.TRAINING, "trials with cut synapses")) {
      assertThatThrownBy(() -> fit(killed, recording, SPEC, killedIn(phase))).hasMessage("killed");
    }
    assertThat(fit(SPEC).ablation()).isEqualTo(fitted.ablation());
    assertThat(digests(killed)).isEqualTo(digests(network));
    assertThat(fit(killed, recording, SPEC, killedIn("trials with cut synapses")).ablation()).isEqualTo(fitted.ablation());
    assertThat(Entrain.fit(killed, FitOptions.defaults().inputs("pulses").hidden(HIDDEN)).ablation())
        .isEqualTo(fitted.ablation());
    assertThatThrownBy(() -> fit(SPEC.withHidden(10))).hasMessageContainingAll("`hidden` 10", "Ni = 192");
    assertThatThrownBy(() -> fit(new FitSpec().withVariability(false))).hasMessageContaining("was fitted with `variability`");
  }

  @Test
  void shouldSilenceTheHiddenNeuronsOfAnAreaButScoreAndMeasureOnlyRecordedOnes() {
    PerturbationEffect effect = silence(network, "area == 'A'");
    assertThat(effect.neurons()).hasSize(12 + 128);
    assertThat(effect.verdicts()).extracting(EffectVerdict::neurons).containsExactly(6);
    assertThat(fitted.comparison().orElseThrow().results().score().neuronCount()).isEqualTo(MemoryRecording.UNITS);
    TestResults test = TestResultsFile.read(network.resolve(TestResultsFile.NAME));
    assertThat(TestCorrelations.Summary.of(test.correlations().getFirst().meanOfTrials()).neurons()).isEqualTo(MemoryRecording.UNITS);
    assertThat(Arrays.stream(test.neurons())).allMatch(neuron -> neuron < MemoryRecording.UNITS);
  }

  @Test
  void shouldGiveHiddenNeuronsTheSelectivityOfTheirAreaOnlyAfterTheCue() {
    List<TaskTables> tasks = Experiment.read(ExperimentDirectory.open(network)).tasks();
    int rows = tasks.getFirst().targets().rows().length;
    ToDoubleBiFunction<Integer, Integer> selectivity = (row, first) -> IntStream.range(first, first + 64)
        .mapToDouble(i -> Math.pow(tasks.getFirst().targets().get(row, i) - tasks.getLast().targets().get(row, i), 2)).sum();
    assertThat(selectivity.applyAsDouble(rows / 10, MemoryRecording.UNITS)).isZero();
    int responseOfB = rows * 1020 / 1200;
    assertThat(selectivity.applyAsDouble(responseOfB, MemoryRecording.UNITS))
        .isGreaterThan(1.3 * selectivity.applyAsDouble(responseOfB, MemoryRecording.UNITS + 128));
  }

  @Test
  void shouldSweepTheNumberOfHiddenNeurons() {
    SweepRequest sweep =
        populateCommand(new SweepRequest(), network.toString(), "--set=Ni = 0, 192", "--set=seed = 7", "-n=2", "--ntrials=2");
    List<NetworkResult> swept =
        SweepJob.run(sweep, JobContext.local(1, JobListener.NONE)).networks();
    assertThat(swept).extracting(NetworkResult::state).containsOnly(NetworkResult.State.COMPLETE);
    assertThat(Entrain.open(swept.getFirst().directory()).config().population().neurons()).isEqualTo(MemoryRecording.UNITS);
    assertThat(digests(swept.getLast().directory())).isEqualTo(digests(network).subList(0, 2));
  }

  @ParameterizedTest
  @CsvSource({"plastic_wiring.sign = dale, Dale's law", "tau_plas = 150 ms, at most 100 ms", "Ni = 5, `hidden` 192",
    "wpii = -1, regression"})
  void shouldRefuseParametersThatItCannotFollow(String setting, String message) {
    assertThatThrownBy(() -> fit(SPEC.withSettings(List.of(setting)))).isInstanceOf(ConfigException.class).hasMessageContaining(message);
    assertThat(folder.resolve("network")).doesNotExist();
  }

  @Test
  void shouldRefuseOptionsThatDoNotSuitTheInputs() {
    FitSpec coupled = populateCommand(new FitSpec(), "--couplings").withInputs(Inputs.PULSES);
    assertThatThrownBy(() -> fit(coupled)).hasMessageStartingWith("`couplings`: a network with `inputs` pulses");
    assertThatThrownBy(
        () -> CrossValidationJob.run(CrossValidateRequest.of(folder, recording, coupled, 1), JobContext.local(1, JobListener.NONE)))
        .hasMessageStartingWith("`couplings`");
    assertThatThrownBy(() -> fit(new FitSpec().withHidden(10))).hasMessageContaining("only a network with `inputs` pulses");
    assertThatThrownBy(() -> fit(SPEC.withHidden(5000))).hasMessage("`hidden` 5000: must be from 0 to 4096");
  }

  @Test
  void shouldNotSelectHiddenNeuronsByAColumnThatTheyLack() {
    for (String filter : List.of("id != 100", "!(id == 100)", "!(id == 100 && area == 'A') && id > 0")) {
      assertThat(Entrain.open(network).perturb(Perturbation.silence(filter).between("150ms", "650ms").trials(2)).neurons()).as(filter)
          .hasSize(MemoryRecording.UNITS - 1);
    }
    assertThatThrownBy(() -> silence(network, "id < 0")).hasMessageContainingAll("selects no neuron", "role == 'hidden'");
  }

  @Test
  void shouldRefuseTheLabelExcitatoryWhichNothingHasDetermined() {
    for (Perturbation each : List.of(Perturbation.silence("!Excitatory"), Perturbation.cut("from.excitatory"))) {
      assertThatThrownBy(() -> Entrain.open(network).perturb(each)).hasMessageContaining("the label excitatory is arbitrary");
    }
  }

  @Test
  void shouldGiveHiddenNeuronsTheirOwnGroupAndRole() {
    PerturbationEffect driven = Entrain.open(network).perturb(Perturbation.drive("area == 'A'", 0.3).between("150ms", "650ms").trials(4));
    assertThat(driven.verdicts()).extracting(EffectVerdict::group, EffectVerdict::neurons)
        .containsExactly(tuple("driven", 12), tuple("B", 6), tuple("driven hidden", 128));

    GroupWeights weights = TestResultsFile.read(network.resolve(TestResultsFile.NAME)).overview().weights().orElseThrow();
    assertThat(weights.groups()).contains("A", "B", "hidden");
    try (Hdf5File spikes = Hdf5File.open(network.resolve("spikes.h5"))) {
      assertThat(spikes.texts("role")).hasSize(MemoryRecording.UNITS + HIDDEN).filteredOn("hidden"::equals).hasSize(HIDDEN);
    }
  }
}
