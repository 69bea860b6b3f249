package io.entrain.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.entrain.result.Table.Tone;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The result of a job for people. Its builder fills the lists, and nothing changes them afterwards. Texts name options between backticks.
 * The next steps do not name the data directory, so that a stored document stays true when its directory is moved.
 *
 * @param answer the main result, in a sentence or two
 * @param subject what the answer is about
 * @param findings the numbers behind the answer
 * @param notes what must be known before the answer is relied on, the most important first
 * @param details what the brief form leaves out
 * @param next the commands that may follow
 * @param figures are stored with the result, and shown wherever it is
 * @param attachments further figures and tables, which only become files
 */
public record Document(
    String answer, String subject, Table findings, List<String> notes, List<Table> details, List<Step> next, List<Figure> figures,
    @JsonIgnore List<Attachment> attachments) {

  /** The name of the field that has the document in a result in JSON. */
  public static final String FIELD = "document";

  /** A command for the same directory, with the values of its options by their names. */
  public record Step(String label, String command, Map<String, String> options) {

    public static final Step REPORT = new Step("Report", "report", Map.of());

    /** Silences some neurons for a period. */
    public static Step silencing(String neurons, String from, String to) {
      Map<String, String> options = new LinkedHashMap<>();
      options.put("silence", neurons);
      options.put("from", from);
      options.put("to", to);
      return new Step("Next", "perturb", options);
    }
  }

  /** An answer without anything else yet. {@code header}: that of the findings. */
  public static Document of(String answer, String subject, String... header) {
    return new Document(
        answer, subject, Table.of("", header), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(),
        new ArrayList<>());
  }

  /** Adds a row with a name, a finding, and the numbers behind it. */
  public void finding(String name, String finding, Tone tone, String evidence) {
    findings.add(1, tone, name, finding, evidence);
  }

  /** Adds a note, unless it is there already. */
  public void note(String text) {
    String note = (Character.isLowerCase(text.charAt(0)) ? "Note: " : "") + text;
    if (!notes.contains(note)) {
      notes.add(note);
    }
  }

  /** Adds a table to the details, and returns it to be filled. */
  public Table detail(String title, String... header) {
    details.add(Table.of(title, header));
    return details.getLast();
  }

  public Document withSubject(String text) {
    return new Document(answer, text, findings, notes, details, next, figures, attachments);
  }

  public Document withNext(List<Step> steps) {
    return new Document(answer, subject, findings, notes, details, steps, figures, attachments);
  }

  /** The figures and the attachments. */
  public List<Attachment> files() {
    return Stream.concat(Attachment.figures(figures).stream(), attachments.stream()).toList();
  }
}
