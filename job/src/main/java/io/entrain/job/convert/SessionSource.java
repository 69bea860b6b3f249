package io.entrain.job.convert;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.session.format.SourceFile;
import io.entrain.recordings.session.reading.ReadingOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Where a session is stored. */
record SessionSource(String name, List<Part> parts) {
  /** A source. {@code trials}: a file with its trials, perhaps followed by a table in it; empty if none is named for this source. */
  record Part(SourceFile file, String trials) {
    static Part of(Path path) {
      return new Part(new SourceFile(path, AttributeTable.ofRows(1), Set.of(), ReadingOptions.DEFAULT), "");
    }
  }

  /** One session for each source, named after it. */
  static List<SessionSource> separate(List<Part> parts) {
    List<String> names = SourceFile.namesOf(parts.stream().map(Part::file).toList());
    return IntStream.range(0, parts.size()).mapToObj(i -> new SessionSource(names.get(i), List.of(parts.get(i)))).toList();
  }

  List<SourceFile> files() {
    return parts.stream().map(Part::file).toList();
  }

  /** The different files with trials that are named for its sources. */
  List<String> trials() {
    return parts.stream().map(Part::trials).filter(file -> !file.isEmpty()).distinct().toList();
  }

  /** A row with its name and with the attributes that all of its sources share. */
  AttributeTable description() {
    AttributeTable all = AttributeTable.concatenate(files().stream().map(SourceFile::attributes).toList());
    AttributeTable row = AttributeTable.ofRows(1).withConstant(SessionPart.COLUMN, all.textOr(SessionPart.REPLACED_COLUMN, 0, name));
    for (String column : all.columns()) {
      row = row.withConstant(column, Set.copyOf(all.texts(column)).size() == 1 ? all.text(column, 0) : "");
    }
    return row.withConstant("source", parts.size() == 1 ? String.valueOf(files().getFirst().path().getFileName()) : "");
  }
}
