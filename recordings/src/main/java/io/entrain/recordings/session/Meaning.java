package io.entrain.recordings.session;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What an array, a column or a field of a recording means. The names that programs and people give it are in the table {@code names.csv},
 * which has a row for each; if several fit, the one above counts.
 */
public enum Meaning {
  SPIKE_TIME,
  SPIKE_UNIT,
  /** The electrode that recorded a spike. */
  SPIKE_CHANNEL,
  /** The probe, shank or tetrode, within which units may be numbered. */
  SPIKE_GROUP,
  SPIKE_SESSION,
  /** The day or the animal. It may tell sessions apart, but need not. */
  RECORDING,
  SPIKE_TRIAL,
  SAMPLING_RATE,
  /** Binned activity in Hz. */
  RATES,
  /** Binned activity as numbers of spikes. */
  COUNTS,
  /** A column with deconvolved traces. */
  DECONVOLVED,
  /** Another name of a column with binned activity. */
  ACTIVITY,
  /** A word in the name of a column that measures single spikes. */
  SPIKE_FEATURE,
  /** A word in the name of a column that describes the behaviour or the task. */
  BEHAVIOUR,
  /** A column with the number or the beginning of each bin. */
  BIN,
  /** The time of each bin, or the edges of the bins. */
  BIN_TIME,
  /** Beginning and end of the times in which all units were observed, as two columns. */
  OBSERVED_INTERVAL,
  /** The same for times whose activity must not be used. */
  INVALID_INTERVAL,
  /** Tables of numbers that are no activity. */
  NO_ACTIVITY,
  /** The name or number of a unit, in a table of units. */
  UNIT,
  AREA,

  /** The label that a sorter or a person gave to a unit, such as {@code good} or {@code noise}. */
  QUALITY,
  /** Whether a program or a person has accepted a unit or an imaged region as a cell. */
  ACCEPTED,
  /** The opposite. */
  REJECTED,
  /** The number of a trial, in a table of trials. */
  TRIAL,
  BEGINNING_OF_TRIAL,
  END_OF_TRIAL,
  DURATION_OF_TRIAL,
  /** Beginning and end of each trial, as two columns. */
  INTERVAL_OF_TRIAL;

  private static final Map<Meaning, List<Name>> NAMES = read();

  /**
   * A name in the table.
   *
   * @param text as written there
   */
  private record Name(String text, Spelling spelling) {}

  private static Map<Meaning, List<Name>> read() {
    Map<Meaning, List<Name>> names = new EnumMap<>(Meaning.class);
    try (BufferedReader table =
        new BufferedReader(
            new InputStreamReader(Objects.requireNonNull(Meaning.class.getResourceAsStream("names.csv")), StandardCharsets.UTF_8))) {
      table.lines().skip(1).map(line -> line.split(",", 3)).forEach(
          row -> names.computeIfAbsent(valueOf(row[0].toUpperCase(Locale.ROOT).replace(' ', '_')), _ -> new ArrayList<>())
              .add(new Name(row[1], Spelling.of(row[1]))));
      return names;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Name> names() {
    return NAMES.getOrDefault(this, List.of());
  }

  /** The position of a name in the table, from 0; -1 if it does not have this meaning. */
  public int rank(String name) {
    Spelling spelling = Spelling.of(name);
    List<Name> names = names();
    for (int rank = 0; rank < names.size(); rank++) {
      if (spelling.isSame(names.get(rank).spelling())) {
        return rank;
      }
    }
    return -1;
  }

  /**
   * What a name says besides this meaning: {@code probe0} in {@code spike_times_probe0}. Empty if it does not have this meaning, or if a
   * single word does.
   */
  public Optional<String> besides(String name) {
    List<String> words = Spelling.of(name).plainWords();
    for (Name known : names()) {
      List<String> own = known.spelling().words();
      int more = words.size() - own.size();
      if (own.size() > 1 && more > 0) {
        if (words.subList(more, words.size()).equals(own)) {
          return Optional.of(String.join("", words.subList(0, more)));
        } else if (words.subList(0, own.size()).equals(own)) {
          return Optional.of(String.join("", words.subList(own.size(), words.size())));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether any word of a name has this meaning. */
  public boolean occursIn(String name) {
    return Spelling.of(name).words().stream().anyMatch(this::fits);
  }

  public boolean fits(String name) {
    return rank(name) >= 0;
  }

  /** The names with this meaning, best first. */
  public List<String> all(Collection<String> names) {
    List<String> found = new ArrayList<>();
    List<Spelling> spellings = names.stream().map(Spelling::of).toList();
    for (Name known : names()) {
      int at = 0;
      for (String name : names) {
        if (spellings.get(at++).isSame(known.spelling()) && !found.contains(name)) {
          found.add(name);
        }
      }
    }
    return found;
  }

  /** The best name with this meaning; empty if there is none. */
  public Optional<String> in(Collection<String> names) {
    return all(names).stream().findFirst();
  }

  /** The unit of time that the table gives for a name, s, if that name always has it. {@code otherwise}: if it has none. */
  public double secondsPerUnit(String name, double otherwise) {
    int rank = rank(name);
    return Spelling.secondsPerUnit(name, rank < 0 ? otherwise : names().get(rank).spelling().unit().orElse(otherwise));
  }

  /** Whether a name is written as in the table, with {@code _} between the words. */
  boolean isPlain(String name) {
    return names().stream().anyMatch(known -> known.text().replace(' ', '_').equals(name));
  }
}
