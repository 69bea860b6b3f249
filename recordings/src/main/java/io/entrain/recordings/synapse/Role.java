package io.entrain.recordings.synapse;

import io.entrain.recordings.session.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a column of synapses, or an axis of a matrix, means. */
enum Role {
  FROM("(from|pre|source|src)" + Role.NEURON),
  TO("(to|post|target|tgt|dst)" + Role.NEURON),
  WEIGHT("w|(syn|synaptic|synapse)?(weight|strength)"),
  SIGN("sign"),
  DELAY("(syn|synaptic)?delay");

  /** What may follow the end of a synapse in a name, as in {@code pre_root_id}. */
  private static final String NEURON = "(syn|synaptic)?(neuron|cell|unit|node|root|ptroot)?(id|number)?";

  private final Pattern names;

  Role(String names) {
    this.names = Pattern.compile(names);
  }

  /** The role that a name has in any spelling. It may follow a group, and end with ms; a delay also with another unit. */
  static Optional<Role> of(String name) {
    Spelling spelling = Spelling.of(name.substring(name.lastIndexOf('/') + 1));
    String joined = String.join("", spelling.words().subList(0, spelling.words().size() - (spelling.unit().isPresent() ? 1 : 0)));
    return Stream.of(values()).filter(role -> role.names.matcher(joined).matches())
        .filter(role -> role == DELAY || spelling.unit().orElse(1e-3) == 1e-3).findFirst();
  }

  /** The same for what a user writes, who can also say that neurons are counted from 0. */
  static Optional<Role> ofStated(String name) {
    return of(name.replaceFirst("_index$", ""));
  }

  /** The end of the synapses that the rows of a matrix have, if the names of its axes tell. One name suffices. */
  static Optional<Role> ofRows(List<String> axes) {
    if (axes.size() != 2) {
      return Optional.empty();
    }
    List<Role> stated = Stream
        .of(ofStated(axes.getFirst()).filter(Role::isEnd), ofStated(axes.getLast()).filter(Role::isEnd).map(Role::otherEnd))
        .flatMap(Optional::stream).distinct().toList();
    return stated.size() == 1 ? Optional.of(stated.getFirst()) : Optional.empty();
  }

  boolean isEnd() {
    return this == FROM || this == TO;
  }

  Role otherEnd() {
    return this == FROM ? TO : FROM;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
