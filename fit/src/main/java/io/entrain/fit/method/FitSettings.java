package io.entrain.fit.method;

import io.entrain.fit.design.CommonSettings;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.DesignSetting;
import java.util.List;
import java.util.stream.Stream;

/** The settings of all methods. */
public final class FitSettings {
  private FitSettings() {}

  public static List<DesignSetting> all() {
    return Stream.concat(CommonSettings.ALL.stream(), FitMethod.all().stream().flatMap(method -> method.settings().stream())).toList();
  }

  /** Parses overrides of any of them, as {@link DesignOverrides#parse} does. */
  public static DesignOverrides parse(String text) {
    return DesignOverrides.parse(text, all());
  }

  /** Parses the system property {@value DesignOverrides#PROPERTY}. */
  public static DesignOverrides ofThisProcess() {
    return parse(System.getProperty(DesignOverrides.PROPERTY, ""));
  }
}
