package io.entrain.training.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.BoundsConfig;
import io.entrain.config.ConfigException;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.FeedForwardFiring;
import io.entrain.config.FeedForwardTraces;
import io.entrain.config.GuidanceConfig;
import io.entrain.config.LearningConfig;
import io.entrain.config.LearningRule;
import io.entrain.config.LifConfig;
import io.entrain.config.NoiseModel;
import io.entrain.config.PopulationConfig;
import io.entrain.config.SynapticCurrent;
import io.entrain.config.TaskOrder;
import io.entrain.config.TimeConfig;
import io.entrain.config.WeightSign;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CaseParametersTest {
  private static final String JSON =
      """
      {"dt": 0.1, "Ncells": 64, "Ne": 32, "K": 8, "LX": 0, "refrac": 0.1, "vre": -0.1, "threshe": 1.0, "threshi": 0.9, "tau_meme": 10.0,
       "tau_memi": 8.0, "tau_bale": 3.0, "tau_bali": 4.0, "tau_plas": 150.0, "stim_on": 30.0, "stim_off": 40.0, "train_duration": 200.0,
       "learn_every": 10.0, "wid": 50.0, "u0_skip_time": 50.0, "u0_ncells": 99, "penlambda": 0.8, "penlamFF": 1.0, "penmu": 0.01,
       "PCompute": "fast", "PPrecision": "float64", "PScale": 1, "PHistory": 100.0, "noise_model": "current", "sig": 0.0,
       "benchmark": false, "cellModel": "LIF", "ntasks": 2, "nloops": 3, "correlation_var": "uplastic",
       "steps": {"Nsteps": 2400, "stimOn": 300, "stimOff": 400, "refrac": 1, "learn": 100, "nLearn": 20}}
      """;

  @Test
  void shouldReadEveryParameter() {
    CaseParameters parameters = CaseParameters.parse(JSON);
    ExperimentConfig config = parameters.config();
    assertThat(config.time()).isEqualTo(new TimeConfig(0.1, 30, 40, 200, 10, 50, 50, 0.1, 0, 0));
    assertThat(config.population()).isEqualTo(new PopulationConfig(64, 32));
    assertThat(config.dynamics().cell()).isEqualTo(new LifConfig(0.1, -0.1, 1, 0.9, 10, 8));
    assertThat(config.dynamics().synapses().tauBaliMs()).isEqualTo(4);
    assertThat(config.dynamics().synapses().k()).isEqualTo(8);
    assertThat(config.dynamics().noise().model()).isEqualTo(NoiseModel.CURRENT);
    assertThat(config.dynamics().learning())
        .isEqualTo(
            new LearningConfig(
                0.8, 1, 0.01, false, SynapticCurrent.PLASTIC, TaskOrder.BuiltIn.IN_TURN, LearningRule.ORIGINAL,
                FeedForwardTraces.SPIKES, new GuidanceConfig(0, 0.5), new BoundsConfig(WeightSign.FREE, Double.POSITIVE_INFINITY, 16), true,
                FeedForwardFiring.POISSON));
    assertThat(config.numerics().covariance()).isEqualTo(new CovarianceConfig.Stored(CovarianceFormat.FLOAT64, 1));
    assertThat(parameters.tasks()).isEqualTo(2);
    assertThat(parameters.loops()).isEqualTo(3);
    assertThat(parameters.trials()).isZero();
  }

  @Test
  void shouldRecordNoMoreNeuronsThanThereAre() {
    assertThat(CaseParameters.parse(JSON).config().samples().initialPass()).isEqualTo(64);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"dt\": 0.1 | \"dt\": 0 | dt = 0.0 ms: must be positive",
        "\"dt\": 0.1 | \"dt\": \"soon\" | dt has type STRING rather than NUMBER",
        "\"dt\": 0.1, | '' | No configuration setting found for key 'dt'",
        "\"dt\": 0.1 | \"dt\": 1e-300 | must be shorter than 16777216 steps",
        "\"Ncells\": 64 | \"Ncells\": -1 | Ncells = -1.0: must be at least 1",
        "\"Ne\": 32 | \"Ne\": 65 | Ni = Ncells - Ne = -1: must not be negative",
        "\"tau_plas\": 150.0 | \"tau_plas\": 0 | tau_plas = 0.0: all values must be positive",
        "\"penlambda\": 0.8 | \"penlambda\": 0 | penlambda = 0.0: must be positive",
        "\"Nsteps\": 2400 | \"Nsteps\": 2401 | steps.Nsteps = 2401: the durations give 2400",
        "\"nLearn\": 20 | \"nLearn\": 19 | steps.nLearn = 19: the durations give 20",
        "\"stim_off\": 40.0 | \"stim_off\": 20.0 | stim_on = 30.0 ms: must not be after stim_off = 20 ms",
        "\"train_duration\": 200.0 | \"train_duration\": 0 | train_duration = 0.0 ms: must be positive",
        "\"learn_every\": 10.0 | \"learn_every\": 0.01 | learn_every = 0.01 ms: must be a whole multiple of dt",
        "\"learn_every\": 10.0 | \"learn_every\": 35.0 | 5 updates of the weights and 6 rows of targets",
        "\"refrac\": 0.1 | \"refrac\": -1 | refrac = -1.0 ms: must not be negative",
        "\"u0_skip_time\": 50.0 | \"u0_skip_time\": 240 | u0_skip_time = 240.0 ms: must be at least two steps shorter",
        "\"current\" | \"membrane\" | noise_model = membrane: must be one of voltage, current",
        "\"uplastic\" | \"u\" | correlation_var = u: must be one of automatic, utotal, uplastic",
        "{\"dt\" | \"dt\" | params_json",
      })
  void shouldNameWhatIsWrong(String from, String to, String message) {
    assertThat(JSON).contains(from);
    assertThatThrownBy(() -> CaseParameters.parse(JSON.replace(from, to)))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("params_json")
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"LIF\" | \"GLIF6\" | cell model GLIF6",
        "\"float64\" | \"int8\" | PPrecision = int8",
      })
  void shouldRefuseUnsupportedFeatures(String from, String to, String feature) {
    assertThatThrownBy(() -> CaseParameters.parse(JSON.replace(from, to)))
        .isInstanceOf(CaseParameters.UnsupportedException.class)
        .hasMessage("not supported by this version: " + feature);
  }

  @Test
  void shouldSurviveDeepNesting() {
    assertThatThrownBy(() -> CaseParameters.parse("{\"dt\": " + "[".repeat(60_000)))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("params_json");
  }
}
