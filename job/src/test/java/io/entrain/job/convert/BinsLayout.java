package io.entrain.job.convert;

import io.entrain.ConvertOptions;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One of the ways to save {@link KnownBins}: as a long or a wide table with random names and orders. */
final class BinsLayout {
  private enum Form {
    LONG, LONG_WITHOUT_ZEROS, WIDE
  }

  private enum Clock {
    TRIAL, SESSION, SESSION_WITH_TRIALS
  }

  private final SplittableRandom random;
  private final KnownBins truth;
  private final SyntheticSessions files;
  private final Form form;
  private final Clock clock;
  private final String timeColumn;
  private final String unitColumn;
  private final String trialColumn;
  private final String valueColumn;
  /** Whether the trials are numbered anew in each condition. */
  private final boolean restarts;
  private final boolean hasTrialTable;

  /** Successive seeds give all forms. */
  BinsLayout(int seed, KnownBins truth, Path folder) {
    random = new SplittableRandom(seed);
    this.truth = truth;
    files = new SyntheticSessions(folder);
    form = Form.values()[seed % Form.values().length];
    clock = pick(List.of(Clock.TRIAL, Clock.TRIAL, Clock.SESSION, Clock.SESSION_WITH_TRIALS));
    timeColumn = pick(List.of("time", "t", "time_ms", "bin", "bin_center"));
    unitColumn = pick(List.of("unit", "neuron", "cell_id", "unit_index", "channel", "xyz"));
    trialColumn = pick(List.of("trial", "trial_id", "rep"));
    valueColumn = pick(List.of("count", "spikes", "n_spikes", "rate", "value", "y"));
    restarts = clock == Clock.TRIAL && random.nextBoolean();
    hasTrialTable = clock != Clock.TRIAL || !restarts && random.nextBoolean();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  ConvertOptions options() {
    return hasTrialTable ? KnownBins.options().trials(KnownBins.trials(files)) : KnownBins.options();
  }

  Path write() {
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

  @Override
  public String toString() {
    return "%s, clock %s, restarts: %s, table of trials: %s; columns %s, %s, %s, %s"
        .formatted(form, clock, restarts, hasTrialTable, timeColumn, unitColumn, trialColumn, valueColumn);
  }
}
