package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.result.Document;
import io.entrain.result.Table.Tone;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DocumentTextTest {
  @Test
  void shouldFitIntoATerminalWhateverItHolds() {
    SplittableRandom random = new SplittableRandom(1);
    for (int trial = 0; trial < 300; trial++) {
      Document brief = Document.of("The answer.", "unit ".repeat(random.nextInt(1, 40)));
      for (int row = random.nextInt(30); row > 0; row--) {
        String name = "n".repeat(random.nextInt(1, 60));
        brief.findings().add(4, Tone.BAD, name, name, "-0.25 to 1.125", "CHANGE (Hz)", "inconclusive [1]");
      }
      for (int note = random.nextInt(8); note > 0; note--) {
        brief.note(note + " word".repeat(random.nextInt(80)));
      }
      String path = "p".repeat(random.nextInt(1, 200));
      List<String> lines = new DocumentText(brief, Map.of("Details", path)).brief(false);
      assertThat(lines).startsWith("The answer.").endsWith("Details  " + path);
      assertThat(lines.subList(0, lines.size() - 1)).allMatch(line -> line.length() <= 80);
      assertThat(lines.stream().mapToInt(line -> Math.max(1, Math.ceilDiv(line.length(), 80))).sum()).isLessThanOrEqualTo(22);
    }
  }

  @Test
  void shouldCountWhatItLeavesOut() {
    Document brief = Document.of("The answer.", "");
    for (int row = 1; row <= 30; row++) {
      brief.finding("area " + row, "passed", Tone.GOOD, "");
    }
    brief.note("Word ".repeat(200));
    brief.note("A short note.");
    assertThat(new DocumentText(brief, Map.of("Details", "log")).brief(false)).containsSubsequence(
        "area 12   passed", "The details have 18 more rows.", "A short note.", "The details have 1 more note.");
  }

  @Test
  void shouldSayTheSameWithoutColour() {
    Document brief = Document.of("The answer.", "");
    brief.finding("Connectivity", "check failed", Tone.BAD, "r = 0.01");
    brief.finding("Recurrence", "needed", Tone.PLAIN, "0 % without it");
    assertThat(String.join("\n", new DocumentText(brief, Map.of("Details", "log")).brief(true)))
        .contains("\u001b[1mThe answer.", "\u001b[31mcheck failed");
    assertThat(new DocumentText(brief, Map.of("Details", "log")).brief(true).stream().map(line -> line.replaceAll("\u001b\\[\\d+m", "")))
        .isEqualTo(new DocumentText(brief, Map.of("Details", "log")).brief(false));
  }

  @Test
  void shouldGiveAllRowsNotesAndDetailsInTheLongForm() {
    Document document = Document.of("The answer.", "");
    for (int row = 1; row <= 30; row++) {
      document.finding("area " + row, "passed", Tone.GOOD, "");
      document.note("Note " + row + " names `no_couplings`.");
    }
    document.detail("A title", "A", "B").add("one", "two");
    document.detail("", "EMPTY");
    StringWriter out = new StringWriter();
    new DocumentText(document, Map.of()).printLong(new Screen(new PrintWriter(out), new PrintWriter(out), false));

    assertThat(out.toString().lines()).hasSize(67).startsWith("The answer.").contains("area 30   passed")
        .endsWith("Note 30 names --no-couplings.", "", "A title", "A     B", "one   two");
  }
}
