package io.entrain.session.format;

import io.entrain.session.Meaning;
import io.entrain.session.Spelling;
import io.entrain.session.format.NamedArray.Form;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds arrays that have the spike times of one unit each, such as {@code spiketimes/temp_0}, {@code unit_1} or {@code
 * unit_1/spike_times}.
 */
final class NumberedArrays {
  private static final Pattern NUMBERED = Pattern.compile("(.*?)(\\d{1,9})(/[^/\\d]+)?");

  private static final Set<String> UNITS = Set.of("unit", "neuron", "cell", "cluster", "spike");

  private NumberedArrays() {}

  /** The arrays in order of their numbers; without elements if there are none, or several kinds. */
  static List<NamedArray> find(List<NamedArray> arrays) {
    List<List<NamedArray>> found = arrays.stream()
        .filter(array -> array.is(Form.NUMBERS) && (array.isVector() || array.length() == 0) && NUMBERED.matcher(array.name()).matches())
        .collect(Collectors.groupingBy(NumberedArrays::prefix)).values().stream()
        .filter(group -> group.size() > 1 && isOfSpikes(group.getFirst())).toList();
    return found.size() == 1 ? found.getFirst().stream().sorted(Comparator.comparingDouble(NumberedArrays::number)).toList() : List.of();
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
    return parts.group(1) + "*" + (parts.group(3) == null ? "" : parts.group(3));
  }

  /** The number at the end of the name. */
  static double number(NamedArray array) {
    return Double.parseDouble(parts(array).group(2));
  }

  /** Whether the group is called spike times, or what is numbered is called a unit. */
  private static boolean isOfSpikes(NamedArray array) {
    Matcher parts = parts(array);
    String group = array.group().replaceFirst("/$", "");
    boolean inGroup = parts.group(3) == null && Meaning.SPIKE_TIME.fits(group.substring(group.lastIndexOf('/') + 1));
    List<String> words = Spelling.of(parts.group(1).substring(parts.group(1).replaceFirst("/$", "").lastIndexOf('/') + 1)).words();
    boolean ofUnits = words.size() == 1 && UNITS.contains(words.getFirst());
    return inGroup || ofUnits && (parts.group(3) == null || Meaning.SPIKE_TIME.fits(parts.group(3)));
  }
}
