package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.session.Note;
import java.util.List;
import java.util.stream.Stream;

/**
 * A converted recording, and what was left out.
 *
 * @param units all units of the recording, with their rate
 * @param unitChoice which units are neurons of the result
 * @param trialChoice which trials were used
 * @param notes what the user should know about the trials, one line each
 * @param activityChecksum identifies the unsmoothed activity of the neurons in the trials that were used
 */
public record Conversion(
    ConvertedRecording result, AttributeTable units, Choice unitChoice, Choice trialChoice, List<Note> notes, String activityChecksum) {
  /** Number of dropped units or trials that a message names. */
  public static final int MAX_NAMED = 10;

  /** The number of trials of each task. */
  public int[] trialsOfTask() {
    return result.trialsOfTask();
  }

  /** The sessions that are pooled; none if the recording is a single one. */
  public List<SessionPart> sessions() {
    return SessionPart.of(result.description()).stream().filter(part -> !part.name().isEmpty()).toList();
  }

  /** The identifier of a row of {@link #units}, for messages. */
  public String unitName(int unit) {
    return SafeText.printable(units.id(unit));
  }

  /** Names the units and trials that were dropped although no filter expression excludes them, in one line for each reason. */
  public List<String> omissions() {
    return Stream.concat(unitChoice.omissions("units", this::unitName), trialChoice.omissions("trials", row -> Integer.toString(row + 1)))
        .toList();
  }
}
