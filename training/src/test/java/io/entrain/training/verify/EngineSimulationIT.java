package io.entrain.training.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.simulation.Backend;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the engine with a direct implementation of the equations, on random networks. */
@Tag("slow")
class EngineSimulationIT {
  private static final List<String> OF_A_TRIAL = List.of(
      "spike_step", "spike_neuron", "ns", "mean_rate", "u_rollave", "uplas_rollave", "ubal_rollave", "rollave_cnt", "v_end", "u_bal_end",
      "u_plas_end");
  private static final List<String> OF_A_LOOP = List.of(
      "rls_err", "r_end", "v_trace", "u_trace", "pcor", "cor", "n_nan", "wp_weights", "wpX", "P", "raughist");

  /** Uses the results of the direct implementation as expected results. */
  private static CaseSection expectation(String label, CaseOutcome outcome) {
    Map<String, CaseArray> datasets = new LinkedHashMap<>();
    for (List<String> names : List.of(OF_A_TRIAL, OF_A_LOOP)) {
      for (String name : names) {
        if (outcome.has(name)) {
          double[] values = outcome.array(name);
          datasets.put(name, new CaseArray(label + "/" + name, new int[] {values.length}, values));
        }
      }
    }
    return new CaseSection(label, datasets, WeightSpread.DEFAULT);
  }

  private static CaseReport compare(CaseParameters parameters, CaseInputs inputs, int shards, int threads) {
    VerifyOptions options = new VerifyOptions(Precision.FLOAT64, shards, threads, Backend.processors());
    CaseSimulation textbook = new TextbookSimulation(parameters, inputs, options);
    CaseSimulation engine = new EngineSimulation(parameters, inputs, options);
    Verdict verdict = new Verdict();
    ComparisonRules rules = new ComparisonRules(Precision.FLOAT64);
    for (int loop = 1; loop <= parameters.loops(); loop++) {
      CaseSection expected = expectation("loop" + loop, textbook.trainingLoop(loop));
      assertThat(expected.spikes().size()).isGreaterThanOrEqualTo(parameters.config().population().neurons());
      rules.compare(expected, engine.trainingLoop(loop), verdict);
    }
    int task = parameters.tasks() - 1;
    rules.compare(expectation("trial", textbook.testTrial(0, task)), engine.testTrial(0, task), verdict);
    rules.compare(expectation("initial pass", textbook.initialPass()), engine.initialPass(), verdict);
    return verdict.report("random network");
  }

  /** Sizes that are no multiple of the vector length, and others. */
  @ParameterizedTest
  @CsvSource({
    "1, 0, voltage, 5, 0.1, 1",
    "3, 2, current, 5, 0.1, 4",
    "16, 0, current, 2.5, 0.1, 1",
    "17, 3, voltage, 5, 0.1, 2",
    "20, 2, voltage, 0.1, 0.1, 3",
    "23, 4, voltage, 5, 1, 2",
    "31, 5, current, 2.5, 0.7, 3",
    "33, 6, current, 7.5, 0.1, 3",
    "40, 3, voltage, 1, 2.3, 2",
    "61, 0, voltage, 6, 0.1, 3",
    "100, 8, voltage, 1, 0.1, 4",
  })
  void shouldAgreeWithTheEquations(int neurons, int k, String noise, double learnEveryMs, double delayMs, int threads) {
    String text =
        "Ncells = %d, Ne = %d, K = %d, noise_model = %s, learn_every = %s ms, synaptic_delay = %s ms, PPrecision = float64"
            .formatted(neurons, (neurons + 1) / 2, k, noise, learnEveryMs, delayMs);
    CaseParameters parameters = RandomInputs.parameters(2, text);
    CaseInputs inputs = new RandomInputs(17L * neurons + k).draw(parameters);
    CaseReport report = compare(parameters, inputs, 1, threads);
    assertThat(report.notes()).isEmpty();
    assertThat(report.passed()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  void shouldAgreeWithTheEquationsIfRowsOfPAreRead(long seed) {
    String text = "Ncells = 45, Ne = 23, K = 4, learn_every = 1 ms, PCompute = rows, FloatPrecision = float64, PPrecision = float64, LX = ";
    CaseParameters parameters = RandomInputs.parameters(2, text + (seed - 1));
    CaseReport report = compare(parameters, new RandomInputs(seed).draw(parameters), 2, 1);
    assertThat(report.passed()).as("%s", report).isTrue();
  }

  /** The seeds of {@code -Dentrain.seeds=1-500}, or a few. */
  private static LongStream seeds() {
    String[] seeds = System.getProperty("entrain.seeds", "1-24").split("-");
    return LongStream.rangeClosed(Long.parseLong(seeds[0]), Long.parseLong(seeds[1]));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldAgreeWithTheEquationsForAnyCombinationOfFeatures(long seed) {
    RandomNetwork network = RandomNetwork.exact(seed);
    CaseReport report = compare(network.parameters(), network.inputs(), 1 + (int) (seed % 3), 1 + (int) (seed % 2));
    assertThat(report.notes()).as("%s", network).isEmpty();
    assertThat(report.passed()).as("%s", network).isTrue();
  }
}
