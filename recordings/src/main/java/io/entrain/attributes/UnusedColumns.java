package io.entrain.attributes;

import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** The rule for tables that describe a model: a column that is not read is refused, because it could be meant to change the result. */
public final class UnusedColumns {
  private static final Pattern REMARK = Pattern.compile("(?i)(note|comment|remark|description)s?(_.*)?");

  /** What pandas calls the numbers of the rows. */
  private static final Pattern INDEX = Pattern.compile("(?i)index|unnamed_+0");

  private static final int MAX_LISTED = 12;

  private UnusedColumns() {}

  /** Whether a column says by its name that it has remarks or the numbers of the rows. {@code position}: from 0. */
  public static boolean isExempt(String name, int position) {
    String plain = AttributeTable.columnName(name);
    return REMARK.matcher(plain).matches() || INDEX.matcher(plain).matches() || position == 0 && plain.equals("_");
  }

  /** The beginning of a refusal of these columns. */
  public static String describe(List<String> unused) {
    String names = SafeText.list(unused, MAX_LISTED, SafeText::printable);
    return unused.size() == 1 ? "the column " + names + " is not read" : "the columns " + names + " are not read";
  }

  /**
   * Refuses a table with other columns than the known ones, unless they are exempt or empty.
   *
   * @throws DataFileException with their names
   */
  public static void refuse(Path file, AttributeTable table, List<String> known) {
    List<String> columns = table.columns();
    List<String> read =
        known.stream().flatMap(name -> columns.stream().filter(columns.contains(name) ? name::equals : name::equalsIgnoreCase).limit(1))
            .toList();
    List<String> unused = Arrays.stream(Indices.where(columns.size(), column -> !isExempt(columns.get(column), column)))
        .mapToObj(columns::get).filter(name -> !read.contains(name) && !table.texts(name).stream().allMatch(String::isEmpty)).toList();
    if (!unused.isEmpty()) {
      throw new DataFileException(
          file, describe(unused),
          "the columns that are read are %s; use these names, or mark a remark with a name such as note_%s"
              .formatted(String.join(", ", known), SafeText.printable(unused.getFirst())));
    }
  }
}
