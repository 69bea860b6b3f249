package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.job.CoupledRecording;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.JobListener;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The listener cancels a fit as soon as it estimates couplings or has chosen its parameters, so only an earlier refusal is seen. */
class EarlyRefusalIT {
  @TempDir
  static Path recordings;

  private static Path recording;

  @TempDir
  Path folder;

  @BeforeAll
  static void convert() throws IOException {
    recording = CoupledRecording.write(recordings);
  }

  private void fit(Inputs inputs, String... settings) {
    JobListener listener = new JobListener() {
      @Override
      public void advanced(String phase, long done, long total) {
        if (phase.contains("couplings")) {
          throw new CancellationException();
        }
      }

      @Override
      public void report(JobEvent event) {
        if (event instanceof InitJob.ParametersCreated) {
          throw new CancellationException();
        }
      }
    };
    FitSpec spec = new FitSpec().withInputs(inputs).withSettings(List.of(settings));
    FitJob.run(FitRequest.of(folder.resolve("network"), recording, spec), JobContext.local(1, listener));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      TILED  | dt = 0.3 ms          | dt = 0.3 ms: must divide 1 ms, or be a whole number of ms
      TILED  | sig = -1             | sig = -1: must not be negative
      CUES   | seed = 1             | new networks no longer get these inputs; use `inputs` pulses
      TILED  | stim_on = 5 s        | must not be after stim_off
      TILED  | Ncells = 500         | Ncells = 500: must be
      NONE   | train_duration = 9 s | train_duration = 9000 ms: must suit the recording
      PULSES | tau_plas = 300 ms    | needs one value of at most 100 ms
      """)
  void shouldRefuseSettingsBeforeTheEstimationAndLeaveNothing(Inputs inputs, String setting, String message) {
    assertThatThrownBy(() -> fit(inputs, setting)).isInstanceOf(ConfigException.class).hasMessageContaining(message);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void shouldRefuseAParameterFileOfAnotherSize() throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve("network")).resolve("entrain.conf"), "Ncells = 500");
    assertThatThrownBy(() -> fit(Inputs.NONE)).hasMessageContainingAll("Ncells = 500", "the number of recorded units");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Lexc = 3", "Lexc = 2, Linh = 2", "stim_off = 200 ms", "stim_on = 700 ms", "learn_every = 10 ms"})
  void shouldGoOnWithSettingsThatSomeEstimateWouldPermit(String setting) {
    assertThatThrownBy(() -> fit(Inputs.TILED, setting)).isInstanceOf(CancellationException.class);
  }
}
