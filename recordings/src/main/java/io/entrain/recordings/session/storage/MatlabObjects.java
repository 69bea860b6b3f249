package io.entrain.recordings.session.storage;

import io.entrain.files.DataFileException;
import java.nio.file.Path;

/** Objects in files of MATLAB, such as tables and the texts that are written with double quotes. Only MATLAB can read them. */
final class MatlabObjects {
  private MatlabObjects() {}

  /**
   * The refusal of an object, which says how to save it otherwise.
   *
   * @param type its class in MATLAB, such as {@code string}
   */
  static DataFileException refused(Path path, String name, String type) {
    String advice = switch (type) {
      case "string", "categorical" -> "save cellstr(x) instead";
      case "table", "timetable" -> "save table2struct(x, 'ToScalar', true) instead";
      default -> "save plain arrays instead";
    };
    return new DataFileException(path, name, "is a " + type + " of MATLAB, which only MATLAB can read; " + advice);
  }
}
