package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static picocli.CommandLine.populateCommand;

import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.decoding.DecoderChoices;
import io.entrain.fit.decoding.DecoderTraining;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.RecordedDecoding;
import io.entrain.job.fit.FitCase.Feature;
import io.entrain.request.FitRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a readout makes of the trials of a recording. {@code test_decoding.py} has the fits, and compares their decoders with NumPy. */
class ReadoutStepIT {
  private static final DecoderChoices SIDE = new DecoderChoices("side", List.of(), null);

  @TempDir
  static Path folder;
  private static Path recording;

  private static Path write(String name, boolean changed, Feature... features) throws IOException {
    return new CaseRecording(new FitCase(Inputs.TILED, Set.of(features), 1), folder.resolve(name), changed).write();
  }

  @BeforeAll
  static void convert() throws IOException {
    recording = write("usual", false, Feature.PREDICTED_STIMULATION, Feature.RARE_CONDITION);
  }

  private static DecoderTraining training(Path file) {
    return DecoderTraining.of(TrainingSet.of(new RecordingFile(file), 1, List.of()), SIDE);
  }

  private static void fit(Path file, String options) {
    Stream<String> arguments = Stream.of(folder.resolve("refused").toString(), file.toString());
    FitRequest request = populateCommand(new FitRequest(), Stream.concat(arguments, Stream.of(options.split(" "))).toArray(String[]::new));
    FitJob.run(request, JobContext.local(1, JobListener.NONE));
  }

  @Test
  void shouldLearnNeitherHeldOutNorStimulatedTrials() throws IOException {
    Path changed = write("changed", true, Feature.PREDICTED_STIMULATION, Feature.RARE_CONDITION);

    assertThat(training(changed).fitWithout(new BitSet()).counts().weights())
        .isDeepEqualTo(training(recording).fitWithout(new BitSet()).counts().weights());
  }

  @Test
  void shouldLeaveOutARareClassAndStimulatedTrials() {
    RecordedDecoding trials = RecordedDecoding.of(new RecordingFile(recording), 1, set -> DecoderTraining.of(set, SIDE));

    assertThat(trials.training().variable().channels()).containsExactly("left", "right");
    assertThat(trials.training().variable().notes()).singleElement().asString().contains(CaseRecording.RARE);
    assertThat(trials.training().rows()).hasSize(60);
    assertThat(trials.heldOut()).hasSize(60);
    assertThat(trials.training().fitWithout(new BitSet()).score(trials.heldOutTrials()).regressions().getLast().isAboveChance()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --readout=sidde                                     | did you mean side?
      --readout=block                                     | has only the value '2' in the training trials
      --readout=side --readout-kind=numbers               | cannot be decoded as numbers, because it has 'left'
      --readout=side --readout-kind=levels                | must be classes or numbers
      --readout=cue --readout-kind=classes                | needs 2 to 64 classes with at least 5 training trials each, but has 0
      --readout=side --readout-windows=0s:0.4s            | must lie within the trials, which last from -0.1 to 0.3 s
      --readout=side --readout-windows=0.2s:0.1s          | must end at least 1 ms after it begins
      --readout=side --readout-windows=0:0.1              | must be a time such as 20ms
      --readout=side --readout-windows=0.1s               | must be a beginning and an end
      --readout=side --readout-windows=0s:0.1s,0ms:100ms  | is given twice
      --readout-windows=0s:0.1s                           | needs the name of a `readout`
      """)
  void shouldRefuseBeforeAnyWork(String options, String cause) {
    assertThatThrownBy(() -> fit(recording, options)).isInstanceOf(ConfigException.class).hasMessageContaining(cause);
    assertThat(folder.resolve("refused")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      POOLED          | pools 2 sessions
      MEAN_RATES_ONLY | has mean rates only
      """)
  void shouldRefuseWhatARecordingLacks(Feature feature, String cause) throws IOException {
    Path file = write(feature.name(), false, feature);

    assertThatThrownBy(() -> fit(file, "--readout=side")).hasMessageContaining(cause);
  }
}
