package io.entrain.recordings.session.arrays;

import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.storage.NamedArray;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the user has chosen in a file with {@code --dataset}.
 *
 * @param array the array with the activity; empty: it is to be found
 * @param arrays where to look for it: in the chosen group, or everywhere
 */
public record ArrayChoice(Optional<NamedArray> array, List<NamedArray> arrays) {
  /**
   * Finds an array or a group.
   *
   * @throws DataFileException if there is neither
   */
  public static ArrayChoice of(Path path, List<NamedArray> arrays, Optional<String> name) {
    if (name.isEmpty()) {
      return new ArrayChoice(Optional.empty(), arrays);
    }
    String wanted = plain(name.get());
    Optional<NamedArray> array = arrays.stream().filter(each -> plain(each.name()).equals(wanted)).findFirst();
    List<NamedArray> group = arrays.stream().filter(each -> isIn(each, wanted)).toList();
    if (array.isEmpty() && group.isEmpty()) {
      throw new DataFileException(path, "no array " + name.get(), "the file has " + arrays.stream().map(NamedArray::name).toList());
    }
    return new ArrayChoice(array, array.isPresent() ? arrays : group);
  }

  private static boolean isIn(NamedArray array, String group) {
    for (int slash = array.name().indexOf('/', 1); slash > 0; slash = array.name().indexOf('/', slash + 1)) {
      if (plain(array.name().substring(0, slash)).equals(group)) {
        return true;
      }
    }
    return false;
  }

  private static String plain(String name) {
    return String.join("", Spelling.of(name).words());
  }
}
