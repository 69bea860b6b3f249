package io.entrain.job.fit;

import static io.entrain.job.SyntheticSessions.TUNED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.ExportOptions;
import io.entrain.FitOptions;
import io.entrain.Perturbation;
import io.entrain.TestOptions;
import io.entrain.config.ConfigException;
import io.entrain.job.FailedFitException;
import io.entrain.job.SyntheticSessions;
import io.entrain.training.FewTrials;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Without inputs, a few neurons cannot produce the responses of a recording. */
@ExtendWith(FewTrials.class)
class FailedFitIT {
  @TempDir
  static Path folder;

  private static Path recording;

  @BeforeAll
  static void convert() {
    SyntheticSessions data = new SyntheticSessions(folder);
    data.session("session", 8, 80, TUNED, "left");
    recording = data.alone("session", ConvertOptions.defaults().folds(2)).file();
  }

  private static FitOptions withoutInputs() {
    return FitOptions.defaults().inputs("none").loops(2).seed(1);
  }

  @Test
  void shouldEndWithAnErrorAndBeUsedOnlyWithANamedCheckpoint() {
    Path directory = folder.resolve("network");
    for (int call = 0; call < 2; call++) {
      assertThatThrownBy(() -> Entrain.fit(directory, recording, withoutInputs())).isInstanceOf(FailedFitException.class);
    }
    Entrain network = Entrain.open(directory);
    List<ThrowingCallable> uses = List.of(
        () -> network.test(TestOptions.trials(2)), () -> network.perturb(Perturbation.silence("1:2")), network::analyse,
        () -> network.export(ExportOptions.to("npz")));
    for (ThrowingCallable use : uses) {
      assertThatThrownBy(use).isInstanceOf(ConfigException.class).hasMessageContainingAll("its fit has failed", "restore");
    }
    assertThat(network.report()).isNotEmptyFile();
    assertThat(network.export(ExportOptions.to("npz").restore("latest"))).isNotEmpty();
  }

  @Test
  void shouldEndACrossValidationWithAnErrorAfterAllOfItsFits() {
    Path study = folder.resolve("study");
    assertThatThrownBy(() -> Entrain.crossValidate(study, recording, withoutInputs())).isInstanceOf(FailedFitException.class)
        .hasMessageContaining("fold 1 (similarly 2)");
    assertThat(study.resolve("cross-validation.csv")).content().hasLineCount(3);
  }
}
