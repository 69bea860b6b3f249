package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import io.entrain.training.LoopSummary;
import io.entrain.training.checkpoint.TaskCorrelations;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunTextTest {
  @Test
  void shouldAlignNumbersWithTheirColumns() {
    String line = RunText.loop(new LoopSummary(12, 0, 0.25, 5.5, TaskCorrelations.single(0.75), 0, 0xabcL), false);
    for (String[] column : new String[][] {{"loop #", "12"}, {"(s)", "0.25000"}, {"(Hz)", "5.50000"}, {"correlation", "0.75000"}}) {
      assertThat(line.indexOf(column[1]) + column[1].length())
          .as(column[0])
          .isEqualTo(RunText.loopHeader(false).indexOf(column[0]) + column[0].length());
    }
    assertThat(line).endsWith("   0000000000000abc");
  }

  @Test
  void shouldShowTheLastCorrelationOfEachTask() throws IOException {
    String text = "condition 1: 0.50000, condition 2: -, mean: -";
    assertThat(RunText.correlations(TaskCorrelations.none(2).with(0, 0.5))).isEqualTo(text);
    ObjectMapper json = new ObjectMapper();
    assertThat(RunText.correlations(json.readTree("{\"task_correlations\": [0.5, null]}"))).isEqualTo(text);
    assertThat(RunText.correlations(json.readTree("{\"task_correlations\": [0.5]}"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0.5, 11, 15s", "0.5, 12, ''", "600, 900, 5h00m", "600, 1211, ''"})
  void shouldShowTheTimeLeftOnlyWhileARunProgresses(double loopSeconds, int secondsSinceProgress, String left) throws IOException {
    JsonNode run = new ObjectMapper().readTree("""
        {"state": "running", "completed_loop": 10, "last_loop": 40, "last_progress": "2026-11-25T13:00:00Z",
         "last_loop_result": {"elapsed_seconds": %s}}""".formatted(loopSeconds));
    assertThat(RunText.timeLeft(run, Instant.parse("2026-11-25T13:00:00Z").plusSeconds(secondsSinceProgress))).isEqualTo(left);
  }

  @Test
  void shouldShowNoTimeLeftWhileARunWaits() throws IOException {
    JsonNode run = new ObjectMapper().readTree("""
        {"state": "running", "waiting_for": "waits for a node", "completed_loop": 10, "last_loop": 40,
         "last_progress": "2026-11-25T13:00:00Z", "last_loop_result": {"elapsed_seconds": 600}}""");
    assertThat(RunText.timeLeft(run, Instant.parse("2026-11-25T13:00:01Z"))).isEmpty();
  }

  @Test
  void shouldShowAllInstantsWithTheSameWidth() {
    assertThat(RunText.second(TextNode.valueOf("2026-11-25T13:15:46.108242582Z"))).isEqualTo("2026-11-25T13:15:46Z");
    assertThat(RunText.second(TextNode.valueOf("2026-11-25T13:16:00Z"))).isEqualTo("2026-11-25T13:16:00Z");
  }

  @Test
  void shouldCountTasksFrom1() {
    LoopSummary loop = new LoopSummary(3, 1, 1, 1, TaskCorrelations.none(2).with(1, 1), 0, 0);
    assertThat(RunText.loop(loop, false).strip().split(" +")).startsWith("3", "2");
  }

  @Test
  void shouldMarkALoopThatWasNotMeasured() {
    LoopSummary loop = new LoopSummary(1, 0, 1, 1, TaskCorrelations.single(Double.NaN), LoopSummary.NOT_MEASURED, 0);
    assertThat(RunText.loop(loop, false).strip().split(" +")[4]).isEqualTo("-");
  }

  @Test
  void shouldSayThatNoNeuronHasACorrelation() {
    LoopSummary loop = new LoopSummary(1, 0, 1, 1, TaskCorrelations.single(Double.NaN), 48, 0);
    assertThat(RunText.loop(loop, false).strip().split(" +")[4]).isEqualTo("NaN");
  }

  @Test
  void shouldFormatNumbersIndependentlyOfTheLocale() {
    Locale before = Locale.getDefault();
    LoopSummary loop = new LoopSummary(1, 0, 1.5, 1.5, TaskCorrelations.single(0.5), 0, 1);
    String line = RunText.loop(loop, false);
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      assertThat(RunText.loop(loop, false)).isEqualTo(line);
    } finally {
      Locale.setDefault(before);
    }
  }
}
