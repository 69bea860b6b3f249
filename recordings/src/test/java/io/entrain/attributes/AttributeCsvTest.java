package io.entrain.attributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.DataFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AttributeCsvTest {
  private static final String EXPECTED = "start,side\n0.5,left\n10,right\n";

  @TempDir
  Path directory;

  private String read(String text) throws IOException {
    return AttributeCsv.text(AttributeCsv.read(Files.writeString(directory.resolve("t.csv"), text)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "start,side\n0.5,left\n10,right", "start;side\r\n0.5;left\r\n10;right\r\n", "start\tside\r0.5\tleft\r10\tright\r",
        "start side\n0.5 left\n10 right\n", "start;side\n0,5;left\n10;right\n", "start\tside\n0,5\tleft\n10\tright\n",
        "\"start\",\"side\"\n\"0,5\",\"left\"\n\"10\",\"right\"\n", "sep=;\nstart;side\n0,5;left\n10;right\n",
        "My trials\n\nstart,side\n0.5,left\n10,right\n", "My trials,\n,\nstart,side\n0.5,left\n10,right\n",
        "# Exported: 2024\nstart,side\n0.5,left\n10,right\n", "# start,side\n0.5,left\n10,right\n",
        "start,side\n\n0.5,left\n   \n10,right\n,\n,\n", "start,side,\n0.5,left,\n10,right,\n", "start, side\n 0.5 , left\n10, \"right\"\n",
        "start (s),side\n0.5,left\n10,right\n", "start,side\n\uFF10\uFF0E5,\uFF4C\uFF45ft\n10,right\n",
        "start,side\n0.5,left\0\n10,\u00A0right\n"
      })
  void shouldReadTablesAsPeopleTypeThem(String text) throws IOException {
    assertThat(read(text)).isEqualTo(EXPECTED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "t,depth\n0.5,\"1,250.5\"\n", "t;depth\n0,5;1.250,5\n", "t;depth\n0,5;1\u202F250,5\n", "t;depth\n0.5;1'250.5\n"
      })
  void shouldReadNumbersWithSeparatedThousands(String text) throws IOException {
    assertThat(read(text)).isEqualTo("t,depth\n0.5,1250.5\n");
  }

  @Test
  void shouldKeepTheSpacesInTheCellsOfASingleColumn() throws IOException {
    AttributeTable table = AttributeCsv.read(Files.writeString(directory.resolve("t.csv"), "silence\narea == 'PV+'\narea == 'SST'\n"));
    assertThat(table.texts("silence")).containsExactly("area == 'PV+'", "area == 'SST'");
  }

  @Test
  void shouldKeepTextsFromBecomingFormulasAndReadThemBack(@TempDir Path folder) {
    String[] texts = {"=2+2", "@SUM(1,2)", "-3+4", "+x", "'=quoted", "-1.5", "-", "it's"};
    Path file = folder.resolve("neurons.csv");
    AttributeTable table = AttributeTable.ofRows(texts.length).with("area", texts).with("id", new double[texts.length]);

    AttributeCsv.write(file, table);

    assertThat(AttributeCsv.text(table).lines())
        .containsExactly("area,id", "'=2+2,0", "\"'@SUM(1,2)\",0", "'-3+4,0", "'+x,0", "''=quoted,0", "-1.5,0", "-,0", "it's,0");
    AttributeTable read = AttributeCsv.read(file);
    assertThat(IntStream.range(0, texts.length).mapToObj(row -> read.text("area", row))).containsExactly(texts);
  }

  @Test
  void shouldSayWhichNumbersItGuesses() throws IOException {
    List<String> notes = new ArrayList<>();
    AttributeTable table = AttributeCsv.read(Files.writeString(directory.resolve("t.csv"), "t;depth\n0,5;1.250\n1;980\n"), notes::add);
    assertThat(table.numbers("depth")).containsExactly(1250, 980);
    assertThat(notes).containsExactly("1.250 is read as 1250, because other numbers have a decimal comma");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|', value = {
        "start,side;about 0.5,left;10,right;20,left | start has 'about 0.5' in line 2; the others are numbers",
        "start,side;0.5,a;#DIV/0!,b;10,a;o.7,a;11,a | start has '#DIV/0!' in line 3, and texts in 1 more; the others are numbers",
      })
  void shouldNameTextsAmongNumbers(String lines, String note) throws IOException {
    assertThat(notes(lines.replace(';', '\n'))).containsExactly(note);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"depth,side\n1,CS+\nn/a,CS-\n,CS+\n4,CS-\n", "depth,name\n1,a1\n2,A1\n3,b1\n",
        "depth,side\n1,1\n2,2\n3,catch\n4,none\n5,catch"})
  void shouldAcceptMissingValuesAndTextsWithoutANote(String text) throws IOException {
    assertThat(notes(text)).isEmpty();
  }

  private List<String> notes(String text) throws IOException {
    List<String> notes = new ArrayList<>();
    AttributeCsv.read(Files.writeString(directory.resolve("t.csv"), text), notes::add);
    return notes;
  }

  @Test
  void shouldLeaveCommasThatCouldSeparateThousands() throws IOException {
    assertThat(read("spikes\tside\n5,250\tleft\n")).contains("\"5,250\"");
    assertThat(read("start;list\n0.5;1,2\n")).contains("\"1,2\"");
  }

  @Test
  void shouldKeepTheNamelessIndexOfPandas() throws IOException {
    assertThat(read(",side\n0,left\n1,right\n")).isEqualTo("_,side\n0,left\n1,right\n");
  }

  @Test
  void shouldFindColumnsInAnotherLetterCase() throws IOException {
    AttributeTable table = AttributeCsv.read(Files.writeString(directory.resolve("t.csv"), "Start Time,Ok\n0.5,TRUE\n1,no\n2,\n"));
    assertThat(table.number("start_time", 0)).isEqualTo(0.5);
    assertThat(table.matching("--keep-trials", "ok")).containsExactly(true, false, false);
  }

  @Test
  void shouldNameTheLineOfAMistake() {
    assertThatThrownBy(() -> read("start,stop\n10,0,11,0\n")).isInstanceOf(DataFileException.class)
        .hasMessageContaining("line 2, which begins with '10', has 4 values: must have 2, as the header; a value that contains a comma");
    assertThatThrownBy(() -> read("```csv\nstart,side\n1,left\n```\n"))
        .hasMessageContaining("line 4, which begins with '```', has 1 values");
    assertThatThrownBy(() -> read("start,side\n(ms),\n1,left\n")).hasMessageContaining("line 2 has units instead of numbers");
    assertThatThrownBy(() -> read("0.5,1\n1.5,2\n")).hasMessageContaining("has no header: line 1 has only numbers");
    assertThatThrownBy(() -> read("start,start\n1,2\n")).hasMessageContaining("column start appears twice");
    assertThatThrownBy(() -> read(" \n")).hasMessageContaining("is empty");
  }
}
