package io.entrain.config.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimilarNamesTest {
  private static final List<String> KNOWN = List.of("tau_meme", "tau_memi", "tau_plas", "dt", "Ncells", "penlambda");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "tau_plsa | , did you mean tau_plas?",
        "ncells | , did you mean Ncells?",
        "tau_mem | , did you mean tau_meme or tau_memi?",
        "dtt | , did you mean dt?",
        "lambda | , did you mean penlambda?",
        "tau | ''",
        "neurons | ''",
        "x | ''",
      })
  void shouldSuggestTheMostSimilarNames(String name, String hint) {
    assertThat(SimilarNames.hint(name, KNOWN)).isEqualTo(hint);
  }
}
