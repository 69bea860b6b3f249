package io.entrain.recordings.session.storage;

import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Meaning;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An array of a file, with what can be known of it without reading its elements.
 *
 * @param shape size of each dimension; without elements if the array cannot be read
 * @param refusal why it cannot be read
 */
public record NamedArray(ArrayFile file, String name, Form form, long[] shape, Optional<DataFileException> refusal) {
  /** What the elements of an array are. */
  public enum Form {
    NUMBERS,
    TEXTS,
    LIST,
    UNREADABLE
  }

  public static List<NamedArray> of(ArrayFile file) throws IOException {
    List<NamedArray> arrays = new ArrayList<>();
    for (String name : file.names()) {
      arrays.add(of(file, name));
    }
    return arrays;
  }

  private static NamedArray of(ArrayFile file, String name) throws IOException {
    try {
      long[] shape = file.shape(name);
      Form form = file.isList(name) ? Form.LIST : file.isText(name) ? Form.TEXTS : Form.NUMBERS;
      return new NamedArray(file, name, form, shape, Optional.empty());
    } catch (DataFileException e) {
      return new NamedArray(file, name, Form.UNREADABLE, new long[0], Optional.of(e));
    }
  }

  /** This array, which must be readable. */
  public NamedArray readable() {
    refusal.ifPresent(reason -> {
      throw reason;
    });
    return this;
  }

  public boolean is(Form other) {
    return form == other;
  }

  /** Whether it has numbers or texts along at most one dimension. */
  public boolean isVector() {
    return (form == Form.NUMBERS || form == Form.TEXTS) && AxisOrder.isVector(shape);
  }

  /** Whether it has numbers along two or three dimensions. */
  public boolean isTable() {
    return form == Form.NUMBERS && shape.length >= 2 && shape.length <= 3 && !isVector()
        && Arrays.stream(shape).noneMatch(extent -> extent == 0);
  }

  public long length() {
    return AxisOrder.size(shape);
  }

  /** The group that contains it, with a slash at its end; empty if none does. */
  public String group() {
    return name.substring(0, name.lastIndexOf('/') + 1);
  }

  /** The name without the groups. */
  public String last() {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  /** The name together with that of its group, which may be needed to understand it: {@code spikes/times}. */
  private String lastTwo() {
    String group = group();
    return name.substring(group.isEmpty() ? 0 : group.lastIndexOf('/', group.length() - 2) + 1);
  }

  /** How well its name has a meaning: position in the table of names, or 1000 if the name says more; -1: it does not have it. */
  public int rank(Meaning meaning) {
    int own = meaning.rank(last());
    int together = meaning.rank(lastTwo());
    int best = own < 0 || together >= 0 && together < own ? together : own;
    return best >= 0 || meaning.besides(last()).isEmpty() ? best : 1000;
  }

  /** What the name says of the session that the array belongs to, beside a meaning: the group, and words such as {@code probe0}. */
  public String session(Meaning meaning) {
    return group() + (meaning.fits(last()) || meaning.fits(lastTwo()) ? "" : meaning.besides(last()).orElse(""));
  }

  public Object identity() {
    return file.identity(name);
  }

  public double[] numbers() throws IOException {
    return file.numbers(name);
  }

  public String[] texts() throws IOException {
    return file.texts(name);
  }
}
