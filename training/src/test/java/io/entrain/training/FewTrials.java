package io.entrain.training;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets the fits of a test class simulate 40 pilot trials and 20 test trials of each condition, instead of up to 1200 and 400. It is for
 * tests of continuation, transfer, faults and hardware; tests of quality keep the default design. No other class may run at the same time.
 */
public final class FewTrials implements BeforeAllCallback, AfterAllCallback {
  private static final String PROPERTY = "entrain.fit.design";
  private static final String DESIGN = "max_pilot_trials=40,max_test_trials=20,weak_response_factor=1";

  /** The option that gives another JVM this design. */
  public static final String JVM_OPTION = "-D" + PROPERTY + "=" + DESIGN;

  @Override
  public void beforeAll(ExtensionContext context) {
    System.setProperty(PROPERTY, DESIGN);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    System.clearProperty(PROPERTY);
  }
}
