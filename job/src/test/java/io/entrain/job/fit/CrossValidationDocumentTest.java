package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.job.CompareDocument;
import io.entrain.perturbation.Estimate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrossValidationDocumentTest {

  @ParameterizedTest
  @CsvSource({
    "0.01, 0.004, is about as good as", "-0.04, 0.01, is about as good as", "-0.12, 0.03, is below", "-0.12, 0.1, may be below",
    "0.12, 0.03, is above", "0.12, 0.1, cannot be told from", "0, 0.2, cannot be told from"
  })
  void shouldClaimNoMoreThanTheErrorAllows(double difference, double error, String words) {
    assertThat(CompareDocument.relation(difference, error)).startsWith(words + " its baseline: ");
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
        new Estimate(denoised, error), new Estimate(network - denoised, error), List.of(), List.of(), "");
    assertThat(CrossValidationDocument.answer(study)).contains(words);
  }
}
