package io.entrain.recordings.session.arrays;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NamedArray.Form;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds arrays that have the spike times of one unit each, such as {@code spiketimes/temp_0}, {@code unit_1}, {@code
 * unit_1/spike_times}, or {@code SPK01a} and {@code sig001a} of Plexon.
 */
final class NumberedArrays {
  private static final Pattern NUMBERED = Pattern.compile("(.*?)(\\d{1,9})(?<letter>[a-zA-Z]?)(?<field>/[^/\\d]+)?");

  private static final Set<String> UNITS = Set.of("unit", "neuron", "cell", "cluster", "spike", "spk", "sig");

  private NumberedArrays() {}

  /** The arrays in order of their numbers; without elements if there are none, or several kinds. */
  static List<NamedArray> find(List<NamedArray> arrays) {
    List<List<NamedArray>> found = arrays.stream()
        .filter(array -> array.is(Form.NUMBERS) && (array.isVector() || array.length() == 0) && NUMBERED.matcher(array.name()).matches())
        .collect(Collectors.groupingBy(NumberedArrays::prefix)).values().stream()
        .filter(group -> group.size() > 1 && isOfSpikes(group.getFirst())).toList();
    return found.size() == 1
        ? found.getFirst().stream().sorted(Comparator.comparingDouble(NumberedArrays::number).thenComparing(NamedArray::name)).toList()
        : List.of();
  }

  private static Matcher parts(NamedArray array) {
    Matcher parts = NUMBERED.matcher(array.name());
    if (!parts.matches()) {
      throw new IllegalArgumentException(array.name());
    }
    return parts;
  }

  private static String prefix(NamedArray array) {
    Matcher parts = parts(array);
    return parts.group(1) + "*" + (parts.group("field") == null ? "" : parts.group("field"));
  }

  /** The name of the unit: its number, with the letter that tells the units of a channel apart. */
  static String id(NamedArray array) {
    return AttributeTable.cell(number(array)) + parts(array).group("letter");
  }

  private static double number(NamedArray array) {
    return Double.parseDouble(parts(array).group(2));
  }

  /** Whether the group is called spike times, or what is numbered is called a unit. */
  private static boolean isOfSpikes(NamedArray array) {
    Matcher parts = parts(array);
    String group = array.group().replaceFirst("/$", "");
    boolean inGroup = parts.group("field") == null && Meaning.SPIKE_TIME.fits(group.substring(group.lastIndexOf('/') + 1));
    List<String> words = Spelling.of(parts.group(1).substring(parts.group(1).replaceFirst("/$", "").lastIndexOf('/') + 1)).words();
    boolean ofUnits = words.size() == 1 && UNITS.contains(words.getFirst());
    return inGroup || ofUnits && (parts.group("field") == null || Meaning.SPIKE_TIME.fits(parts.group("field")));
  }
}
