package io.entrain.job.convert;

import io.entrain.ConvertOptions;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.SyntheticSessions;
import io.entrain.job.convert.KnownBins.Bin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One of the ways to save {@link KnownBins}: as a long or a wide table with random names and orders, or as an array. */
final class BinsLayout {
  private enum Form {
    LONG, LONG_WITHOUT_ZEROS, WIDE, ARRAY
  }

  private enum Clock {
    TRIAL, SESSION, SESSION_WITH_TRIALS
  }

  private static final List<String> ORDERS =
      List.of("trial,time,unit", "trial,unit,time", "time,trial,unit", "time,unit,trial", "unit,trial,time", "unit,time,trial");

  private final SplittableRandom random;
  private final KnownBins truth;
  private final SyntheticSessions files;
  private final Form form;
  private final String axes;
  private final Clock clock;
  private final String timeColumn;
  private final String unitColumn;
  private final String trialColumn;
  private final String valueColumn;
  /** Whether the trials are numbered anew in each condition. */
  private final boolean restarts;
  private final boolean hasTrialTable;

  /** Successive seeds give all forms, and all orders of axes. */
  BinsLayout(int seed, KnownBins truth, Path folder) {
    random = new SplittableRandom(seed);
    this.truth = truth;
    files = new SyntheticSessions(folder);
    form = Form.values()[seed % Form.values().length];
    axes = ORDERS.get(seed / Form.values().length % ORDERS.size());
    clock = pick(List.of(Clock.TRIAL, Clock.TRIAL, Clock.SESSION, Clock.SESSION_WITH_TRIALS));
    timeColumn = pick(List.of("time", "t", "time_ms", "bin", "bin_center"));
    unitColumn = pick(List.of("unit", "neuron", "cell_id", "unit_index", "channel", "xyz"));
    trialColumn = pick(List.of("trial", "trial_id", "rep"));
    valueColumn = pick(List.of("count", "spikes", "n_spikes", "rate", "value", "y"));
    restarts = clock == Clock.TRIAL && random.nextBoolean();
    hasTrialTable = form == Form.ARRAY || clock != Clock.TRIAL || !restarts && random.nextBoolean();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  ConvertOptions options() {
    return hasTrialTable ? KnownBins.options().trials(KnownBins.trials(files)) : KnownBins.options();
  }

  Path write() {
    if (form == Form.ARRAY) {
      return writeArray();
    }
    Map<String, Function<Bin, Object>> columns = new LinkedHashMap<>();
    columns.put(timeColumn, this::time);
    columns.put("speed", each -> Math.round(1e4 * Math.abs(Math.sin(each.trial() + each.bin() / 7.0))) / 1e3);
    if (clock != Clock.SESSION) {
      columns.put(trialColumn, each -> 1 + (restarts ? each.trial() / 2 : each.trial()));
      columns.put("side", each -> KnownBins.side(each.trial()));
    }
    List<String> header = new ArrayList<>(columns.keySet());
    List<Bin> rows = new ArrayList<>(KnownBins.all());
    if (form == Form.WIDE) {
      rows.removeIf(each -> each.unit() > 0);
      Collections.shuffle(header, random);
      for (int unit : IntStream.range(0, KnownBins.UNITS).toArray()) {
        columns.put(unitColumn + unit, each -> truth.counts[each.trial()][each.bin()][unit]);
        header.add(unitColumn + unit);
      }
    } else {
      rows.removeIf(each -> form == Form.LONG_WITHOUT_ZEROS && truth.count(each) == 0);
      columns.put(unitColumn, Bin::unit);
      columns.put(valueColumn, each -> truth.count(each) * (valueColumn.equals("rate") ? 20 : 1));
      header.addAll(List.of(unitColumn, valueColumn));
      Collections.shuffle(header, random);
      Collections.shuffle(rows, random);
      rows.sort(pick(List.of(Comparator.comparingInt(Bin::unit).thenComparingInt(Bin::trial).thenComparingInt(Bin::bin), (_, _) -> 0)));
    }
    return files.table(
        "bins", String.join(",", header),
        rows.stream().map(each -> header.stream().map(name -> columns.get(name).apply(each).toString()).collect(Collectors.joining(",")))
            .toList());
  }

  private Object time(Bin each) {
    long bin = each.bin() + (clock == Clock.TRIAL ? 0 : Math.round(KnownBins.startS(each.trial()) / KnownBins.BIN_S));
    return switch (timeColumn) {
      case "bin" -> bin;
      case "time_ms" -> Math.round(1000 * KnownBins.BIN_S * bin);
      case "bin_center" -> (bin + 0.5) * KnownBins.BIN_S;
      default -> bin * KnownBins.BIN_S;
    };
  }

  private Path writeArray() {
    List<String> order = List.of(axes.split(","));
    Map<String, Integer> sizes = Map.of("trial", KnownBins.TRIALS, "time", KnownBins.BINS, "unit", KnownBins.UNITS);
    int[] values = new int[KnownBins.all().size()];
    for (Bin each : KnownBins.all()) {
      Map<String, Integer> index = Map.of("trial", each.trial(), "time", each.bin(), "unit", each.unit());
      int at = 0;
      for (String axis : order) {
        at = at * sizes.get(axis) + index.get(axis);
      }
      values[at] = truth.count(each);
    }
    Path file = files.folder().resolve("bins.h5");
    new Hdf5Writer(FileHeader.current("")).ints("data", values, order.stream().mapToLong(sizes::get).toArray()).write(file);
    return file;
  }

  /** Takes a remedy from a message, as a user would who knows what the columns and axes are. Returns false if it names none. */
  boolean follow(String message, ConvertOptions options) {
    String trialId = offered(message, "trial.?id", trialColumn);
    if (!offered(message, "axes", axes).isEmpty()) {
      options.axes(axes);
    } else if (message.matches("(?is).*source.?bin\\W+must be given.*")) {
      options.sourceBin(KnownBins.BIN_S);
    } else if (form != Form.WIDE && !offered(message, "unit.?id", unitColumn + "(?!,)").isEmpty()) {
      options.unitId(unitColumn);
    } else if (!trialId.isEmpty()) {
      options.trialId(trialId.split(","));
    } else if (!offered(message, "dataset", valueColumn).isEmpty()) {
      options.dataset(valueColumn);
    } else {
      return false;
    }
    return true;
  }

  /** The value of an option in a message, if it begins as given; otherwise an empty text. */
  private static String offered(String message, String option, String beginning) {
    return Pattern.compile("(?i)" + option + "\\W+(" + beginning + "\\b[\\w,]*)").matcher(message).results().map(found -> found.group(1))
        .findFirst().orElse("");
  }

  @Override
  public String toString() {
    return "%s, axes %s, clock %s, restarts: %s, table of trials: %s; columns %s, %s, %s, %s"
        .formatted(form, axes, clock, restarts, hasTrialTable, timeColumn, unitColumn, trialColumn, valueColumn);
  }
}
