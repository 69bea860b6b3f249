package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static picocli.CommandLine.populateCommand;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.Perturbation;
import io.entrain.Weights;
import io.entrain.comparison.StimulationScore;
import io.entrain.config.ConfigException;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitSettings;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.SyntheticSessions;
import io.entrain.job.Warning;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.Reason;
import io.entrain.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Light acts on the interneurons of a circuit that is stabilised by inhibition, so their rates follow those of the other neurons. If it
 * excites them, all rates fall, and if it inhibits them, all rates rise. Networks learn weak light, and predict twice this dose.
 */
class ParadoxicalLightIT {
  private static final DesignOverrides FEW_TRIALS = FitSettings.parse("max_pilot_trials=200,max_test_trials=100,weak_response_factor=1");
  private static final String INTERNEURONS = "type == 'inh'";
  private static final String TYPES = "type == 'exc'";
  private static final int INHIBITORY = 8;
  private static final int UNITS = 20;
  private static final int TRIALS = 180;
  private static final double RATE_HZ = 20;

  @TempDir
  Path folder;

  /** {@code factor}: what each mW multiplies all rates by, from 100 to 400 ms. {@code direction}: empty if it is not stated. */
  private FitJob.Result fit(double factor, String direction, FitSpec spec) {
    List<String> spikes = new ArrayList<>();
    List<String> trials = new ArrayList<>();
    SplittableRandom random = new SplittableRandom(1);
    for (int trial = 0; trial < TRIALS; trial++) {
      int dose = trial % 3;
      trials.add(trial + "," + (trial + 0.5) + "," + dose);
      for (int ms = 0; ms < 500; ms++) {
        double rateHz = ms >= 100 && ms < 400 ? RATE_HZ * Math.pow(factor, dose) : RATE_HZ;
        for (int unit = 0; unit < UNITS; unit++) {
          if (random.nextDouble() < rateHz / 1000) {
            spikes.add(unit + "," + (trial + (ms + 0.5) / 1000) + "," + (unit < INHIBITORY ? "inh" : "exc"));
          }
        }
      }
    }
    SyntheticSessions tables = new SyntheticSessions(folder);
    String row = "%s,light == %d," + INTERNEURONS + ",100ms,400ms," + direction + ",%2$d mW";
    Path lights = tables
        .table("lights", "name,trials,units,from,to,direction,intensity", List.of(row.formatted("weak", 1), row.formatted("strong", 2)));
    ConvertOptions options =
        ConvertOptions.defaults().trials(tables.table("trials", "start_time,stop_time,light", trials)).window(0, 0.5).folds(3)
            .stimulations(lights);
    Path recording = Entrain.convert(tables.table("spikes", "unit,time,type", spikes), folder.resolve("session.h5"), options).file();
    return FitJob.run(FitRequest.of(network(), recording, spec), FEW_TRIALS, JobContext.local(1, JobListener.NONE));
  }

  private static FitSpec spec(@Nullable String excitatory) {
    FitSpec spec = populateCommand(new FitSpec(), "--predict=strong", "--seed=1");
    spec.excitatory = excitatory;
    return spec;
  }

  private Path network() {
    return folder.resolve("network");
  }

  private static List<StimulationScore> scores(FitJob.Result result) {
    return result.evaluation().orElseThrow().comparison().orElseThrow().results().stimulationScores();
  }

  /** The verdicts on the interneurons, if they are driven, and on the others. */
  private List<EffectVerdict> verdicts(Perturbation perturbation) {
    return Entrain.open(network()).perturb(perturbation.between("100ms", "400ms").trials(20)).verdicts();
  }

  private List<EffectVerdict> drive(double current) {
    return verdicts(Perturbation.drive(INTERNEURONS, current));
  }

  @Test
  void shouldSupportNothingIfTheDirectionIsNotStated() {
    fit(0.3, "", spec(null));
    List<EffectVerdict> opposite = drive(-0.3);
    assertThat(opposite.getLast().changeHz()).as("the wrong effect that held neurons teach").isNegative();
    assertThat(opposite).extracting(EffectVerdict::reason).containsOnly(Reason.UNKNOWN_DIRECTION);
    assertThat(drive(0.3)).extracting(EffectVerdict::reason).containsOnly(Reason.UNKNOWN_DIRECTION);
    assertThat(verdicts(Perturbation.silence(INTERNEURONS))).extracting(EffectVerdict::reason).containsOnly(Reason.UNKNOWN_DIRECTION);
  }

  @Test
  void shouldAskForTheDirectionIfTheEffectContradictsTheTypesWithoutIt() {
    assertThatThrownBy(() -> fit(0.6, "", spec(TYPES))).isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("weak contradicts `excitatory`", "paradoxical effect", "state the direction");
    assertThat(network()).doesNotExist();
  }

  @Test
  void shouldKeepGivenTypesAndSayThatTheEffectContradictsThem() {
    FitJob.Result result = fit(0.6, "inhibit", spec(TYPES));
    assertThat(result.warnings()).filteredOn(warning -> warning.kind() == Warning.Kind.CELL_TYPES).singleElement()
        .extracting(Warning::message).asString().contains("weak contradicts `excitatory`", "Check the types");
    assertThat(weightsFromInterneurons()).hasSizeGreaterThan(INHIBITORY * (UNITS - INHIBITORY)).allMatch(weight -> weight < 0);
    assertThat(drive(-0.3).getLast().verdict()).as("the effect on the others").isEqualTo(Verdict.DOUBTED);
  }

  @Test
  void shouldLearnExcitingLightAsACurrent() {
    FitJob.Result result = fit(0.6, "excite", spec(TYPES));
    assertThat(result.warnings()).noneMatch(warning -> warning.kind() == Warning.Kind.CELL_TYPES);
    assertThat(weightsFromInterneurons()).allMatch(weight -> weight < 0);
    assertLearnedAsACurrent(result, 0.6, 1);
    assertThat(scores(result).getLast().text()).contains("outside of the learned doses", "paradoxical: the stimulated neurons fire less");
    assertThat(verdicts(Perturbation.silence(INTERNEURONS))).extracting(EffectVerdict::reason).containsOnly(Reason.NO_TRIALS);
    assertThat(StimulationScore.read(List.of(network()))).isEqualTo(scores(result));
  }

  @Test
  void shouldLearnInhibitingLightAsACurrentWithoutTypes() {
    assertLearnedAsACurrent(fit(1.3, "inhibit", spec(null)), 1.3, -1);
  }

  @Test
  void shouldGiveAnExcitingCurrentTheRecordedSignWithPulses() {
    StimulationScore weak = scores(fit(0.6, "excite", spec(null).withInputs(Inputs.PULSES).withHidden(64))).getFirst();
    assertThat(weak.networkHz()).isLessThan(RATE_HZ * (0.6 - 1) / 2);
    assertThat(drive(weak.current())).extracting(EffectVerdict::reason).containsExactly(Reason.PARADOXICAL_RESPONSE, Reason.SIGN_ONLY);
  }

  private void assertLearnedAsACurrent(FitJob.Result result, double factor, int sign) {
    List<StimulationScore> scores = scores(result);
    assertThat(scores).allMatch(StimulationScore::paradoxical).extracting(StimulationScore::extrapolated).containsExactly(false, true);
    assertThat(scores.getFirst().networkHz()).isCloseTo(RATE_HZ * (factor - 1), within(1.5));
    assertThat(scores.getLast().networkHz()).isCloseTo(RATE_HZ * (factor * factor - 1), within(3.0));
    assertThat(scores.getLast().commonFactorHz()).isCloseTo(RATE_HZ * (factor * factor - 1), within(3.0));

    List<EffectVerdict> likeTheLight = drive(scores.getFirst().current());
    assertThat(Math.signum(scores.getFirst().current())).isEqualTo(sign);
    assertThat(likeTheLight).extracting(EffectVerdict::reason).containsExactly(Reason.PARADOXICAL_RESPONSE, Reason.SIGN_ONLY);
    assertThat(likeTheLight.getLast().changeHz()).isCloseTo(scores.getFirst().networkHz(), within(1.0));
    List<EffectVerdict> opposite = drive(-scores.getFirst().current());
    assertThat(sign * opposite.getLast().changeHz()).isPositive();
    assertThat(opposite).extracting(EffectVerdict::reason).containsOnly(Reason.NO_TRIALS);
  }

  /** After the training. */
  private List<Double> weightsFromInterneurons() {
    Weights all = Entrain.open(network()).weights();
    List<Double> weights = new ArrayList<>();
    for (int neuron = 0; neuron < UNITS; neuron++) {
      for (int synapse = 0; synapse < all.inputs(neuron).length; synapse++) {
        if (all.inputs(neuron)[synapse] < INHIBITORY) {
          weights.add(all.onto(neuron)[synapse]);
        }
      }
    }
    return weights;
  }
}
