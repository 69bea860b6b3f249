package io.entrain.recordings.synapse;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.attributes.UnusedColumns;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Spelling;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which columns or arrays of a file are read, and as what: by the choice of the user, or else by their names. */
final class ColumnRoles {
  private static final String ROLES = "from, to, weight, sign or delay; from_id, from_number (from 1) or from_index (from 0), likewise to";
  private static final int MAX_LISTED = 20;

  /** {@code label}: the role as the user has written it, or the name of the column. */
  private record Column(int position, String label) {}

  private final SynapseSource source;
  private final List<String> names;
  private final Map<Role, Column> columns = new EnumMap<>(Role.class);

  /** Whether the user has said which columns are read, and not only what some of them mean. */
  private final boolean chosen;

  /** {@code isMatrix}: which of the arrays are matrices. One of these is a whole choice, as both ends of the synapses are. */
  ColumnRoles(SynapseSource source, List<String> names, IntPredicate isMatrix) {
    this.source = source;
    this.names = names;
    boolean hasMatrix = Indices.where(names.size(), isMatrix).length > 0;
    source.columns().forEach(entry -> choose(entry, hasMatrix));
    chosen = hasEnds() && !find(Role.FROM).equals(find(Role.TO)) || find(Role.WEIGHT).filter(isMatrix::test).isPresent();
    for (int position : chosen ? new int[0] : Indices.where(names.size(), each -> !isUsed(each))) {
      Role.of(names.get(position)).ifPresent(role -> columns.putIfAbsent(role, new Column(position, names.get(position))));
    }
  }

  /** {@code hasMatrix}: whether one vector may name the neurons along both axes of a matrix. */
  private void choose(String entry, boolean hasMatrix) {
    String[] parts = entry.split("\\s*=\\s*", 2);
    String wanted = AttributeTable.columnName(parts[parts.length - 1]);
    String given = source.columnsOption() + " names " + SafeText.printable(entry);
    int position = Arrays.stream(Indices.where(names.size(), column -> plainName(column).equals(wanted))).findFirst()
        .orElseThrow(() -> source.refusal(given, "there is no such column; it has " + listed()));
    String label = parts.length == 2 ? parts[0] : names.get(position);
    Role role = (parts.length == 2 ? Role.ofStated(label) : Role.of(label))
        .orElseThrow(() -> source.refusal(given, "must be ROLE=%s, where ROLE is %s".formatted(wanted, ROLES)));
    boolean bothEnds = hasMatrix && role.isEnd() && find(role.otherEnd()).equals(Optional.of(position));
    if (isUsed(position) && !bothEnds || columns.putIfAbsent(role, new Column(position, label)) != null) {
      throw source.refusal(given, "must name one column for each role, and each column once");
    }
  }

  /** Reads a column that has no role yet. {@code label}: its name if that tells the role, or else the role. */
  void assign(Role role, int position, String label) {
    columns.put(role, new Column(position, label));
  }

  Optional<Integer> find(Role role) {
    return Optional.ofNullable(columns.get(role)).map(Column::position);
  }

  boolean isChosen() {
    return chosen;
  }

  boolean hasEnds() {
    return columns.containsKey(Role.FROM) && columns.containsKey(Role.TO);
  }

  boolean isUsed(int position) {
    return columns.values().stream().anyMatch(column -> column.position == position);
  }

  /** The names that tell how neurons are named. The role that the user gives takes the place of that in the file. */
  List<String> ends() {
    return Stream.of(Role.FROM, Role.TO).map(columns::get).filter(Objects::nonNull)
        .map(column -> Naming.of(column.label) == Naming.UNSTATED && isStatedBy(column) ? names.get(column.position) : column.label)
        .toList();
  }

  /** In {@code from=bodyId}, the name still says that these are ids. Whether an index counts from 0 or 1, it does not say. */
  private boolean isStatedBy(Column column) {
    return Naming.of(names.get(column.position)) == Naming.ID;
  }

  /** The unit of the delays, ms. */
  double delayUnitMs() {
    Column column = Objects.requireNonNull(columns.get(Role.DELAY));
    return Spelling.secondsPerUnit(column.label, Spelling.secondsPerUnit(names.get(column.position), 1e-3)) / 1e-3;
  }

  /** Refuses a table that lacks one end of its synapses. {@code otherwise}: the end of the advice. */
  void requireEnds(String otherwise) {
    if (!hasEnds()) {
      throw source.refusal(
          "has the columns " + listed(),
          "one must be called %s, with the numbers of neurons, from 1, or their ids; %s from=NAME,to=NAME reads others%s"
              .formatted(columns.containsKey(Role.FROM) ? Role.TO : Role.FROM, source.columnsOption(), otherwise));
    }
  }

  /** Refuses columns that are not read, unless the user has chosen. {@code describesSynapses}: whether a column could do so. */
  void requireAllUsed(IntPredicate describesSynapses) {
    requireAllUsed(describesSynapses, _ -> false);
  }

  /** The same beside a matrix. {@code namesNeurons}: whether a vector could name the neurons along both of its axes. */
  void requireAllUsed(IntPredicate describesSynapses, IntPredicate namesNeurons) {
    int[] unused = Indices.where(
        names.size(), column -> !isUsed(column) && !UnusedColumns.isExempt(names.get(column), column) && describesSynapses.test(column));
    if (!chosen && unused.length > 0) {
      String labelled = Arrays.stream(unused).filter(namesNeurons).mapToObj(this::plainName).findFirst()
          .map(
              name -> "if %s has the ids of the neurons, give %s,pre=%1$s,post=%1$s; if the matrix has the order of the network, "
                  .formatted(name, choice(_ -> true)))
          .orElse("");
      throw source.refusal(
          UnusedColumns.describe(Arrays.stream(unused).mapToObj(this::plainName).toList()),
          labelled + "give %s to read only these%s".formatted(
              choice(_ -> true),
              columns.containsKey(Role.WEIGHT)
                  ? ""
                  : ", with the weights of the parameters; add weight=NAME to this list if a column has the weights, in ms"));
    }
  }

  /** A refusal of a column that the network cannot honour. */
  DataFileException refusal(Role role, String what, String remedy) {
    return source.refusal(what, remedy + ", or " + adviceWithout(role));
  }

  String adviceWithout(Role role) {
    return "leave the column out with " + choice(other -> other != role);
  }

  /** The option that reads some of the columns as they are read now. */
  private String choice(Predicate<Role> kept) {
    return columns.entrySet().stream().filter(entry -> kept.test(entry.getKey())).map(Map.Entry::getValue)
        .map(column -> (column.label.equals(names.get(column.position)) ? "" : column.label + "=") + plainName(column.position))
        .collect(Collectors.joining(",", source.columnsOption() + " ", ""));
  }

  private String plainName(int position) {
    return AttributeTable.columnName(names.get(position));
  }

  private String listed() {
    return SafeText.list(names, MAX_LISTED, SafeText::printableWords);
  }
}
