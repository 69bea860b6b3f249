package io.entrain.attributes;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.util.Comparator;
import java.util.List;

/** Attribute tables in HDF5 files: a group with a dataset of texts for each column. */
public final class AttributeDatasets {
  private AttributeDatasets() {}

  public static void add(Hdf5Writer writer, String group, AttributeTable table) {
    table.columns().forEach(column -> writer.texts(group + "/" + column, table.texts(column)));
  }

  /**
   * Reads a table, with the column {@code id} first and the others in alphabetical order; without columns if the file has none.
   *
   * @param rows number of rows that it must have
   */
  public static AttributeTable read(Hdf5File file, String group, int rows) {
    AttributeTable table = AttributeTable.ofRows(rows);
    String prefix = "/" + group + "/";
    Comparator<String> order = Comparator.comparing((String name) -> !name.equals(prefix + "id")).thenComparing(Comparator.naturalOrder());
    for (String name : file.datasets().stream().sorted(order).toList()) {
      if (name.startsWith(prefix)) {
        List<String> cells = file.texts(name);
        if (cells.size() != rows) {
          throw new DataFileException(file.path(), "dataset " + name + " has " + cells.size() + " texts", "must have " + rows);
        }
        table = table.with(name.substring(prefix.length()), cells.toArray(String[]::new));
      }
    }
    return table;
  }
}
