package io.entrain.job.variant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweptParameterTest {
  private static List<String> lines(String text) {
    return SweptParameter.parse(text, "--set").settings().stream().map(Setting::line).toList();
  }

  private static String name(String text) {
    return SweptParameter.parse(text, "--set").settings().getFirst().name();
  }

  @Test
  void shouldSplitValuesAtCommas() {
    assertThat(lines("penlambda = 0.01, 0.04")).containsExactly("penlambda = 0.01", "penlambda = 0.04");
  }

  @Test
  void shouldKeepListsBlocksAndQuotedTextsWhole() {
    assertThat(lines("tau_Ij = [10, 20], [10, 50]")).containsExactly("tau_Ij = [10, 20]", "tau_Ij = [10, 50]");
    assertThat(lines("tau_plas = { excitatory = 90, inhibitory = 50 }, 100"))
        .containsExactly("tau_plas = { excitatory = 90, inhibitory = 50 }", "tau_plas = 100");
    assertThat(lines("K = \"min(50, 0.1*Ne)\", 60")).containsExactly("K = \"min(50, 0.1*Ne)\"", "K = 60");
  }

  @Test
  void shouldTakeTheSameValueOnce() {
    assertThat(lines("K = 5, 6, 5")).containsExactly("K = 5", "K = 6");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      value = {
        "K | --set 'K': must be KEY = VALUE, or several values separated by commas, such as 'K = 50, 100'",
        "K = 5, | --set 'K = 5,': a value is missing before or after a comma",
        "K = 5, L = 6 | --set 'K = 5, L = 6': commas separate values of K; set L = 6 with another --set",
        "K = 5, 0.1*Ne | K = 0.1*Ne: an expression needs quotes; write K = \"0.1*Ne\" (--set)",
      })
  void shouldSayWhatIsWrong(String text, String message) {
    assertThatThrownBy(() -> lines(text)).isInstanceOf(ConfigException.class).hasMessage(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      value = {
        "penlambda = 0.01 | penlambda=0.01", "stim_off = 1 s | stim_off=1s", "stim_off = \"1 s\" | stim_off=1s",
        "stimulus.args.mu = -0.1 | stimulus.args.mu=-0.1",
      })
  void shouldNameFoldersReadably(String text, String name) {
    assertThat(name(text)).isEqualTo(name);
  }

  @Test
  void shouldNameFoldersSafelyAndDifferently() {
    String safe = "[\\w.=+~-]{1,80}";
    assertThat(name("targets.plugin = \"a/b c.java\"")).matches(safe).isNotEqualTo(name("targets.plugin = \"a_b c.java\""));
    assertThat(name("tau_Ij = [10, 20]")).matches(safe).isNotEqualTo(name("tau_Ij = [10, 2, 0]"));
    assertThat(name("tau_plas = \"" + "1+".repeat(200) + "1\"")).matches(safe);
  }
}
