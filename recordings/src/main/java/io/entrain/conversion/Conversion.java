package io.entrain.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.SafeText;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.SessionPart;
import io.entrain.session.Note;
import java.util.List;
import java.util.function.IntFunction;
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
    ConvertedRecording result, AttributeTable units, Choice unitChoice, Choice trialChoice, int[] trialsOfTask, List<Note> notes,
    String activityChecksum) {
  /** Number of dropped units or trials that a message names. */
  public static final int MAX_NAMED = 10;

  public Conversion {
    notes = List.copyOf(notes);
  }

  /** The same with other notes before its own. */
  Conversion withNotes(List<Note> others) {
    return new Conversion(
        result, units, unitChoice, trialChoice, trialsOfTask, Stream.concat(others.stream(), notes.stream()).toList(), activityChecksum);
  }

  Conversion withProvenance(String provenance) {
    ConvertedRecording other = new ConvertedRecording(
        result.neurons(), result.trials(), result.tasks(), result.timing(), result.rates(), result.folds(), result.activity(),
        result.stimulations(), provenance);
    return new Conversion(other, units, unitChoice, trialChoice, trialsOfTask, notes, activityChecksum);
  }

  /** The sessions that are pooled; none if the recording is a single one. */
  public List<SessionPart> sessions() {
    Session whole = new Session(result.neurons(), result.trials(), result.tasks(), result.timing(), result.provenance());
    return SessionPart.of(whole).stream().filter(part -> !part.name().isEmpty()).toList();
  }

  /** The identifier of a row of {@link #units}, for messages. */
  public String unitName(int unit) {
    return SafeText.printable(units.textOr("id", unit, Integer.toString(unit + 1)));
  }

  /** Names the units and trials that were dropped although no filter expression excludes them, in one line for each reason. */
  public List<String> omissions() {
    return Stream.concat(omissions("units", unitChoice, this::unitName), omissions("trials", trialChoice, row -> Integer.toString(row + 1)))
        .toList();
  }

  private static Stream<String> omissions(String what, Choice choice, IntFunction<String> name) {
    return choice.droppedUnasked().entrySet().stream().map(
        reason -> reason.getValue().size() + " of " + choice.count() + " " + what + " dropped, " + reason.getKey() + ": "
            + SafeText.list(reason.getValue(), MAX_NAMED, name::apply));
  }
}
