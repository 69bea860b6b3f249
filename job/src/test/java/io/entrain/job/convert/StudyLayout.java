package io.entrain.job.convert;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.job.SyntheticSessions;
import io.entrain.job.convert.KnownStudy.Spike;
import io.entrain.job.convert.KnownStudy.Trial;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One of the ways to save a {@link KnownStudy} as tables, with random names of columns, numberings, units and spellings. */
final class StudyLayout {
  private enum Packing {
    ONE_FILE, FILE_PER_SESSION, FILE_PER_AREA
  }

  /** Where the numbers of units or trials begin anew. A group is an area for units, and a condition for trials. */
  private enum Scope {
    STUDY, SESSION, GROUP
  }

  private enum TrialTable {
    SHARED, PER_SESSION, IN_SPIKES
  }

  private final String sessionColumn;
  final String sideColumn;

  private final SplittableRandom random;
  private final KnownStudy study;
  private final SyntheticSessions files;
  private final String areaColumn;
  private final Packing packing;
  private final Scope unitScope;
  private final Scope trialScope;
  private final TrialTable trialTable;
  private final boolean byTrial;
  private final int firstNumber;
  private final List<String> sessionNames;
  private final List<String> areaNames;
  /** The spelling of the two conditions in the first session, and in the others if they have their own files. */
  private final List<String> sides;
  private final List<String> decoys;

  StudyLayout(long seed, KnownStudy study, Path folder) {
    random = new SplittableRandom(seed);
    this.study = study;
    files = new SyntheticSessions(folder);
    sessionColumn = name("session");
    sideColumn = name("side");
    areaColumn = name("probe");
    packing = pick(List.of(Packing.ONE_FILE, Packing.ONE_FILE, Packing.FILE_PER_SESSION, Packing.FILE_PER_AREA));
    unitScope = pick(List.of(Scope.values()));
    trialScope = pick(List.of(Scope.values()));
    trialTable =
        pick(List.of(TrialTable.SHARED, packing == Packing.ONE_FILE ? TrialTable.SHARED : TrialTable.PER_SESSION, TrialTable.IN_SPIKES));
    byTrial = trialTable == TrialTable.IN_SPIKES || random.nextBoolean();
    firstNumber = random.nextInt(2);
    sessionNames = pick(List.of(List.of("1", "2", "3"), List.of("3.1", "3.10", "3.2"), List.of("mon", "tue", "fri")));
    areaNames = pick(List.of(List.of("1", "2"), List.of("V1", "V2")));
    sides = pick(
        List.of(
            List.of("left", "right", "Left", "Right"), List.of("False", "True", "0", "1"),
            List.of("0.1", "0.3", "0.10000000149011612", "0.30000001192092896")));
    decoys = List.of(name("amplitude"), name("phase"));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String name(String usual) {
    return random.nextInt(4) == 0 ? usual : random.ints(6, 'a', 'z').mapToObj(Character::toString).collect(Collectors.joining());
  }

  /** Writes the files, and returns their conversion for some options. */
  Function<ConvertOptions, ConversionResult> write() {
    Path target = files.folder().resolve("study.h5");
    Path all = writeTrials("trials", _ -> true);
    UnaryOperator<ConvertOptions> withTrials = options -> trialTable == TrialTable.SHARED ? options.trials(all) : options;
    if (packing == Packing.ONE_FILE) {
      Path source = writeSpikes("spikes", _ -> true, 1, 0);
      return options -> Entrain.convert(source, target, withTrials.apply(options));
    }
    List<String> rows = IntStream.range(0, KnownStudy.SESSIONS).boxed().flatMap(
        session -> (packing == Packing.FILE_PER_AREA ? Stream.of(0, 1) : Stream.of(-1)).map(area -> writeSource(session, area))).toList();
    Path table = files.table("sessions", "source,trials,time_unit,event_time_unit,clock_offset," + sessionColumn, rows);
    return options -> Entrain.convertSessions(table, target, withTrials.apply(options));
  }

  /** Returns its row in the table of sessions. {@code area}: -1 for both. */
  private String writeSource(int session, int area) {
    boolean ms = random.nextBoolean();
    double lateS = byTrial ? 0 : random.nextInt(3) / 4.0;
    Path source = writeSpikes(
        "spikes" + session + "_" + area, each -> each.trial().session() == session && (area < 0 || each.unit() / 2 == area), ms ? 1000 : 1,
        lateS);
    Object trials = trialTable == TrialTable.PER_SESSION ? writeTrials("trials" + session, each -> each.session() == session) : "";
    return "%s,%s,%s,s,-%ss,%s".formatted(source, trials, ms ? "ms" : "", lateS, sessionNames.get(session));
  }

  private Path writeTrials(String name, Predicate<Trial> chosen) {
    return files.table(
        name, "trial,start_time,stop_time," + sessionColumn + "," + sideColumn,
        study.trials.stream().filter(chosen).map(
            each -> "%d,%s,%s,%s,%s"
                .formatted(number(each), each.startS(), each.startS() + KnownStudy.TRIAL_S, sessionNames.get(each.session()), side(each)))
            .toList());
  }

  private Path writeSpikes(String name, Predicate<Spike> chosen, double unitsPerSecond, double lateS) {
    Map<String, Function<Spike, Object>> columns = new LinkedHashMap<>();
    columns.put("spike_time", each -> unitsPerSecond * (each.timeS() + lateS + (byTrial ? 0 : each.trial().startS())));
    columns.put("unit", each -> firstNumber + switch (unitScope) {
      case STUDY -> each.trial().session() * KnownStudy.UNITS + each.unit();
      case SESSION -> each.unit();
      case GROUP -> each.unit() % 2;
    });
    columns.put(sessionColumn, each -> sessionNames.get(each.trial().session()));
    columns.put(areaColumn, each -> areaNames.get(each.unit() / 2));
    columns.put(decoys.getFirst(), _ -> Math.round(random.nextGaussian(100, 20)));
    columns.put(decoys.getLast(), each -> each.timeS() < 0.25 ? "early" : "late");
    if (byTrial) {
      columns.put("trial", each -> number(each.trial()));
    }
    if (trialTable == TrialTable.IN_SPIKES || trialScope == Scope.GROUP) {
      columns.put(sideColumn, each -> side(each.trial()));
    }
    List<String> header = new ArrayList<>(columns.keySet());
    Collections.shuffle(header, random);
    return files.table(
        name, String.join(",", header),
        study.spikes.stream().filter(chosen)
            .map(each -> header.stream().map(column -> columns.get(column).apply(each).toString()).collect(Collectors.joining(",")))
            .toList());
  }

  private long number(Trial trial) {
    return firstNumber + switch (trialScope) {
      case STUDY -> (long) trial.session() * KnownStudy.TRIALS + trial.index();
      case SESSION -> trial.index();
      case GROUP -> study.trials.stream()
          .filter(other -> other.session() == trial.session() && other.side() == trial.side() && other.index() < trial.index()).count();
    };
  }

  private String side(Trial trial) {
    return sides.get(trial.side() + (trial.session() > 0 && packing != Packing.ONE_FILE && trialTable != TrialTable.SHARED ? 2 : 0));
  }

  @Override
  public String toString() {
    return "%s, units by %s, trials by %s, %s, by trial: %s; columns %s, %s, %s, %s"
        .formatted(packing, unitScope, trialScope, trialTable, byTrial, sessionColumn, areaColumn, sideColumn, decoys);
  }
}
