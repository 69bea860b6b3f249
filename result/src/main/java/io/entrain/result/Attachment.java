package io.entrain.result;

import java.util.List;
import java.util.function.Supplier;

/** A figure or a table that is too large to be stored with a result. It is computed only if its file is wanted. */
public sealed interface Attachment {

  static Attachment figure(Supplier<Figure> figure) {
    return new OfFigure(figure);
  }

  static List<Attachment> figures(List<Figure> figures) {
    return figures.stream().map(figure -> figure(() -> figure)).toList();
  }

  /** {@code name}: that of the file, without the extension. */
  static OfTable table(String name, Supplier<CsvTable> table) {
    return new OfTable(name, table);
  }

  /** A figure, which knows the name of its file. */
  record OfFigure(Supplier<Figure> figure) implements Attachment {}

  /** A CSV file. */
  record OfTable(String name, Supplier<CsvTable> table) implements Attachment {}
}
