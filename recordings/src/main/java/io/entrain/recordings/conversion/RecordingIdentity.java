package io.entrain.recordings.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.config.upgrade.EarlierRecordings;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.files.Sha256;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.TrialSignals;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Trials;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether two converted files are the same recording. Each has a checksum of its activity, conditions and folds, and one of its
 * tables. Neither depends on the smoothing, or on how the sources were saved.
 */
public final class RecordingIdentity {
  private static final String CONTENT = "content_checksum";
  private static final String TABLES = "tables_checksum";

  private RecordingIdentity() {}

  /** Returns a conversion with a provenance to which its checksums are added. {@code notes}: those that come before its own. */
  static Conversion complete(Conversion conversion, ObjectNode provenance, ConversionSettings settings, List<Note> notes) {
    ConvertedRecording result = conversion.result();
    AttributeTable used = result.trials().select(conversion.trialChoice().kept()).without(Trials.RECORDED_TASK);
    List<String> groups =
        result.folds().isEmpty() ? List.of(ConvertedRecording.TASK) : List.of(ConvertedRecording.TASK, ConvertedRecording.FOLD);
    Timing timing = result.timing();
    Stream<String> stimulations = result.stimulations().stream()
        .map(
            each -> each.name() + each.neurons() + Math.round(1e3 * each.fromMs()) + " " + Math.round(1e3 * each.toMs())
                + each.dose().suffix());
    List<Object> content = List.of(
        conversion.activityChecksum(), Math.round(1e6 * timing.startS()), Math.round(1e6 * timing.binWidthS()), timing.rows(),
        used.keys(groups), stimulations.toList());
    List<Object> tables = List.of(cells(result.neurons()), cells(used), settings.alignment(), settings.conditions());
    if (result.folds().isEmpty()) {
      provenance.withObjectProperty("settings").put("folds", 1); // also if the trials were too few for the default
    }
    provenance.put("format_version", EarlierRecordings.FORMAT_VERSION);
    provenance.putObject(EarlierRecordings.RATES).put(settings.smoothing().toString(), Sha256.fingerprint(result.rates()));
    provenance.put(CONTENT, Sha256.fingerprint(content.toString())).put(TABLES, Sha256.fingerprint(tables.toString()));
    ConvertedRecording identified = new ConvertedRecording(
        result.neurons(), result.trials(), result.tasks(), timing, result.rates(), result.folds(), result.activity(), result.stimulations(),
        Json.pretty(provenance));
    return new Conversion(
        identified, conversion.units(), conversion.unitChoice(), conversion.trialChoice(),
        Stream.concat(notes.stream(), conversion.notes().stream()).toList(), conversion.activityChecksum());
  }

  /** Adds signals to a complete conversion. They count as one of its tables. */
  public static Conversion with(TrialSignals signals, Conversion conversion) {
    ConvertedRecording result = conversion.result();
    ObjectNode provenance = (ObjectNode) result.description().provenanceTree();
    signals.layout().signals().forEach(signal -> provenance.withArrayProperty(TrialSignals.NAMES).add(signal.name()));
    provenance.put(
        TABLES, Sha256.fingerprint(provenance.path(TABLES).asText() + signals.layout().signals() + Sha256.fingerprint(signals.values())));
    ConvertedRecording complete = new ConvertedRecording(
        result.neurons(), result.trials(), result.tasks(), result.timing(), result.rates(), result.folds(), result.activity(),
        result.stimulations(), Json.pretty(provenance), Optional.of(signals));
    return new Conversion(
        complete, conversion.units(), conversion.unitChoice(), conversion.trialChoice(), conversion.notes(), conversion.activityChecksum());
  }

  /** The cells by column, without differences in how numbers are written, and without the unnamed index that pandas saves. */
  private static Map<String, List<String>> cells(AttributeTable table) {
    Map<String, List<String>> cells = new TreeMap<>();
    for (String column : table.without("_").columns()) {
      cells.put(column, table.texts(column).stream().map(text -> column.equals(SessionPart.COLUMN) ? text : canonical(text)).toList());
    }
    return cells;
  }

  private static String canonical(String cell) {
    double number = Condition.numberOrTruth(cell);
    return Math.abs(number) < 1e12 ? AttributeTable.cell(Math.floor(1e6 * number + ActivityChecksum.OFFSET_US) / 1e6) : cell;
  }

  /** Whether both are known to have the same activity, conditions and folds. Their tables may differ. */
  public static boolean haveSameContent(Session one, Session other) {
    JsonNode content = one.provenanceTree().path(CONTENT);
    return content.isTextual() && content.equals(other.provenanceTree().path(CONTENT));
  }

  /** Whether a recording was converted from a source of this name. */
  public static boolean isMadeFrom(Session recording, Path source) {
    return recording.provenanceTree().path("source").asText().equals(source.toString());
  }

  /** Files without the checksums are compared by their origin. */
  public static boolean areSame(Session one, Session other) {
    JsonNode first = one.provenanceTree();
    JsonNode second = other.provenanceTree();
    if (first.has(CONTENT) && second.has(CONTENT)) {
      return Stream.of(CONTENT, TABLES).allMatch(name -> first.path(name).equals(second.path(name)));
    }
    // The units have their unsmoothed mean rates, and the attributes from a table of sessions.
    return haveSameOrigin(one, other)
        && !(first.has(EarlierRecordings.RATES) && second.has(EarlierRecordings.RATES)
            && differentCell("neuron", one.neurons(), other.neurons()).isPresent());
  }

  /** Says how the tables of a recording differ from the learned ones, if its activity or its sources are the same. */
  public static Optional<String> differenceOfTables(Session learned, Session other) {
    if (!haveSameContent(learned, other) && !haveSameOrigin(learned, other)) {
      return Optional.empty();
    }
    return differentCell("neuron", learned.neurons(), other.neurons()).or(() -> differentCell("trial", learned.trials(), other.trials()))
        .or(() -> differentColumn("neurons", learned.neurons(), other.neurons()))
        .or(() -> differentColumn("trials", learned.trials(), other.trials()));
  }

  private static Optional<String> differentCell(String kind, AttributeTable learned, AttributeTable other) {
    return learned.columns().stream().filter(other::has).flatMap(
        column -> IntStream.range(0, Math.min(learned.rows(), other.rows()))
            .filter(row -> !canonical(learned.text(column, row)).equals(canonical(other.text(column, row)))).mapToObj(
                row -> "the %s of %s %d is %s, and was %s"
                    .formatted(
                        column, kind, row + 1, SafeText.quoted(other.text(column, row)), SafeText.quoted(learned.text(column, row)))))
        .findFirst();
  }

  private static Optional<String> differentColumn(String kind, AttributeTable learned, AttributeTable other) {
    return Stream.concat(learned.columns().stream(), other.columns().stream()).filter(column -> learned.has(column) != other.has(column))
        .findFirst().map(column -> "the column %s of its %s is %s".formatted(column, kind, other.has(column) ? "new" : "missing"));
  }

  /** Whether both name the same source files and settings. */
  private static boolean haveSameOrigin(Session one, Session other) {
    return one.provenanceTree().isMissingNode() || other.provenanceTree().isMissingNode()
        ? one.provenance().equals(other.provenance())
        : EarlierRecordings.haveSameOrigin(one.provenanceTree(), other.provenanceTree());
  }
}
