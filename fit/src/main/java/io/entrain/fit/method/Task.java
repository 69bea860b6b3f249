package io.entrain.fit.method;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.LearningRule;
import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.SharedSteps;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.input.TaskInputs;
import io.entrain.training.metrics.RecordedUnits;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Says what a network that has learned a task is. No fit makes one, so it has none of the steps of a fit. */
record Task() implements FitMethod {
  @Override
  public String name() {
    return "task";
  }

  @Override
  public boolean recognises(ExperimentConfig config) {
    return TaskInputs.areInputsOf(config);
  }

  @Override
  public String parameters(NetworkRequest request) {
    throw noFit();
  }

  @Override
  public FitDesign.Choices choices(NetworkTraits network, DesignOverrides settings) {
    throw noFit();
  }

  @Override
  public Calibration calibration(SharedSteps steps, AttributeTable neurons, DesignOverrides settings) {
    throw noFit();
  }

  @Override
  public Description describe(FitDesign design, RecordedUnits units, UnaryOperator<String> parameter, boolean denoised) {
    throw noFit();
  }

  private static IllegalStateException noFit() {
    return new IllegalStateException("a network that learns a task has no recording to fit");
  }

  @Override
  public Optional<String> adviceBelowBaseline() {
    return Optional.empty();
  }

  @Override
  public LearningRule learningRule() {
    return LearningRule.TEACHER;
  }

  @Override
  public boolean learnsMeanResponses() {
    return false;
  }

  @Override
  public boolean connectsRecordedUnits() {
    return false;
  }

  @Override
  public Optional<String> whyNoInputChanges() {
    return Optional.of("this network follows the inputs of each trial; give it other `inputs`");
  }

  @Override
  public Optional<String> whyNoCouplings() {
    return Optional.of("it has learned a task and no recording, and many other networks would solve this task");
  }
}
