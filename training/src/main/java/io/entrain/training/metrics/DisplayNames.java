package io.entrain.training.metrics;

import io.entrain.attributes.AttributeTable;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What texts and figures call a recorded unit: its name if the recording has names, and otherwise its id. */
public final class DisplayNames {
  /** Column of the attributes with the names of the units. */
  public static final String NAME = "name";

  private final AttributeTable neurons;
  private final Map<String, Long> uses;

  /** {@code neurons}: a row for each neuron. */
  public DisplayNames(AttributeTable neurons) {
    this.neurons = neurons;
    List<String> names = neurons.has(NAME) ? neurons.texts(NAME) : List.of();
    uses = names.stream().collect(Collectors.groupingBy(name -> name, Collectors.counting()));
  }

  /** A name that several units have is followed by the id. {@code otherwise}: the label of a neuron without a name and an id. */
  public String of(int neuron, String otherwise) {
    String id = neurons.textOr(TestResults.ID, neuron, otherwise);
    String name = neurons.textOr(NAME, neuron, "");
    if (name.isEmpty()) {
      return id;
    }
    String bare = name.replaceFirst("(?i)^unit ", ""); // texts put this word before a label
    return uses.getOrDefault(name, 0L) > 1 && !id.isEmpty() ? bare + " [" + id + "]" : bare;
  }
}
