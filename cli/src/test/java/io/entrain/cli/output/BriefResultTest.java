package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.BriefResult.Tone;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.perturbation.Estimate;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BriefResultTest {
  @Test
  void shouldFitIntoATerminalWhateverItHolds() {
    SplittableRandom random = new SplittableRandom(1);
    for (int trial = 0; trial < 300; trial++) {
      BriefResult brief = new BriefResult("The answer.");
      brief.subject("unit ".repeat(random.nextInt(1, 40)));
      for (int row = random.nextInt(30); row > 0; row--) {
        String name = "n".repeat(random.nextInt(1, 60));
        brief.row(4, Tone.BAD, name, name, "-0.25 to 1.125", "CHANGE (Hz)", "inconclusive [1]");
      }
      for (int note = random.nextInt(8); note > 0; note--) {
        brief.note(note + " word".repeat(random.nextInt(80)));
      }
      String path = "p".repeat(random.nextInt(1, 200));
      brief.link("Details", path);
      List<String> lines = brief.lines(false);
      assertThat(lines).startsWith("The answer.").endsWith("Details  " + path);
      assertThat(lines.subList(0, lines.size() - 1)).allMatch(line -> line.length() <= 80);
      assertThat(lines.stream().mapToInt(line -> Math.max(1, Math.ceilDiv(line.length(), 80))).sum()).isLessThanOrEqualTo(22);
    }
  }

  @Test
  void shouldCountWhatItLeavesOut() {
    BriefResult brief = new BriefResult("The answer.");
    for (int row = 1; row <= 30; row++) {
      brief.finding("area " + row, "passed", Tone.GOOD, "");
    }
    brief.note("Word ".repeat(200));
    brief.note("A short note.");
    assertThat(brief.lines(false)).containsSubsequence(
        "area 13   passed", "The details have 17 more rows.", "A short note.", "The details have 1 more note.");
  }

  @Test
  void shouldSayTheSameWithoutColour() {
    BriefResult brief = new BriefResult("The answer.");
    brief.finding("Connectivity", "check failed", Tone.BAD, "r = 0.01");
    brief.finding("Recurrence", "needed", Tone.PLAIN, "0 % without it");
    assertThat(String.join("\n", brief.lines(true))).contains("\u001b[1mThe answer.", "\u001b[31mcheck failed");
    assertThat(brief.lines(true).stream().map(line -> line.replaceAll("\u001b\\[\\d+m", ""))).isEqualTo(brief.lines(false));
  }

  @ParameterizedTest
  @CsvSource({
    "0.01, 0.004, is about as good as", "-0.04, 0.01, is about as good as", "-0.12, 0.03, is below", "-0.12, 0.1, may be below",
    "0.12, 0.03, is above", "0.12, 0.1, cannot be told from", "0, 0.2, cannot be told from"
  })
  void shouldClaimNoMoreThanTheErrorAllows(double difference, double error, String words) {
    assertThat(FitBrief.relation(difference, error)).startsWith(words + " its baseline: ");
  }

  @ParameterizedTest
  @CsvSource({
    "0.7, 0.8, 0.01, as good as its baseline: +0.0", "0.7, NaN, 0.01, is above its baseline: +10.0", "NaN, NaN, NaN, too little signal",
    "-0.5, -0.1, 0.01, too little signal", "0.7, 0.8, NaN, only one fold"
  })
  void shouldJudgeACrossValidationByTheBaselineThatItHas(double psth, double denoised, double error, String words) {
    double network = 0.8;
    CrossValidationJob.Result study = new CrossValidationJob.Result(
        true, List.of(), new Estimate(network, error), new Estimate(psth, error), new Estimate(network - psth, error),
        new Estimate(denoised, error), new Estimate(network - denoised, error), List.of(), List.of());
    assertThat(FitBrief.answer(study)).contains(words);
  }
}
