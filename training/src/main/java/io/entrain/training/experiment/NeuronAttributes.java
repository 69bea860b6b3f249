package io.entrain.training.experiment;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.CalciumImaging;
import io.entrain.attributes.Indices;
import io.entrain.attributes.NeuronRole;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.files.Sha256;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.RecordedTrials;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is known of the neurons of a network, such as the area in which each was recorded: the file {@value #FILE} of the data directory. It
 * comes from the recording, or the user writes it.
 */
public final class NeuronAttributes {
  /** Name of the file in a data directory. It has a row for each neuron. */
  public static final String FILE = "neurons.csv";

  private static final String NUMBER = "neuron";
  private static final String ID = "id";

  /** The columns that an initialisation makes up. */
  private static final List<String> MADE_UP = List.of(NUMBER, NeuronRole.COLUMN, RecordedUnits.COLUMN);

  /** The steps of a job ask for the same table about ten times, and that of a large network takes a third of a second to parse. */
  private static final AtomicReference<@Nullable Parsed> LAST_PARSED = new AtomicReference<>();

  private record Parsed(Path file, String checksum, AttributeTable table, List<String> notes) {}

  private NeuronAttributes() {}

  /** Writes the file, with the number of each neuron, from 1, as first column. Writes nothing if nothing is known. */
  public static void write(Path directory, AttributeTable neurons) {
    if (!neurons.columns().isEmpty()) {
      double[] numbers = IntStream.rangeClosed(1, neurons.rows()).asDoubleStream().toArray();
      AttributeTable numbered = AttributeTable.ofRows(neurons.rows()).with(NUMBER, numbers).with(neurons.without(NUMBER));
      AttributeCsv.write(directory.resolve(FILE), numbered);
    }
  }

  /** Notes which columns of the file, as it is now, are made up or come from the recording of these targets. */
  static void noteWrittenColumns(Path directory, TargetPlan plan) {
    List<String> recorded = recordedIn(plan).map(AttributeTable::columns).orElse(List.of());
    AttributeTable written = stored(directory);
    if (!written.columns().isEmpty()) {
      ColumnOrigins
          .note(directory, written, written.columns().stream().filter(name -> MADE_UP.contains(name) || recorded.contains(name)).toList());
    }
  }

  /** The columns that may be the user's, and have values that the file in {@code next} lacks. */
  static List<String> lostColumns(Path directory, Path next) {
    ColumnOrigins origins = new ColumnOrigins(directory);
    if (origins.isCopy() || !Files.exists(directory.resolve(FILE))) {
      return List.of();
    }
    AttributeTable before = stored(directory);
    List<String> written = origins.unchangedIn(before);
    AttributeTable after = stored(next);
    return before.columns().stream().filter(column -> !written.contains(column)).filter(column -> {
      List<String> old = ColumnOrigins.values(before, column);
      List<String> now = after.has(column) ? ColumnOrigins.values(after, column) : List.of();
      return column.equals(NUMBER)
          ? !counts(old, 0) && !counts(old, 1)
          : IntStream.range(0, old.size())
              .anyMatch(row -> !old.get(row).isEmpty() && (row >= now.size() || !old.get(row).equals(now.get(row))));
    }).toList();
  }

  private static boolean counts(List<String> cells, int first) {
    return IntStream.range(0, cells.size()).allMatch(row -> cells.get(row).equals(String.valueOf(first + row)));
  }

  /**
   * Reads the file. If the user has sorted its rows, their numbers, from 1 or 0, give the order.
   *
   * @return a table without columns if there is no such file
   * @throws DataFileException if it does not have a row for each neuron
   */
  public static AttributeTable read(Path directory, int neurons) {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      return AttributeTable.ofRows(neurons);
    }
    AttributeTable table = parse(file, _ -> {});
    if (table.rows() != neurons) {
      throw wrongRows(directory, table, neurons);
    }
    return ordered(table);
  }

  private static DataFileException wrongRows(Path directory, AttributeTable table, int neurons) {
    return new DataFileException(
        directory.resolve(FILE), "has " + table.rows() + " rows", "must have one for each of the " + neurons + " neurons, or be deleted");
  }

  /** What a data directory knows of its neurons and of the conditions of its tasks. */
  public static SpikeFile.Labels labels(Path directory, int neurons) {
    return new SpikeFile.Labels(
        read(directory, neurons),
        RecordedTrials.in(directory.resolve(ExperimentFiles.RATES)).map(RecordedTrials::conditions).orElse(List.of()));
  }

  private static AttributeTable ordered(AttributeTable table) {
    if (!table.has(NUMBER) || table.rows() == 0) {
      return table;
    }
    double[] numbers = table.numbers(NUMBER);
    int[] rows = Indices.sortedBy(Indices.all(numbers.length), row -> numbers[row]);
    int first = numbers[rows[0]] == 0 ? 0 : 1;
    return IntStream.range(0, rows.length).allMatch(neuron -> numbers[rows[neuron]] == first + neuron) ? table.select(rows) : table;
  }

  /**
   * What the recording and the user say of the neurons. Nothing remains of an earlier recording.
   *
   * @param notes receives what the user should know about the file
   */
  public static AttributeTable of(Path directory, TargetPlan plan, int neurons, Consumer<String> notes) {
    Path file = directory.resolve(FILE);
    Optional<AttributeTable> recorded = recordedIn(plan);
    if (!Files.exists(file)) {
      return recorded.orElseGet(() -> AttributeTable.ofRows(neurons));
    }
    requireNoOwnRoles(directory);
    if (recorded.isPresent()) {
      return withOwnColumns(recorded.get(), directory, notes);
    }
    AttributeTable all = ordered(parse(file, notes));
    AttributeTable units = withoutHidden(directory);
    AttributeTable stored = units.rows() == neurons ? units : all;
    AttributeTable own = without(stored, writtenColumns(directory));
    if (own.rows() == neurons) {
      return own.without(RecordedUnits.COLUMN);
    } else if (Files.exists(directory.resolve(ExperimentFiles.PARAMETERS)) && without(own, MADE_UP).columns().isEmpty()) {
      return AttributeTable.ofRows(neurons); // an earlier initialisation has left it over
    }
    throw wrongRows(directory, all, neurons);
  }

  /** What the recording of these targets says of the neurons. */
  private static Optional<AttributeTable> recordedIn(TargetPlan plan) {
    return plan.recording().flatMap(
        recording -> ConvertedRecording.neurons(recording.source().files().getFirst())
            .map(units -> units.select(recording.tables().columnOfNeuron())));
  }

  /** The columns of the file that are still as the last initialisation has written them. */
  private static List<String> writtenColumns(Path directory) {
    return new ColumnOrigins(directory).unchangedIn(stored(directory));
  }

  /** Refuses columns of the user whose names an initialisation needs. Without checksums, their values tell whose they are. */
  private static void requireNoOwnRoles(Path directory) {
    AttributeTable stored = stored(directory);
    ColumnOrigins origins = new ColumnOrigins(directory);
    List<String> written = origins.unchangedIn(stored);
    List<String> own = Stream.of(NeuronRole.COLUMN, RecordedUnits.COLUMN).filter(name -> stored.has(name) && !written.contains(name))
        .filter(name -> origins.hasChecksums() || !ColumnOrigins.values(stored, name).stream().allMatch(cell -> isMadeUp(name, cell)))
        .toList();
    if (!own.isEmpty()) {
      throw new ConfigException(
          "%s: has your own values in %s, which an initialisation writes itself, and is not replaced; rename or delete such a column"
              .formatted(directory.resolve(FILE), String.join(" and ", own)));
    }
  }

  private static boolean isMadeUp(String column, String cell) {
    return column.equals(NeuronRole.COLUMN)
        ? List.of(NeuronRole.TRAINED, NeuronRole.UNTRAINED, NeuronRole.HELD_OUT, NeuronRole.HIDDEN).contains(cell)
        : cell.chars().allMatch(Character::isDigit);
  }

  private static AttributeTable without(AttributeTable table, List<String> columns) {
    return columns.stream().reduce(table, AttributeTable::without, (first, _) -> first);
  }

  /**
   * Adds the columns that the user has written into the file. If their origin is not known, a file with ids comes from a recording, and
   * counts only for the same units.
   *
   * @throws ConfigException if the recording would replace values of the user
   */
  private static AttributeTable withOwnColumns(AttributeTable recorded, Path directory, Consumer<String> notes) {
    AttributeTable stored = withoutHidden(directory);
    AttributeTable own = without(without(stored, MADE_UP), writtenColumns(directory));
    boolean ofRecording = own.has(ID) && ColumnOrigins.areUnknownIn(directory);
    boolean sameIds = stored.has(ID) && recorded.has(ID) && ColumnOrigins.values(stored, ID).equals(ColumnOrigins.values(recorded, ID));
    if (own.columns().isEmpty() || ofRecording && !sameIds) {
      return recorded;
    }
    if (own.rows() != recorded.rows()) {
      throw new ConfigException(
          directory.resolve(FILE) + ": describes the neurons otherwise than the recording, and is not replaced; move it elsewhere");
    }
    List<String> differing = own.columns().stream()
        .filter(name -> recorded.has(name) && !ColumnOrigins.values(own, name).equals(ColumnOrigins.values(recorded, name))).toList();
    if (!differing.isEmpty() && !ofRecording) {
      throw new ConfigException(
          "%s: has other values than the recording in %s, and is not replaced; rename such a column to keep it, or delete it"
              .formatted(directory.resolve(FILE), SafeText.printableWords(String.join(", ", differing))));
    }
    if (stored.has(ID) && !sameIds) {
      notes.accept(
          FILE + " keeps your columns, but its units now have other ids: " + SafeText.printableWords(String.join(", ", own.columns())));
    }
    return recorded.with(without(own, recorded.columns()));
  }

  /** The rows of the file, except those of hidden neurons that an earlier initialisation has added. */
  private static AttributeTable withoutHidden(Path directory) {
    AttributeTable all = stored(directory);
    RecordedUnits units = RecordedUnits.of(all);
    return units.hiddenCount() > 0 ? units.select(all) : all;
  }

  /**
   * Chooses the neurons that are trained.
   *
   * @param neurons what is known of them
   * @param recorded whether the activity of a neuron was recorded; only then can it be trained
   * @return {@code neurons} with the column {@value NeuronRole#COLUMN}, unless all are trained
   */
  public static AttributeTable withRoles(AttributeTable neurons, NeuronChoice choice, IntPredicate recorded) {
    if (choice.isAll()) {
      return neurons.without(NeuronRole.COLUMN);
    }
    Optional<String> trained = choice.trainOnly();
    Optional<String> heldOut = choice.heldOut();
    boolean[] kept = new boolean[neurons.rows()];
    Arrays.fill(kept, true);
    if (trained.isPresent()) {
      kept = neurons.matching("--train-only", trained.get());
    }
    boolean[] held = heldOut.isPresent() ? heldOut(neurons, heldOut.get()) : new boolean[neurons.rows()];
    String[] roles = new String[neurons.rows()];
    for (int neuron = 0; neuron < roles.length; neuron++) {
      boolean usable = recorded.test(neuron);
      roles[neuron] = usable && held[neuron] ? NeuronRole.HELD_OUT : usable && kept[neuron] ? NeuronRole.TRAINED : NeuronRole.UNTRAINED;
    }
    if (Arrays.stream(roles).noneMatch(NeuronRole.TRAINED::equals)) {
      throw new ConfigException("--train-only, --hold-out-neurons: no neuron is left to train");
    }
    return neurons.with(NeuronRole.COLUMN, roles);
  }

  private static boolean[] heldOut(AttributeTable neurons, String text) {
    String option = "--hold-out-neurons";
    return text.strip().endsWith("%") ? share(option, text, neurons.rows()) : neurons.matching(option, text);
  }

  /**
   * Chooses a percentage of neurons, evenly distributed.
   *
   * @param option where the text comes from, for messages
   * @param text such as {@code 10%}
   */
  public static boolean[] share(String option, String text, int neurons) {
    double share;
    try {
      share = Double.parseDouble(text.strip().replace("%", "")) / 100;
    } catch (NumberFormatException e) {
      throw new ConfigException(option + " " + text + ": must be a condition, or a percentage such as 10%", e);
    }
    if (!(share > 0 && share < 1)) {
      throw new ConfigException(option + " " + text + ": must be between 0% and 100%");
    }
    boolean[] chosen = new boolean[neurons];
    for (int neuron = 0; neuron < neurons; neuron++) {
      chosen[neuron] = (int) ((neuron + 1) * share) > (int) (neuron * share); // evenly distributed, and the same in every run
    }
    return chosen;
  }

  /** The same neurons with the recorded neuron of each, from 0 or -1, in the column {@value RecordedUnits#COLUMN}. */
  public static AttributeTable withRecorded(AttributeTable neurons, int[] recorded) {
    return neurons
        .with(
            RecordedUnits.COLUMN,
            Arrays.stream(recorded).mapToObj(unit -> unit < 0 ? "" : String.valueOf(unit + 1)).toArray(String[]::new));
  }

  /** The rows of the file, however many there are; none if it is missing. */
  static AttributeTable stored(Path directory) {
    Path file = directory.resolve(FILE);
    return Files.exists(file) ? ordered(parse(file, _ -> {})) : AttributeTable.ofRows(0);
  }

  private static AttributeTable parse(Path file, Consumer<String> notes) {
    String checksum;
    try {
      checksum = Sha256.fingerprint(file);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
    Parsed parsed = LAST_PARSED.get();
    if (parsed == null || !parsed.file.equals(file) || !parsed.checksum.equals(checksum)) {
      List<String> found = new ArrayList<>();
      parsed = new Parsed(file, checksum, AttributeCsv.read(file, found::add), found);
      LAST_PARSED.set(parsed);
    }
    parsed.notes.forEach(notes);
    return parsed.table;
  }

  /** The neurons that were matched to a recording; empty if the network has no others. */
  public static Optional<RecordedUnits> matched(Path directory) {
    return RecordedUnits.matchedIn(stored(directory));
  }

  /** As {@link #read}, but of an embedded recording only its own neurons, in its order. */
  public static AttributeTable ofRecorded(Path directory, int neurons) {
    AttributeTable all = stored(directory);
    return RecordedUnits.matchedIn(all).map(units -> units.select(all)).orElseGet(() -> read(directory, neurons));
  }

  /** Says how the activity of the neurons was obtained if they were imaged, as a clause. */
  public static Optional<String> imaging(Path directory) {
    return Optional.of(directory.resolve(FILE)).filter(Files::exists).map(AttributeCsv::read).flatMap(CalciumImaging::describe);
  }

  /** Whether each neuron is trained, held out or untrained; empty if all are trained. */
  public static List<String> roles(AttributeTable neurons) {
    return neurons.has(NeuronRole.COLUMN)
        ? IntStream.range(0, neurons.rows()).mapToObj(neuron -> neurons.text(NeuronRole.COLUMN, neuron)).toList()
        : List.of();
  }

  /** The neurons that have no target although their activity was recorded. */
  public static int[] heldOut(AttributeTable neurons) {
    return Indices
        .where(neurons.rows(), neuron -> neurons.textOr(NeuronRole.COLUMN, neuron, NeuronRole.TRAINED).equals(NeuronRole.HELD_OUT));
  }

  /** Whether a neuron is trained, by its role. */
  static boolean isTrained(AttributeTable neurons, int neuron) {
    return !neurons.has(NeuronRole.COLUMN) || neurons.text(NeuronRole.COLUMN, neuron).equals(NeuronRole.TRAINED);
  }

  /** A note on the roles; empty if all neurons are trained. */
  public static Optional<String> note(AttributeTable neurons) {
    if (!neurons.has(NeuronRole.COLUMN)) {
      return Optional.empty();
    }
    long trained = IntStream.range(0, neurons.rows()).filter(neuron -> isTrained(neurons, neuron)).count();
    if (RecordedUnits.of(neurons).hiddenCount() > 0) {
      return Optional.of("%d of %d neurons were recorded; the others are hidden neurons".formatted(trained, neurons.rows()));
    }
    return Optional.of(String.format(Locale.ROOT, "%d of %d neurons are trained; the others have no target", trained, neurons.rows()));
  }
}
