package io.entrain.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.recording.ConvertedRecording;
import java.util.List;
import java.util.stream.Stream;

/**
 * A converted recording, and what was left out.
 *
 * @param units all units of the recording, with their rate
 * @param unitChoice which units are neurons of the result
 * @param trialChoice which trials were used
 * @param notes what the user should know about the trials, one line each
 */
public record Conversion(
    ConvertedRecording result, AttributeTable units, Choice unitChoice, Choice trialChoice, int[] trialsOfTask, List<String> notes) {
  public Conversion {
    notes = List.copyOf(notes);
  }

  /** The same with other notes before its own. */
  Conversion withNotes(List<String> others) {
    return new Conversion(result, units, unitChoice, trialChoice, trialsOfTask, Stream.concat(others.stream(), notes.stream()).toList());
  }
}
