package io.entrain.config.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.typesafe.config.ConfigUtil;
import io.entrain.config.CellConfig;
import io.entrain.config.ConfigException;
import io.entrain.config.DataDirectory;
import io.entrain.config.EquationCellConfig;
import io.entrain.config.EquationCellConfig.Varying;
import io.entrain.config.NeuronValues;
import io.entrain.config.Parameter;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EquationReaderTest {
  private static final String MEMBRANE = "dv/dt = (gL*(EL - v) + gL*DeltaT*exp((v - VT)/DeltaT) - w + I)/C";
  private static final String ADEX =
      """
      cell_model {
        parameters {
          C = 281 pF, gL = 30 nS, EL = -70 mV, VT = -50 mV, DeltaT = 2 mV
          tau_w = 144 ms, a = 4 nS, b = 80.5 pA
        }
        state { v = "EL + z*(VT - EL)", w = 0 pA }
        step = [
          "%s"
          "dw/dt = (a*(v - EL) - w)/tau_w"
        ]
        threshold = "v > VT + 5*DeltaT"
        reset = "v = EL; w += b"
        scale { potential = "VT - EL", current = "gL*(VT - EL)" }
      }
      """.formatted(MEMBRANE);
  private static final String FOUR_NEURONS = "Ncells = 4, K = 0, L = 1, sig = 0.5\n";

  private DataDirectory directory;

  @BeforeEach
  void create(@TempDir Path path) {
    directory = new DataDirectory(path);
  }

  private static String changed(String from, String to) {
    assertThat(ADEX).containsOnlyOnce(from);
    return ADEX.replace(from, to);
  }

  private EquationCellConfig cell(String text) {
    return (EquationCellConfig) directory.parse(text).dynamics().cell();
  }

  private Parameter shown(String text, String key) {
    return ConfigLoader.parse("seed = 1\n" + text, directory.path()).parameters().stream()
        .filter(parameter -> parameter.key().equals("cell_model." + key)).findFirst().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "0.03 uS, 30, nS", "1.5 V, 1500, mV", "20 \u00B5V, 0.02, mV", "0.5 nA, 500, pA", "0.281 nF, 281, pF", "100 Mohm, 0.1, Gohm",
    "1/(100 Mohm), 10, nS", "C/gL, 9.366666666666667, ms", "2 nS*3 mV, 6, pA", "2*tau_meme, 20, ms", "1 V/s, 1, mV/ms", "5 Hz, 0.005, 1/ms"
  })
  void shouldConvertUnits(String written, double value, String unit) {
    Parameter x = shown(changed("w += b", "w += b*x/x") + "cell_model.parameters.x = \"" + written + "\"", "parameters.x");
    assertThat(Double.parseDouble(x.value())).isCloseTo(value, withinPercentage(1e-10));
    assertThat(x.unit()).isEqualTo(unit);
  }

  @Test
  void shouldHaveADigestThatDependsOnTheModelButNotOnItsUnitsOrComments() {
    String digest = directory.digest(ADEX);
    assertThat(directory.digest(changed("281 pF", "0.281 nF"))).isEqualTo(digest);
    assertThat(directory.digest(changed("\"v = EL; w += b\"", "\"\"\"\n  v  = EL # rest\n w += b\n\"\"\""))).isEqualTo(digest);
    assertThat(
        List.of(
            ADEX, changed("281 pF", "280 pF"), changed("w += b", "w = b"), changed("5*DeltaT", "6*DeltaT"), changed("w = 0 pA", "w = 1 pA"),
            changed("- w + I", "- w + 2*I"), changed("\"gL*(VT - EL)\"", "1 nA"), ""))
        .map(directory::digest).doesNotHaveDuplicates();
  }

  @Test
  void shouldReadParametersThatDifferBetweenNeurons() {
    directory.write("cells.h5", "");
    EquationCellConfig cell = cell(FOUR_NEURONS + ADEX + """
        cell_model.parameters {
          C = { values = "cells.h5:/C", unit = nF }
          DeltaT = [1 mV, 2 mV, 0.003 V, "VT/-10"]
          a = { values = [1, 2, 3, 4], unit = uS }
          b = { excitatory = 0.08 nA, inhibitory = 0 pA }
          tau_w = { distribution = uniform, min = 0.1 s, max = 200 ms }
        }
        """);
    assertThat(cell.parameters()).map(Varying::values).containsExactly(
        new NeuronValues.Dataset(directory.path().resolve("cells.h5"), "/C", 1000), new NeuronValues.Listed(List.of(1., 2., 3., 5.)),
        new NeuronValues.Listed(List.of(1000., 2000., 3000., 4000.)), new NeuronValues.ByPopulation(80, 0, 2),
        new NeuronValues.UniformRange(100, 200));
    assertThat(cell.potentialScale()).isEqualTo(new CellConfig.Scale(20, "mV"));
    assertThat(cell.currentScale()).isEqualTo(new CellConfig.Scale(600, "pA"));
  }

  @Test
  void shouldResizeListsWithTheNetwork() {
    directory.write("cells.h5", "");
    directory.load(FOUR_NEURONS + ADEX + """
        cell_model.parameters { C = { values = "cells.h5:/C", unit = nF }, a = [1 nS, 2 nS, 3 nS, 4 nS] }
        """);
    LoadedConfig resized = ConfigLoader.resized(directory.path(), GivenSettings.NONE, 8, _ -> new double[] {1, 1, 2, 2});
    assertThat(((EquationCellConfig) resized.experiment().dynamics().cell()).parameters()).map(Varying::values).containsExactly(
        new NeuronValues.Listed(List.of(1e3, 1e3, 1e3, 1e3, 2e3, 2e3, 2e3, 2e3)),
        new NeuronValues.Listed(List.of(1., 1., 2., 2., 3., 3., 4., 4.)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|', quoteCharacter = '`',
      value = {
        "281 pF | 281 pf | parameters.C = 281 pf | at character 5: 'pf' is not a unit; units are A, F, Gohm, | 3",
        "281 pF | 281 nS | step = dv/dt = | dv/dt must be a quantity in mV/ms, not a potential (such as 1 mV) | 8",
        "80.5 pA | 80.5 mV | reset = w += b | at character 3: cannot add a current (such as 1 pA) and a potential (such as 1 mV) | 12",
        "a = 4 nS | a = 4 | step = dw/dt = | at character 21: cannot add a potential (such as 1 mV) and a current (such as 1 pA) | 9",
        "(v - VT)/DeltaT | v - VT | step = dv/dt = | at character 34: exp needs a plain number, not a potential (such as 1 mV) | 8",
        "/tau_w | /tauw | step = dw/dt = | at character 26: 'tauw' is not defined, did you mean tau_w? | 9",
        "(v - EL) - w | (V - EL) - w | step = dw/dt = | at character 13: 'V' is not defined, did you mean v? | 9",
        "gL*(EL - v) | g*(EL - v) | step = dv/dt = | at character 10: 'g' is not defined; known here are C, DeltaT, EL, I, VT, a, | 8",
        "dw/dt | du/dt | step = du/dt = | 'u' is no state variable, so it cannot change | 9",
        "dw/dt | dw/dx | step = dw/dx = | at character 4: a line must be dx/dt = ..., x = ... or x += ... | 9",
        "/tau_w | /tau_w; dw/dt = w/ms | step = dw/dt = w/ms | a variable can have one derivative, and only in the step | 9",
        "/tau_w | /tau_w**2 | step = dw/dt = | at character 31: powers are written with ^ | 9",
        "/tau_w | /tau_w : amp | step = dw/dt = | at character 32: leave out the unit and the flags of Brian2 | 9",
        "I)/C | I)/C (unless refractory) | step = dv/dt = | leave out the unit and the flags of Brian2 | 8",
        "(v - EL) | (v - 0.07*volt) | step = dw/dt = | 'volt' is not defined; write this unit as (1 V) | 9",
        "-70 mV | \"-70*mvolt\" | parameters.EL = | 'mvolt' is not defined; write this unit as (1 mV) | 3",
        "- w + I | - w + I + xi | step = dv/dt = | 'xi' is not defined; equations have no noise | 8",
        "/tau_w | /t | step = dw/dt = | add the state variable t = 0 ms, and the line dt/dt = 1 | 9",
        "- w + I | - w | step = [ | must change the potential v, and use the input current I | 7",
        "v = EL; | V = EL; | reset = V = EL | 'V' is no state variable, and no later line uses it, did you mean v? | 12",
        "v = EL; | VT = EL; | reset = VT = EL | 'VT' is no state variable, so it cannot change | 12",
        "v = EL; | v = 0; | reset = v = 0 | v must be a potential (such as 1 mV), not a plain number | 12",
        "w += b | w += b + I | reset = w += b + I | at character 10: 'I' is not defined | 12",
        "v > VT + 5*DeltaT | v > 1 | threshold = v > 1 | at character 3: cannot compare a potential (such as 1 mV) and a plain number | 11",
        "v > VT + 5*DeltaT | VT | threshold = VT | at the end: one of > >= < <= is missing | 11",
        "threshold = | treshold = | treshold = | unknown key, did you mean threshold? | 11",
        "state { v = | state { u = | state = { ... } | must have the membrane potential v | 6",
        "w = 0 pA | w = 0 pA, a = 1 | state.a = 1 | a is also a parameter | 6",
        "b = 80.5 pA | b = 80.5 pA, I = 1 pA | parameters.I = 1 pA | I is a reserved name | 4",
        "b = 80.5 pA | b = 80.5 pA, tauw = 1 s | parameters.tauw = 1 s | no equation uses this parameter, did you mean tau_w? | 4",
        "a = 4 nS, b = 80.5 pA | a = b, b = a | parameters.b = a | depends on itself: a -> b -> a | 4",
        "144 ms | 0 ms | step = dw/dt = | divides by 0 | 9",
        "144 ms | 1e39 ms | parameters.tau_w = 1e39 ms | must be finite in single precision | 4",
        "144 ms | [1 ms] | parameters.tau_w = | a list must have Ncells = 4096 values, but has 1 | 4",
        "144 ms | { excitatory = 1 ms, inhibitory = 1 mV } | parameters.tau_w = | inhibitory: each value must be a time | 4",
        "-50 mV | { excitatory = -50 mV, inhibitory = -52 mV } | scale.potential = | and the same for all neurons | 13",
        "potential = \"VT - EL\" | potential = 20 | scale.potential = 20 | must be a potential (such as 1 mV), not a plain number | 13",
        "potential = \"VT - EL\", | `` | scale = { ... } | potential is missing | 13"
      })
  void shouldSayWhatIsWrongAndWhere(String from, String to, String setting, String rule, int line) {
    assertThatThrownBy(() -> directory.load(changed(from, to))).isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("cell_model." + setting).hasMessageContaining(rule).hasMessageEndingWith("(entrain.conf:" + line + ")")
        .hasMessageNotContaining("\n");
  }

  @Test
  void shouldAcceptWhatItAdvisesForNamesOfBrian() {
    String advised = changed("w = 0 pA", "w = 0 pA, t = 0 ms").replace("/tau_w\"", "/(tau_w + t); dt/dt = 1\"");
    assertThat(cell(advised.replace("(v - EL)", "(v - 0.07*(1 V))")).equations().states()).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"0.01, 0.1", "0.04, 0.12", "0.1, 0.1", "0.5, 0.5"})
  void shouldRoundTheDefaultRefractoryPeriodUpToWholeSteps(double dtMs, double refracMs) {
    assertThat(cell(ADEX + "dt = " + dtMs + " ms").refracMs()).isEqualTo(refracMs);
  }

  @Test
  void shouldNeedAScaleIfThePotentialHasAUnit() {
    assertThatThrownBy(() -> directory.load(changed("scale {", "# scale {"))).hasMessageContaining("v has a unit, so it needs scale {");
  }

  @Test
  void shouldReportAnInvalidParameterOfTheNetworkOnlyOnce() {
    assertThatThrownBy(() -> directory.load(changed("144 ms", "tau_bale") + "tau_bale = 1 Hz")).hasMessageStartingWith("tau_bale = 1 Hz: ")
        .hasMessageNotContaining("cell_model");
  }

  @Test
  void shouldKeepElectricalUnitsFromTheParametersOfTheNetwork() {
    assertThatThrownBy(() -> directory.load("vre = -70 mV")).hasMessageContaining("'mV' is not a unit");
  }

  @Test
  void shouldLimitTheSizeOfAModel() {
    assertThatThrownBy(() -> cell(changed("w += b", "w += b" + " + b".repeat(200)))).hasMessageContaining("at most 500 characters");
    assertThatThrownBy(() -> cell(changed("w += b", "w += b;".repeat(100)))).hasMessageContaining("at most 100 lines");
    String many = IntStream.range(0, 100).mapToObj(i -> "p" + i + " = 1").collect(Collectors.joining(", "));
    assertThatThrownBy(() -> cell(changed("a = 4 nS", "a = 4 nS, " + many))).hasMessageContaining("at most 100 names");
  }

  @Test
  void shouldEvaluateALongChainOfDeeplyNestedParameters() {
    String chain = IntStream.range(0, 90).mapToObj(i -> "p%d = \"%sp%d%s\"".formatted(i, "(".repeat(95), i + 1, ")".repeat(95)))
        .collect(Collectors.joining(", "));
    assertThat(shown(changed("a = 4 nS", "a = p0, p90 = 7 nS, " + chain), "parameters.a").text()).isEqualTo("7 nS");
  }

  @Test
  void shouldNameThePlaceOfAnyMisspelledName() {
    List<MatchResult> names = Pattern.compile("\\b(?:gL|EL|v|DeltaT|VT|w|I|C)\\b").matcher(MEMBRANE).results().toList();
    assertThat(names).hasSize(11);
    for (MatchResult name : names) {
      String line = new StringBuilder(MEMBRANE).insert(name.end(), "_").toString();
      assertThatThrownBy(() -> directory.load(changed(MEMBRANE, line)))
          .hasMessageContaining("at character %d: '%s_' is not defined", name.start() + 1, name.group())
          .hasMessageEndingWith("(entrain.conf:8)");
    }
  }

  /** Any edit of any expression gives either a model, or one line with the setting and its place. */
  @Test
  void shouldAcceptOrExplainRandomEdits() {
    List<MatchResult> quoted = Pattern.compile("\"[^\"]*\"").matcher(ADEX).results().toList();
    List<String> pieces = List.of(
        "", " ", "v", "w", "I", "z", "dt", "mV", "pA", "1", "0", "1e400", ".", "(", ")", "^", "^2", "*", "/", "-", "+", "=", "+=", ">",
        "<=",
        ";", "#", "\n", ",", " and ", " or ", "exp(", "min(", "d", "/dt", "\"", "\\", "\0", "${x}", ":/", "not_refractory");
    SplittableRandom random = new SplittableRandom(1);
    int accepted = 0;
    for (int trial = 0; trial < 600; trial++) {
      MatchResult chosen = quoted.get(random.nextInt(quoted.size()));
      StringBuilder edited = new StringBuilder(chosen.group().replace("\"", ""));
      for (int edits = random.nextInt(1, 3); edits > 0; edits--) {
        int at = random.nextInt(edited.length() + 1);
        edited.replace(at, at + random.nextInt(3), pieces.get(random.nextInt(pieces.size())));
      }
      String text = ADEX.substring(0, chosen.start()) + ConfigUtil.quoteString(edited.toString()) + ADEX.substring(chosen.end());
      try {
        assertThat(cell(text).equations().step()).isNotEmpty();
        accepted++;
      } catch (ConfigException e) {
        assertThat(e.getMessage()).as(text).matches("cell_model\\.[\\w.]+ = .*: .+ \\(text:\\d+\\)");
      }
    }
    assertThat(accepted).isBetween(10, 300);
  }
}
