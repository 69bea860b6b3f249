package io.entrain.config.upgrade;

import com.fasterxml.jackson.databind.JsonNode;

/** Recognises the converted recordings of earlier releases. Fits know them by the checksums of their files, so they are never rewritten. */
public final class EarlierRecordings {
  /** The field of the provenance with the checksum of the mean rates, under the name of their smoothing. Fits of 0.6.0 need it. */
  public static final String RATES = "rates_sha256";

  /** The version of the provenance of a new recording. That of releases before 0.9.0 has no version, and counts as 1. */
  public static final int FORMAT_VERSION = 2;

  private EarlierRecordings() {}

  /** Whether Entrain has converted a recording without keeping the activity of each fold out of the others, as in version 1. */
  public static boolean mayMixFolds(JsonNode provenance) {
    return provenance.has("settings") && provenance.path("format_version").asInt(1) < FORMAT_VERSION;
  }

  /**
   * Compares the provenances of two recordings, of which one has no checksum of its content, as before 0.7.0. The contents of the source
   * files count, but not their names, and so do the settings that both have. Smoothing concerns only figures. The checksum of the rates
   * shows whether the same files were read in another way.
   */
  public static boolean haveSameOrigin(JsonNode first, JsonNode second) {
    return first.at("/files").findValuesAsText("sha256").equals(second.at("/files").findValuesAsText("sha256"))
        && agree(first.path("settings"), second.path("settings")) && agree(first.path(RATES), second.path(RATES));
  }

  private static boolean agree(JsonNode first, JsonNode second) {
    return first.propertyStream().filter(field -> !field.getKey().equals("smooth") && second.has(field.getKey()))
        .allMatch(field -> second.get(field.getKey()).equals(field.getValue()));
  }

  /** The label of a condition in a form in which it can be compared. Before 0.4.0, an equals sign within a value got spaces, too. */
  public static String comparableLabel(String condition) {
    return condition.replace(" = ", "=");
  }
}
