package io.entrain.recordings.session.reading;

import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.TrialAgreement;
import io.entrain.recordings.session.Trials;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reads the trials that the user gives beside a recording. */
@FunctionalInterface
public interface TrialReader {
  /** For a recording that keeps its own trials. */
  TrialReader NONE = (_, _) -> Optional.empty();

  Optional<Trials> read(ReadingOptions options, ReadingLog log);

  /** Reads a recording, and joins the separate table of trials to it. Condition columns that only the recording has are kept. */
  default Recording join(BiFunction<ReadingOptions, ReadingLog, Recording> reader, ReadingOptions options, ReadingLog log) {
    ReadingLog ofTrials = new ReadingLog();
    Optional<Trials> separate = read(options, ofTrials);
    Recording own = reader.apply(separate.map(options::withTrials).orElse(options), log);
    log.addAll(ofTrials);
    if (separate.isEmpty() || log.areTrialsJoined()) {
      return own;
    }
    Recording joined = own.with(separate.get());
    if (own.hasOneClock()) {
      return joined;
    }
    TrialAgreement.difference(own.trials(), joined.trials(), options.ids()::isCondition)
        .ifPresent(
            text -> log.note(Note.doubt("the recording and its table of trials disagree, and the table is used: " + text)));
    return TrialAgreement.withColumns(joined, own.trials(), options.ids()::isCondition);
  }
}
