package io.entrain.training.experiment;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.RowList;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.training.metrics.DisplayNames;
import io.entrain.training.metrics.RecordedUnits;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Adds the labels of recorded units to texts that have the numbers of neurons. Nothing is added if both are the same in all neurons. */
public final class UnitNames {
  private static final int MAX_NAMED = 8;

  /** A perturbation of a list of neurons, such as {@code silence 1,4:6} or {@code drive 2: 0.3}. */
  private static final Pattern LISTED = Pattern.compile("(?:silence|drive) (" + RowList.FORM + ")(?=$|: | from | to )");

  private final AttributeTable neurons;
  /** Empty for a neuron around an embedded recording. */
  private final List<String> ids;

  /** {@code neurons}: a row for each neuron. */
  public UnitNames(AttributeTable neurons) {
    this.neurons = neurons;
    boolean matched = neurons.has("id") && neurons.has(RecordedUnits.COLUMN);
    DisplayNames labels = new DisplayNames(neurons);
    List<String> all = Arrays.stream(RecordedUnits.of(neurons).neurons())
        .mapToObj(row -> labels.of(row, matched ? "" : String.valueOf(row + 1))).toList();
    ids = IntStream.range(0, all.size()).allMatch(row -> all.get(row).equals(String.valueOf(row + 1))) ? List.of() : all;
  }

  /** The names of the neurons in a data directory. */
  public static UnitNames in(Path directory) {
    return new UnitNames(NeuronAttributes.stored(directory));
  }

  /** Such as {@code neuron 2 = unit 14}. {@code index}: from 0. */
  public String neuron(int index) {
    return "neuron " + RecordedUnits.numberOf(neurons, index)
        + (index >= ids.size() || ids.get(index).isEmpty() ? "" : " = unit " + SafeText.printable(ids.get(index)));
  }

  /** Turns {@code silence 12,2} into {@code silence 12,2 (units 14, 2)}. Other perturbations stay as they are. */
  public String perturbation(String text) {
    Matcher listed = LISTED.matcher(text);
    if (!listed.lookingAt()) {
      return text;
    }
    try {
      int[] rows = RowList.parse(listed.group(1), ids.size(), range -> range);
      return listed.group() + " (" + units(rows) + ")" + text.substring(listed.end());
    } catch (ConfigException _) {
      return text; // some of these neurons have no ids
    }
  }

  private String units(int[] rows) {
    List<String> recorded = IntStream.of(rows).mapToObj(ids::get).filter(id -> !id.isEmpty()).toList();
    int others = rows.length - recorded.size();
    String units = (recorded.size() == 1 ? "unit " : "units ") + SafeText.list(recorded, MAX_NAMED, SafeText::printable);
    return recorded.isEmpty() ? "not recorded" : units + (others == 0 ? "" : " and " + others + " not recorded");
  }
}
