package io.entrain.job.migration;

import io.entrain.config.LearningRule;
import java.util.Locale;
import java.util.Set;

/** The versions of TrainSpikingNet.jl that differ in their learning rule. */
public enum OriginalVersion {
  /** Weights change by {@code e k / (1 + r'k)}. */
  RELEASE("a release of TrainSpikingNet.jl (up to 0.2.2)", LearningRule.BALANCED),
  /** Weights change by {@code e k}. */
  MASTER("the master branch of TrainSpikingNet.jl (since March 2024)", LearningRule.ORIGINAL);

  private final String description;
  private final LearningRule rule;

  OriginalVersion(String description, LearningRule rule) {
    this.description = description;
    this.rule = rule;
  }

  /** The master branch got these parameters a week after its learning rule had changed. */
  static OriginalVersion of(Set<String> parameters) {
    return parameters.contains("PCompute") || parameters.contains("benchmark") ? MASTER : RELEASE;
  }

  public String description() {
    return description;
  }

  /** The value of the parameter {@code learning} with the same weight step. */
  public String learning() {
    return rule.name().toLowerCase(Locale.ROOT);
  }

  LearningRule rule() {
    return rule;
  }
}
