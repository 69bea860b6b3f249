package io.entrain.fit.decoding;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.SpikeTrains;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import io.entrain.fit.decoding.DecodedVariable.Kind;
import io.entrain.training.readout.ReadoutWeights.Window;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes a {@link DecodedVariable} of a column of the trials. Its kind, its classes and its windows follow from the training trials.
 *
 * @param labels those of all trials
 * @param training the training trials
 * @param rows the row of each of them
 * @param trial the time that the trials cover, relative to their event
 */
record ColumnVariable(DecoderChoices choices, List<String> labels, SpikeTrains training, int[] rows, Period trial) {
  /** Each part of the cross-validation should have a trial of each class. */
  private static final int MIN_TRIALS_OF_CLASS = CrossValidatedRidge.PARTS;

  private static final int MAX_CLASSES = 64;

  /** By default, a column with more different numbers is not divided into classes. */
  private static final int MAX_NUMERIC_CLASSES = 12;

  /** Among numbers, these words mark a missing value. */
  private static final List<String> CLASSES_AMONG_TEXTS = List.of("none", "-");

  private static final double DEFAULT_WINDOW_S = 0.25;
  private static final int MAX_DEFAULT_WINDOWS = 10;
  private static final int MAX_NAMES = 5;

  DecodedVariable variable() {
    Map<String, Long> counts = Arrays.stream(rows).mapToObj(labels::get).filter(label -> !label.isEmpty())
        .collect(Collectors.groupingBy(label -> label, TreeMap::new, Collectors.counting()));
    if (counts.size() < 2) {
      String values = counts.isEmpty() ? "no value" : "only the value " + SafeText.quoted(counts.keySet().iterator().next());
      throw DecodedVariable.refusal(choices.name(), "has " + values + " in the training trials, so there is nothing to decode");
    }
    Optional<String> text = counts.keySet().stream().filter(label -> !Float.isFinite((float) Condition.number(label))).findFirst();
    if (choices.kind() == Kind.NUMBERS && text.isPresent()) {
      throw DecodedVariable.refusal(choices.name(), "cannot be decoded as numbers, because it has " + SafeText.quoted(text.get()));
    }
    boolean numbers = choices.kind() == null ? text.isEmpty() && counts.size() > MAX_NUMERIC_CLASSES : choices.kind() == Kind.NUMBERS;
    return numbers ? variable(Kind.NUMBERS, List.of(choices.name()), this::number, List.of()) : classes(counts, text.isEmpty());
  }

  /** The label of each cell, which is empty if the value is missing. Equal numbers, such as 1 and 1.0, have one label. */
  static List<String> labels(List<String> cells) {
    boolean hasTexts = cells.stream().anyMatch(cell -> !AttributeTable.isMissing(cell) && Double.isNaN(Condition.number(cell)));
    return cells.stream().map(cell -> {
      double number = Condition.number(cell);
      boolean missing = AttributeTable.isMissing(cell) && !(hasTexts && CLASSES_AMONG_TEXTS.contains(cell));
      return missing ? "" : Double.isFinite(number) ? AttributeTable.cell(number) : cell;
    }).toList();
  }

  private Optional<float[]> number(int row) {
    return Optional.of(new float[] {(float) Condition.number(labels.get(row))}).filter(value -> Float.isFinite(value[0]));
  }

  private DecodedVariable classes(Map<String, Long> counts, boolean numeric) {
    Map<Boolean, List<String>> frequent = counts.entrySet().stream().sorted(Map.Entry.comparingByKey(AttributeTable::compareCells)).collect(
        Collectors.partitioningBy(
            each -> each.getValue() >= MIN_TRIALS_OF_CLASS, Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    List<String> classes = frequent.getOrDefault(true, List.of());
    List<String> rare = frequent.getOrDefault(false, List.of());
    if (classes.size() < 2 || classes.size() > MAX_CLASSES) {
      throw DecodedVariable.refusal(
          choices.name(),
          "needs 2 to %d classes with at least %d training trials each, but has %d among its %d values%s".formatted(
              MAX_CLASSES, MIN_TRIALS_OF_CLASS, classes.size(), counts.size(), numeric ? "; give `readout_kind` numbers" : ""));
    }
    List<String> notes = rare.isEmpty()
        ? List.of()
        : List.of(
            "The readout leaves out the classes with fewer than %d training trials: %s."
                .formatted(MIN_TRIALS_OF_CLASS, SafeText.list(rare, MAX_NAMES, SafeText::quoted)));
    return variable(Kind.CLASSES, classes, row -> Optional.of(classes.indexOf(labels.get(row))).filter(index -> index >= 0).map(index -> {
      float[] oneHot = new float[classes.size()];
      oneHot[index] = 1;
      return oneHot;
    }), notes);
  }

  private DecodedVariable variable(Kind kind, List<String> channels, IntFunction<Optional<float[]>> values, List<String> ofClasses) {
    List<Period> periods = choices.windows().isEmpty() ? defaultWindows() : checkedWindows();
    List<List<Window>> windows =
        IntStream.range(0, periods.size()).mapToObj(i -> List.of(Windows.of(i, i, periods.get(i).plus(-trial.fromS())))).toList();
    List<String> notes = new ArrayList<>(ofClasses);
    long missing = Arrays.stream(rows).filter(row -> labels.get(row).isEmpty()).count();
    if (missing > 0) {
      notes.add(
          "The readout leaves out the trials without a value of %s, which are %d of the %d training trials."
              .formatted(SafeText.printable(choices.name()), missing, rows.length));
    }
    return new DecodedVariable(
        choices.name(), kind, channels, periods, windows.stream().mapToDouble(own -> own.getFirst().toMs()).toArray(), windows,
        row -> values.apply(row).map(value -> Collections.nCopies(periods.size(), value).toArray(float[][]::new)), notes);
  }

  private List<Period> checkedWindows() {
    Windows.require(choices.windows());
    for (Period window : choices.windows()) {
      if (!trial.contains(window)) {
        throw Windows.refusal(window, "must lie within the trials, which last from " + trial.text());
      }
    }
    return choices.windows();
  }

  /** Consecutive windows with an edge at the event. Those in which most trials have ended are left out. */
  private List<Period> defaultWindows() {
    double widthS = DEFAULT_WINDOW_S * Math.ceil(Period.rounded((trial.toS() - trial.fromS()) / DEFAULT_WINDOW_S / MAX_DEFAULT_WINDOWS));
    double firstS = Math.floor(Period.rounded(trial.fromS() / widthS)) * widthS;
    List<Period> windows = IntStream.rangeClosed(0, MAX_DEFAULT_WINDOWS)
        .mapToObj(i -> new Period(Math.max(trial.fromS(), firstS + i * widthS), Math.min(trial.toS(), firstS + (i + 1) * widthS)))
        .filter(window -> window.toS() - window.fromS() > widthS / 2 && isUsuallyObserved(window)).toList();
    return windows.isEmpty() ? List.of(trial) : windows;
  }

  private boolean isUsuallyObserved(Period period) {
    List<Window> window = List.of(Windows.of(0, 0, period.plus(-trial.fromS())));
    return 2 * training.trials().stream().filter(each -> DecodedTrial.observes(each, training.neurons(), window)).count() >= rows.length;
  }
}
