package io.entrain.training.verify;

import java.util.List;

/**
 * Result of running a case.
 *
 * @param passed whether all results agree with the file
 * @param largestDeviation largest |a - b| / max |b| over all arrays that were compared; NaN if none were, infinite if two arrays cannot be
 *     compared (different sizes, NaN and a number)
 * @param place dataset and index of that deviation, for example {@code expected/loop1/P[131]}; empty if there is no deviation
 * @param notes reasons of a failure and remarks, one line each
 */
public record CaseReport(String name, boolean passed, double largestDeviation, String place, List<String> notes) {
  public CaseReport {
    notes = List.copyOf(notes);
  }
}
