package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.checkpoint.RestorePoint;
import io.entrain.config.loading.GivenSettings;
import io.entrain.conversion.FoldRule;
import io.entrain.export.ExportFormat;
import io.entrain.files.Json;
import io.entrain.fit.FitSpec;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.job.convert.ConvertJob;
import io.entrain.job.convert.ConvertSources;
import io.entrain.job.convert.InspectJob;
import io.entrain.job.convert.ReadingHints;
import io.entrain.job.fit.FitJob;
import io.entrain.job.fit.ReportJob;
import io.entrain.job.fit.ResultsJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.metrics.SpikeFormat;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.provenance.InitSources;
import io.entrain.sweep.SweptParameter;
import io.entrain.training.TestOptions;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestsTest {
  private static final Path DIRECTORY = Path.of("my data", "network");
  private static final Path FILE = Path.of("..", "session.h5");
  private static final GivenSettings SETTINGS = new GivenSettings("set", List.of("K = 100"));
  private static final ReadingHints HINTS =
      new ReadingHints(
          "ms", 30_000.0, 0.01, "counts", null, "spikes", "unit,time", 1, "s", -0.5, true, false, false, List.of("probe", "unit"),
          List.of("trial"), List.of("day"));

  static Stream<Record> requests() {
    TrainOptions training = new TrainOptions(
        7, 2, true, new RestorePoint.Best(), Duration.ofSeconds(90), 3, new TrainOptions.ValidationInterval(2, 4),
        new TrainOptions.Patience(4, 2, 0.01));
    return Stream.of(
        new InspectJob.Request(FILE, HINTS),
        new ConvertJob.Request(
            new ConvertSources(List.of(FILE), true, false, true, null), null, HINTS,
            "trials.csv", "cue", "-1s:2s", List.of("side"), null, "rate > 1", FILE, FoldRule.interleaved(5), 0.02,
            "none"),
        new InitJob.Request(DIRECTORY, InitSources.ofRates(FILE, 2, "type == \"exc\""), SETTINGS, Inputs.CUES, 0.02),
        new TrainJob.Request(DIRECTORY, training, false),
        new TestJob.Request(
            DIRECTORY, 3, new int[] {0, 4}, new RestorePoint.Loop(19), new TestOptions.SpikeOutput(null, SpikeFormat.SONATA)),
        new CompareJob.Request(DIRECTORY, FILE, 50, 1, null),
        new PerturbJob.Request(
            DIRECTORY, new Change.Drive("area == \"A\"", 0.2), "cue+200ms", null, null, 20, 2,
            new RestorePoint.Latest(), null, FILE),
        new PerturbJob.Request(
            DIRECTORY, new InputChange.Shift("go", -200), null, null, null, 20, 0, null, SpikeFormat.SONATA, null),
        new FitJob.Request(
            DIRECTORY, FILE, new FitSpec(2, Inputs.NONE, List.of("go"), List.of("B"), null, true, 12, Long.MAX_VALUE, List.of("K = 1"))),
        new SweepJob.Request(DIRECTORY, List.of(SweptParameter.parse("K = 50, 100", "set")), 10, 4, InitSources.generated(2), false),
        new AnalyseJob.Request(List.of(DIRECTORY), 20, "area", null),
        new ReportJob.Request(DIRECTORY, null, FILE),
        new ResultsJob.Request(DIRECTORY),
        new ExportJob.Request(DIRECTORY, ExportFormat.parse("brian2"), 1, 0, null, null),
        new ImportJob.Request(FILE, DIRECTORY, "37i", SETTINGS, true));
  }

  @ParameterizedTest
  @MethodSource("requests")
  void shouldBeReadFromTheirJson(Record request) throws IOException {
    JsonNode json = new ObjectMapper().readTree(Json.of(request).toString());
    assertThat(Json.read(json, request.getClass())).usingRecursiveComparison().withEqualsForType(Path::equals, Path.class)
        .isEqualTo(request);
  }
}
