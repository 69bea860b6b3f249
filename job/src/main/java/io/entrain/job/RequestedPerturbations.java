package io.entrain.job;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.fit.method.FitMethod;
import io.entrain.perturbation.DrivePattern;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationFile;
import io.entrain.perturbation.PerturbationTimes;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.TrialEvents;
import io.entrain.request.PerturbRequest;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.ExperimentFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the perturbations of a request, and refuses those that a network cannot give the meaning that they have for the user. */
public final class RequestedPerturbations {
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{Nd}_]+");

  private RequestedPerturbations() {}

  public static List<PerturbationChoice> of(PerturbRequest request, StoredNetwork network) {
    Checkpoints.requireUsable(network.path(), RestorePoint.ofOption(request.restore));
    List<PerturbationChoice> choices = read(request, RecordedTrials.in(network.path().resolve(ExperimentFiles.RATES)));
    Optional<String> fixedInputs = FitMethod.of(network.config()).whyNoInputChanges();
    if (fixedInputs.isPresent() && choices.stream().anyMatch(choice -> choice.change() instanceof InputChange)) {
      throw new ConfigException("`shift`, `strength`, `mix`: " + fixedInputs.get());
    }
    choices.forEach(choice -> InferredSigns.requireMeaning(choice.change(), network));
    List<String> events = Stream.concat(times(request).flatMap(BETWEEN_WORDS::splitAsStream), changedEvents(choices)).distinct().toList();
    if (!events.isEmpty()) {
      LearnedRecording.sessions(network.provenance()).forEach(learned -> requireOneTime(events, network.path(), learned));
    }
    return choices;
  }

  private static List<PerturbationChoice> read(PerturbRequest request, Optional<RecordedTrials> recorded) {
    DrivePattern pattern = request.drivePattern == null ? null : DrivePattern.read(request.drivePattern);
    UnaryOperator<Change> withPattern = change -> {
      if (pattern == null) {
        return change;
      } else if (change instanceof Change.Drive drive) {
        return drive.times(pattern);
      }
      throw new ConfigException("`drive_pattern`: multiplies the current of `drive`, and does not apply to " + change.option());
    };
    if (request.perturbations != null) {
      return PerturbationFile.read(request.perturbations, recorded, withPattern);
    }
    Map.Entry<String, String> option = request.change.given().entrySet().iterator().next();
    String from = PerturbationTimes.translate("`from`", request.from, recorded);
    String to = PerturbationTimes.translate("`to`", request.to, recorded);
    return List.of(PerturbationChoice.of("", withPattern.apply(Change.parse(option.getKey(), option.getValue())), from, to, recorded));
  }

  private static Stream<String> times(PerturbRequest request) {
    if (request.perturbations == null) {
      return Stream.of(request.from, request.to).filter(Objects::nonNull);
    }
    AttributeTable table = AttributeCsv.readTexts(request.perturbations);
    return Stream.of("from", "to").filter(table::has).flatMap(column -> table.texts(column).stream());
  }

  private static Stream<String> changedEvents(List<PerturbationChoice> choices) {
    return choices.stream().flatMap(choice -> switch (choice.change()) {
      case InputChange.Shift shift -> Stream.of(shift.event());
      case InputChange.Strength strength -> Stream.of(strength.event());
      default -> Stream.empty();
    });
  }

  /** A network has one time for an event, which is wrong for the neurons of all sessions if these differ in it. */
  private static void requireOneTime(List<String> events, Path directory, Session learned) {
    TrialEvents.inSessions(directory, learned).forEach((event, ranges) -> {
      if (events.stream().anyMatch(name -> RecordedTrials.isSameEvent(name, event))) {
        ranges.stream().filter(range -> range.getMax() - range.getMin() > PerturbationChoice.SAME_MS).findFirst().ifPresent(range -> {
          throw new ConfigException(
              String.format(
                  Locale.ROOT,
                  "%s comes %.0f to %.0f ms after the event that trials are aligned to, depending on the session, so a perturbation "
                      + "cannot refer to it; give `from` and `to` without this event, or fit a recording that is aligned to it "
                      + "(convert `align`)",
                  SafeText.printableWords(event), range.getMin(), range.getMax()));
        });
      }
    });
  }
}
