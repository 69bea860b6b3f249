package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OptionNamesTest {
  @Test
  void shouldGiveWarningsOfReadersTheNamesOfJobs() {
    assertThat(new Warning(Warning.Kind.RECORDING, "choose a shorter --window, or use --keep-trials; unit a--to --folder").message())
        .isEqualTo("choose a shorter `window`, or use `keep_trials`; unit a--to --folder");
  }

  @Test
  void shouldLeaveTheTextOfUsersAsItIs() {
    assertThat(OptionNames.spell("`fold` 2: the network in `date` has `folds`", name -> "<" + name + ">"))
        .isEqualTo("<fold> 2: the network in `date` has <folds>");
  }
}
