package io.entrain.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigMessagesTest {
  @TempDir
  Path path;
  private DataDirectory directory;

  @BeforeEach
  void open() {
    directory = new DataDirectory(path);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "learn_every = 10.05 ms | learn_every = 10.05 ms: must be a whole multiple of dt = 0.1 ms (entrain.conf:1)",
        "learn_every = 1e-12 ms | learn_every = 1e-12 ms: must be a whole multiple of dt = 0.1 ms (entrain.conf:1)",
        "refrac = 150 us | refrac = 150 us = 0.15 ms: must be a whole multiple of dt = 0.1 ms (entrain.conf:1)",
        "synaptic_delay = 0 | synaptic_delay = 0 ms: must be at least dt = 0.1 ms (entrain.conf:1)",
        "synaptic_delay = 2 s | "
            + "synaptic_delay = 2 s = 2000 ms: must be shorter than a trial, stim_off + train_duration = 2000 ms (entrain.conf:1)",
        "learn_every = 0 | learn_every = 0 ms: must be positive (entrain.conf:1)",
        "tau_bale = 0.003 ms | tau_bale = 0.003 ms: must be at least dt = 0.1 ms (entrain.conf:1)",
        "stim_on = 1.2 s | stim_on = 1.2 s = 1200 ms: must not be after stim_off = 1000 ms (entrain.conf:1)",
        "dt = 0.3 ms | dt = 0.3 ms: must divide 1 ms, or be a whole number of ms (entrain.conf:1)",
        "train_duration = 2000 s | "
            + "train_duration = 2000 s = 2000000 ms: must be shorter than 16777216 steps of dt = 0.1 ms (entrain.conf:1)",
        "wid = 1e300 ms | wid = 1e300 ms: must be shorter than 16777216 steps of dt = 0.1 ms (entrain.conf:1)",
        "u0_skip_time = 2 s | "
            + "u0_skip_time = 2 s = 2000 ms: must be at least two steps shorter than a trial, stim_off + train_duration = 2000 ms "
            + "(entrain.conf:1)",
        "train_duration = 1006 ms | learn_every = 10 ms: a trial would have 100 updates of the weights and 101 rows of targets; "
            + "stim_off and train_duration must be multiples of learn_every (default)",
        "train_time = 3 s | train_time cannot be set: it is stim_off + train_duration (entrain.conf:1)",
      })
  void shouldRequireDurationsInWholeSteps(String text, String message) {
    assertRefused(text, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wid = 2 ms | wid = 2 ms: must be at least 2.5 ms; otherwise some target rows have no sample of the current in their window "
            + "(entrain.conf:1)",
        "wid = 0 | wid = 0 ms: must be at least 2.5 ms; otherwise some target rows have no sample of the current in their window "
            + "(entrain.conf:1)",
        "learn_every = 0.5 ms, wid = 0.3 ms | wid = 0.3 ms: must be at least 1.25 ms; otherwise some target rows have no sample of the "
            + "current in their window (entrain.conf:1)",
        "wid = 1 s | wid = 1 s = 1000 ms: must be at most train_duration - learn_every = 990 ms; otherwise all target rows are compared "
            + "with the same average (entrain.conf:1)",
        "learn_every = 1 s | learn_every = 1 s = 1000 ms: must fit at least twice into train_duration = 1000 ms; otherwise the target has "
            + "one row and no correlation (entrain.conf:1)",
        "train_duration = 1 ms, learn_every = 0.5 ms | train_duration = 1 ms: must be at least 2 ms, because the current is sampled once "
            + "per ms (entrain.conf:1)",
        "stim_on = 999.9 ms | stim_on = 999.9 ms: must be stim_off = 1000 ms, if there is no stimulus, or at least two steps earlier "
            + "(entrain.conf:1)",
        "refrac = 2 s | refrac = 2 s = 2000 ms: must be shorter than a trial, stim_off + train_duration = 2000 ms (entrain.conf:1)",
      })
  void shouldRefuseEmptyWindows(String text, String message) {
    assertRefused(text, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Ncells = -4 | Ncells = -4: must be at least 1 (entrain.conf:1)",
        "Ncells = 2000000000 | Ncells = 2000000000: must be at most 50000000 (entrain.conf:1)",
        "Ne = 2000000000 | Ne = 2000000000: must be at most 50000000 (entrain.conf:1)",
        "sweep_parts = 2000000000 | sweep_parts = 2000000000: must be at most 100000 (entrain.conf:1)",
        "Ne = 100, Ni = 100 | Ni = 100: Ne + Ni must be Ncells = 4096, but is 200 (entrain.conf:1)",
        "Ni = 100 | Ni = 100: Ne + Ni must be Ncells = 4096, but is 2148 (entrain.conf:1)",
        "K = 3000 | K = 3000: too large: each neuron connects to 2 K others, and there are only 4095 (entrain.conf:1)",
        "static_wiring.args.K = 5 | static_wiring.args.K = 5: must be K = 205 (entrain.conf:1)",
        "prie = 0.3 | prie = 0.3: must be pree = 0.1, because the default static wiring has a single connection probability "
            + "(entrain.conf:1)",
        "pree = 1.5 | pree = 1.5: must be between 0 and 1 (entrain.conf:1)",
        "Ncells = 40000, L = 17000 | L = 17000: too large: a neuron would have Lexc + Linh + LX = 34000 plastic inputs, and can have at "
            + "most 16383 (entrain.conf:1)",
        "Lexc = 3000 | Lexc = 3000: must be at most 2048, the number of excitatory candidates (entrain.conf:1)",
        "plastic_wiring.args.Lexc = 3000 | "
            + "plastic_wiring.args.Lexc = 3000: must be at most 2048, the number of excitatory candidates (entrain.conf:1)",
        "frac = 0.01, Lexc = 20 | Linh = L = 29: must be at most 20, the number of inhibitory candidates (default)",
        "L = 2.5 | L = 2.5: must be a whole number below 2^31 (entrain.conf:1)",
        "Ncells = 1e10 | Ncells = 1e10: must be a whole number below 2^31 (entrain.conf:1)",
        "u0_ncells = 0 | u0_ncells = 0: must be at least 1 (entrain.conf:1)",
        "K = 0, Lexc = 4 | L = round(2*sqrtK) = 0: must be above 0, because Lexc is and the default weights are divided by the square root "
            + "of L (default, computed from K at entrain.conf:1)",
        "jee = \"1 ms / 0\" | jee = 1 ms / 0 = Infinity ms: must be finite (entrain.conf:1)",
      })
  void shouldRefuseInconsistentSizes(String text, String message) {
    assertRefused(text, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "tau_plas = 3 Hz | tau_plas = 3 Hz: must be a time (such as 1 ms), not a rate (such as 1/ms or 1 Hz) (entrain.conf:1)",
        "tau_bale = \"2*3\" | tau_bale = 2*3: must be a time (such as 1 ms), not a plain number (entrain.conf:1)",
        "g = 3 ms | g = 3 ms: must be a plain number, not a time (such as 1 ms) (entrain.conf:1)",
        "stim_off = \"stim_on + 200\" | "
            + "stim_off = stim_on + 200: at character 9: cannot add a time (such as 1 ms) and a plain number (entrain.conf:1)",
        "wid = \"learn_evry\" | "
            + "wid = learn_evry: at character 1: 'learn_evry' is neither a parameter nor a unit, did you mean learn_every? "
            + "(entrain.conf:1)",
        "wid = \"noise_model\" | wid = noise_model: 'noise_model' is not a single number (entrain.conf:1)",
        "Ne = \"Ni\" | Ne = Ni: depends on itself: Ne -> Ni -> Ne (entrain.conf:1)",
        "dt = \"dt\" | dt = dt: depends on itself: dt -> dt (entrain.conf:1)",
        "wid = [1, 2] | wid = [1,2]: must be a single number (entrain.conf:1)",
        "dt = null | dt = null: must be a single number (entrain.conf:1)",
        "dt { x = 1 } | dt = {x=1}: must be a single number (entrain.conf:1)",
        "penlambda = \"0/0\" | penlambda = 0/0: must be finite, but is NaN (entrain.conf:1)",
        "penlambda = \"1/0\" | penlambda = 1/0: must be finite, but is Infinity (entrain.conf:1)",
        "penlambda = 0 | penlambda = 0: must be positive (entrain.conf:1)",
        "penmu = -0.1 | penmu = -0.1: must not be negative (entrain.conf:1)",
        "vre = 1, threshi = 2 | threshe = 1: must be above vre = 1 (default)",
      })
  void shouldCheckDimensionAndRange(String text, String message) {
    assertRefused(text, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "noise_model = loud | noise_model = loud: must be one of voltage, current (entrain.conf:1)",
        "benchmark = maybe | benchmark = maybe: must be true or false (entrain.conf:1)",
        "seed = many | seed = many: must be a whole number of 64 bits (entrain.conf:1)",
        "seed = 1.5 | seed = 1.5: must be a whole number of 64 bits (entrain.conf:1)",
        "seed = 99999999999999999999 | seed = 99999999999999999999: must be a whole number of 64 bits (entrain.conf:1)",
        "PPrecision = int8 | PPrecision = int8: is too coarse: the changes of P would be rounded to zero, and nothing would be learned; "
            + "must be one of float32, float64, float16, int16, int32 (entrain.conf:1)",
        "choose_task = best | choose_task = best: must be one of in_turn, random, "
            + "or a class name with its package, or the path of a .java file (entrain.conf:1)",
        "task_args { a = 1 } | task_args = { ... }: applies only if choose_task is a class or a .java file (entrain.conf:1)",
        "LX = -5 | LX = -5: must not be negative (entrain.conf:1)",
        "learning = teacher, guidance = 0.2 | guidance = 0.2: has no effect with learning = teacher; leave it out (entrain.conf:1)",
        "PScale = 16384 | PScale = 16384: must be 1 unless PPrecision is int16 or int32 (entrain.conf:1)",
        "PPrecision = int16, PScale = 0 | "
            + "PScale = 0: must be 1 to 1638, so that P does not exceed the format (entrain.conf:1)",
        "plastic_wiring.sign = dales | plastic_wiring.sign = dales: must be one of free, dale (entrain.conf:1)",
        "plastic_wiring.sign = true | plastic_wiring.sign = true: must be one of free, dale (entrain.conf:1)",
        "weight_bound = -1 ms | weight_bound = -1 ms: must not be negative (entrain.conf:1)",
        "plastic_wiring.sign = dale, PCompute = small | PCompute = small: must be fast or rows if plastic_wiring.sign is dale: "
            + "weights are kept within their bounds with the stored P (entrain.conf:1)",
        "weight_bound = 1 ms, PCompute = small | PCompute = small: must be fast or rows if weight_bound is set: "
            + "weights are kept within their bounds with the stored P (entrain.conf:1)",
        "PCompute = rows, PPrecision = float16 | PCompute = rows: needs P in the precision of the state: set PPrecision = float32, or "
            + "PCompute = fast (entrain.conf:1)",
        "PCompute = small, PHistory = 4 ms | PHistory = 4 ms: must be at least learn_every = 10 ms (entrain.conf:1)",
      })
  void shouldRefuseUnsupportedValues(String text, String message) {
    assertRefused(text, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "tau_plsa = 150 ms | tau_plsa: unknown parameter, did you mean tau_plas? (entrain.conf:1)",
        "stimulos { } | stimulos: unknown parameter, did you mean stimulus? (entrain.conf:1)",
        "\"a b$\" { x = 1 } | a b$: unknown parameter (entrain.conf:1)",
        "stimulus = 3 | stimulus = 3: must be a block { plugin = ..., args { ... } } (entrain.conf:1)",
        "stimulus { plugn = x } | stimulus.plugn: unknown key, did you mean plugin? (entrain.conf:1)",
        "stimulus { sign = dale } | stimulus.sign: unknown key (entrain.conf:1)",
        "stimulus { plugin = [x] } | stimulus.plugin = [x]: must be a class name or the path of a .java file (entrain.conf:1)",
        "stimulus { args = 3 } | stimulus.args = 3: must be a block { name = value ... } (entrain.conf:1)",
        "targets.args.Ampp = 3 | targets.args.Ampp: unknown argument, did you mean Amp? (entrain.conf:1)",
        "targets.args.period = 1 Hz | "
            + "targets.args.period = 1 Hz: must be a time (such as 1 ms), not a rate (such as 1/ms or 1 Hz) (entrain.conf:1)",
        "targets.args.period = 0 | targets.args.period = 0: must be positive (entrain.conf:1)",
        "targets.args.biasType = step | targets.args.biasType = step: must be one of zero, ou, ramping (entrain.conf:1)",
        "stimulus.args.sig = -1 | stimulus.args.sig = -1: must not be negative (entrain.conf:1)",
        "stimulus { plugin = my.Stimulus, args { period = 10 mss } } | stimulus.args.period = 10 mss: "
            + "at character 4: 'mss' is not a unit; units are Hz, kHz, min, ms, ns, s, us, \u00B5s, \u03BCs (entrain.conf:1)",
        "stimulus { plugin = my.Stimulus, args { table { a = 1 } } } | stimulus.args.table = {a=1}: "
            + "must be a number, a string, true or false, or a list of these (entrain.conf:1)",
      })
  void shouldRefuseUnknownKeysAndArguments(String text, String message) {
    assertRefused(text, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sig = 1e300 | sig = 1e300: must be between -1000000 and 1000000, so that results stay finite (entrain.conf:1)",
        "threshe = 1e300 | threshe = 1e300: must be between -1000000 and 1000000, so that results stay finite (entrain.conf:1)",
        "vre = -1e39 | vre = -1e39: must be between -1000000 and 1000000, so that results stay finite (entrain.conf:1)",
        "g = 1e30 | g = 1e30: must be between -1000000 and 1000000, so that results stay finite (entrain.conf:1)",
        "jee = 1e40 ms | jee = 1e40 ms: must be between -1000000 and 1000000, so that results stay finite (entrain.conf:1)",
        "tau_meme = 1e200 ms | tau_meme = 1e200 ms: must be between -1000000 and 1000000, so that results stay finite "
            + "(entrain.conf:1)",
        "tau_plas = 0.01 ms | tau_plas = 0.01 ms: all values must be at least dt = 0.1 ms (entrain.conf:1)",
        "tau_plas { distribution = normal, mean = 1e300, sd = 1, min = 1 } | "
            + "tau_plas = {distribution=normal,mean=1.0E300,min=1,sd=1}: must be between -1000000 and 1000000, so that results stay finite "
            + "(entrain.conf:1)",
        "targets.args.Amp = 1e40 | targets.args.Amp = 1e40: must be between -1000000 and 1000000, so that results stay finite "
            + "(entrain.conf:1)",
        "stimulus.args.b = 30 kHz | stimulus.args.b = 30 kHz: must be below 2/dt = 20/ms; otherwise the process diverges "
            + "(entrain.conf:1)",
      })
  void shouldRefuseValuesThatGiveInfiniteResults(String text, String message) {
    assertRefused(text, message);
  }

  @Test
  void shouldReportAllProblemsAtOnceOnePerLine() {
    assertRefused(
        "penlambda = 0\nlearn_every = 10.05 ms\nwidth = 3\nnoise_model = loud\nstimulus.args.mue = 2\nwid = [1]",
        """
        width: unknown parameter, did you mean wid? (entrain.conf:3)
        wid = [1]: must be a single number (entrain.conf:6)
        stimulus.args.mue: unknown argument, did you mean mu? (entrain.conf:5)
        penlambda = 0: must be positive (entrain.conf:1)
        noise_model = loud: must be one of voltage, current (entrain.conf:4)
        learn_every = 10.05 ms: must be a whole multiple of dt = 0.1 ms (entrain.conf:2)""");
  }

  @Test
  void shouldReportOnlyTheCauseOfRelatedProblems() {
    assertRefused(
        "tau_meme = 3 Hz", "tau_meme = 3 Hz: must be a time (such as 1 ms), not a rate (such as 1/ms or 1 Hz) (entrain.conf:1)");
    assertRefused("Ncells = many", "Ncells = many: at character 1: 'many' is neither a parameter nor a unit (entrain.conf:1)");
  }

  @Test
  void shouldSayFromWhichSettingADefaultIsComputed() {
    assertRefused(
        "seed = 3\nL = 3000",
        """
        Lexc = L = 3000: must be at most 2048, the number of excitatory candidates (default, computed from L at entrain.conf:2)
        Linh = L = 3000: must be at most 2048, the number of inhibitory candidates (default, computed from L at entrain.conf:2)""");
  }

  @Test
  void shouldShortenALongValue() {
    assertThatThrownBy(() -> directory.load("wid = \"" + "(".repeat(100_000) + "\""))
        .hasMessage("wid = " + "(".repeat(100) + "...: at character 101: nested too deeply (entrain.conf:1)");
  }

  @Test
  void shouldReportTheLineInAString() {
    assertThatThrownBy(() -> directory.parse("\ng = 3 ms"))
        .hasMessage("g = 3 ms: must be a plain number, not a time (such as 1 ms) (text:3)");
  }

  private void assertRefused(String text, String message) {
    assertThatThrownBy(() -> directory.load(text)).isInstanceOf(ConfigException.class).hasMessage(message);
  }
}
