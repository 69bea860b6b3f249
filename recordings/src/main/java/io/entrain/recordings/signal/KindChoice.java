package io.entrain.recordings.signal;

import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.Question.Answer;
import io.entrain.recordings.signal.SignalCutter.Cut;
import io.entrain.recordings.signal.SignalRows.Form;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Settles the kind of each signal: the user states it, or the source does. If neither does and it matters, the user is asked. */
final class KindChoice {
  private static final String WORDS = Stream.of(SignalKind.values()).map(SignalKind::word).collect(Collectors.joining("|"));
  private static final Pattern PAIR = Pattern.compile("\\G(.+?)= ?(" + WORDS + ")(?:,|$)");
  private static final String APART = "Give the angle and the others as two signals, as in a=FILE:heading_deg and b=FILE:x,y";

  private final Map<String, SignalKind> given = new LinkedHashMap<>();

  /** {@code texts}: the values of the option, each {@code NAME=KIND} or several of these with commas between them. */
  KindChoice(List<String> texts, List<String> names) {
    for (String text : texts) {
      String start = "`signal_kind` " + SafeText.quoted(text) + ": ";
      int end = -1;
      for (Matcher pair = PAIR.matcher(text); pair.find(); end = pair.end()) {
        String name = pair.group(1).strip();
        SignalKind kind = SignalKind.valueOf(pair.group(2).toUpperCase(Locale.ROOT));
        if (!names.contains(name)) {
          throw new ConfigException(start + "must name one of the `signals`: " + SafeText.list(names, names.size(), SafeText::printable));
        } else if (given.computeIfAbsent(name, _ -> kind) != kind) {
          throw new ConfigException(start + "gives " + SafeText.printable(name) + " a second kind");
        }
      }
      if (end != text.length()) {
        throw new ConfigException(start + "must be NAME=KIND, with one of the kinds " + WORDS.replace("|", ", "));
      }
    }
  }

  Optional<SignalKind> given(SignalSource source) {
    return Optional.ofNullable(given.get(source.name()));
  }

  Cut cut(SignalCutter cutter) {
    SignalRows rows = cutter.rows();
    Optional<SignalKind> known = given(cutter.source()).or(rows::stated);
    if (rows.form() == Form.NUMBERS && known.map(kind -> kind == SignalKind.SMOOTH || kind.isAngle()).orElse(true)) {
      requireOneUnit(cutter, known.filter(SignalKind::isAngle).isPresent());
    }
    if (known.isPresent()) {
      return cutter.as(known.get());
    } else if (Doubts.mayBeNoSamples(cutter)) {
      return rows.values().allMatch(value -> value == 1)
          ? cutter.as(SignalKind.EVENTS)
          : ask(
              cutter.source(), "its rows may be samples, changes or events",
              List.of(rows.continuous(), SignalKind.HELD, SignalKind.INTERVALS, SignalKind.EVENTS), cutter::as);
    }
    Optional<SignalKind> angle = rows.continuous().isAngle() ? Optional.empty() : Doubts.wrappedAngle(rows);
    if (angle.isEmpty()) {
      return cutter.as(rows.continuous());
    }
    List<String> wrapping = Doubts.wrapping(rows, angle.get());
    if (wrapping.size() < rows.channels().size()) {
      throw cutter.source().refusal(
          "its channel %s wraps around like an angle, but others do not. %s. Or say with `signal_kind` that all are smooth, or all %s"
              .formatted(SafeText.printable(wrapping.getFirst()), APART, angle.get().word()));
    }
    return ask(cutter.source(), "its values wrap around like an angle", List.of(SignalKind.SMOOTH, angle.get()), cutter::as);
  }

  /** A kind holds for all channels. An angle that never wraps around is smooth like the others. */
  private static void requireOneUnit(SignalCutter cutter, boolean asAngle) {
    SignalRows rows = cutter.rows();
    for (int channel = 0; !rows.continuous().isAngle() && channel < rows.channels().size(); channel++) {
      String name = rows.channels().get(channel);
      SignalKind own = SignalRows.continuousIn(name);
      if (own.isAngle() && (asAngle || Doubts.jumps(rows.channel(channel), own))) {
        throw cutter.source()
            .refusal("its channel %s is %s, but others are not. %s".formatted(SafeText.printable(name), own.text(), APART));
      }
    }
  }

  /** Tries some kinds, and asks which one is meant. Returns the first one if all give the same values in the windows. */
  Cut ask(SignalSource source, String doubt, List<SignalKind> kinds, Function<SignalKind, Cut> attempt) {
    List<Cut> possible = new ArrayList<>();
    Map<SignalKind, ConfigException> refused = new LinkedHashMap<>();
    for (SignalKind kind : kinds) {
      try {
        Cut cut = attempt.apply(kind);
        if (possible.stream().noneMatch(other -> Arrays.deepEquals(other.values().toArray(), cut.values().toArray()))) {
          possible.add(cut);
        }
      } catch (ConfigException e) {
        refused.put(kind, e);
      }
    }
    if (possible.isEmpty()) {
      throw refused.values().iterator().next();
    }
    refused.remove(SignalKind.INTERVALS); // few signals could be that
    if (possible.size() == 1 && refused.isEmpty()) {
      return possible.getFirst();
    }
    String reasons = refused.entrySet().stream()
        .map(each -> ". Not possible as " + each.getKey().text() + ": " + source.problemOf(each.getValue())).collect(Collectors.joining());
    throw Question.refusal(
        source.refusal(doubt + "; say which kind it has with `signal_kind`" + reasons).getMessage(),
        possible.stream().map(cut -> answer(source, cut)).toList());
  }

  /** An answer replaces the option, so it repeats the kinds that were given. */
  private Answer answer(SignalSource source, Cut cut) {
    Map<String, SignalKind> all = new LinkedHashMap<>(given);
    all.put(source.name(), cut.reading().kind());
    String value = all.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue().word()).collect(Collectors.joining(","));
    return Answer.open("--signal-kind", value, cut.reading().text() + outcome(cut));
  }

  private static String outcome(Cut cut) {
    if (cut.signal().events() || cut.reading().kind() == SignalKind.INTERVALS) {
      return " in %d of %d windows".formatted(cut.windowsWithValues(), cut.values().size());
    }
    DoubleSummaryStatistics range =
        cut.values().stream().flatMapToDouble(each -> IntStream.range(0, each.length).mapToDouble(i -> each[i])).summaryStatistics();
    return String.format(Locale.ROOT, " from %.3g to %.3g, with the mean %.3g", range.getMin(), range.getMax(), range.getAverage());
  }
}
