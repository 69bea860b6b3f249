package io.entrain.job;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.ValueText;
import io.entrain.config.upgrade.EarlierRecordings;
import io.entrain.files.DataFileException;
import io.entrain.fit.method.FitMethod;
import io.entrain.hdf5.Hdf5File;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.conversion.ConversionAdvice;
import io.entrain.recordings.conversion.RecordingIdentity;
import io.entrain.request.InitSources;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

/**
 * Checks that a recording shows what a network has learned: neurons and tasks are compared by their numbers, so another recording would
 * give a table that means nothing. Recordings of which no more is known than their spikes may have fewer neurons and tasks, and other
 * durations.
 */
final class RecordingValidator {
  private static final String ID = "id";

  /** Settings of a sorter, which are the same in many sessions. */
  private static final String SORTER_SETTINGS = "params.py";

  /** Durations, ms, may differ by this much, because a recording has whole rows. */
  private static final double DURATION_TOLERANCE_MS = 20;

  /** Mean times of an event, ms, may differ by this much, because they do from fold to fold. */
  private static final double EVENT_TOLERANCE_MS = 100;

  private static final String FOLD = "fold";

  private RecordingValidator() {}

  /**
   * What must be equal in a network and in a recording.
   *
   * @param ids identifier of each neuron in the recording; empty texts, or an empty list, if it is not known
   * @param conditions what the trials of each task have in common; empty if it is not known
   * @param alignment empty if it is not known
   * @param durationMs length of a trial; NaN if it need not be equal
   */
  record Content(int neurons, List<String> ids, int tasks, List<String> conditions, Optional<Alignment> alignment, double durationMs) {
    private Content withoutTasks() {
      return new Content(neurons, ids, 0, List.of(), alignment, durationMs);
    }
  }

  /** The event that trials are aligned to, and the beginning of the window, ms after it. */
  record Alignment(String event, double startMs) {}

  /**
   * Reads the recorded activity. Imaged traces have the scale that they have without the held-out fold.
   *
   * @throws ConfigException if the file has another form; the message says which is needed
   */
  static List<SessionTrials> read(RecordingFile file, int heldOutFold) {
    Path recording = file.path();
    try {
      if (file.sessionIfConverted().isEmpty()) {
        return List.of(SessionTrials.of(SpikeTrains.read(recording)));
      }
      SessionTrials first = file.trials(heldOutFold).getFirst();
      return first.part().group().isEmpty() ? List.of(SessionTrials.of(first.read())) : file.trials(heldOutFold);
    } catch (DataFileException e) {
      if (Files.isReadable(recording) && !isComparable(recording)) {
        throw new ConfigException(
            ConversionAdvice.of(recording).orElse(
                recording
                    + ": must be a converted recording, or spikes in the form of spikes.h5. Without a recording, compare uses the mean "
                    + "rates that the network has learned"),
            e);
      }
      throw e;
    }
  }

  /** Whether a file is one of those that can be compared, but damaged or without trials. */
  private static boolean isComparable(Path file) {
    try {
      return Hdf5File.isHdf5(file) && (ConvertedRecording.session(file).isPresent() || ConvertedRecording.hasTrials(file));
    } catch (DataFileException | IOException _) {
      return false;
    }
  }

  /**
   * Checks a recording before anything is computed from it.
   *
   * @param recorded the trials of any of its sessions
   * @param fold fold that was held out, from 1; 0: none
   * @return a note if an event comes at another time than in the trials that the network has learned, so that it cannot explain them
   * @throws ConfigException if it is not what the network has learned
   */
  static Optional<String> requireCompatible(
      StoredNetwork stored, RecordingFile recording, SpikeTrains network, SpikeTrains recorded, int fold) {
    String advice = FitMethod.of(stored.config()).whyNoInputChanges().isEmpty() ? "; a test with `shift` simulates such trials" : "";
    return requireCompatible(stored, recording, network, recorded, fold, true).otherTimes().map(note -> note + advice);
  }

  /**
   * Checks recorded trials in which something differed from the learned ones, and returns the task of the network for each of theirs.
   *
   * @param between whether they are between the tasks; they then belong to the first one
   * @throws ConfigException if the neurons, the times or the tasks are others
   */
  static IntUnaryOperator ofPerturbation(
      StoredNetwork stored, RecordingFile recording, SpikeTrains network, SpikeTrains recorded, boolean between) {
    TrialDescriptions trials = requireCompatible(stored, recording, network, recorded, 0, false);
    if (between) {
      return _ -> 0;
    }
    List<String> learned = trials.learned().map(RecordedTrials::conditions).orElse(List.of());
    List<String> compared = trials.compared().map(RecordedTrials::conditions).orElse(List.of());
    if (learned.isEmpty() || compared.isEmpty()) {
      return task -> task;
    }
    return task -> {
      int same =
          learned.stream().map(EarlierRecordings::comparableLabel).toList().indexOf(EarlierRecordings.comparableLabel(compared.get(task)));
      if (same < 0) {
        throw new ConfigException(
            "%s: has trials with \"%s\", and the network in %s has learned %s; convert with the same `by`".formatted(
                recording, compared.get(task), stored.path(), String.join(", ", learned)));
      }
      return same;
    };
  }

  /**
   * What is known of the trials.
   *
   * @param learned the trials that the network has learned
   * @param compared the trials of the recording
   */
  private record TrialDescriptions(Optional<RecordedTrials> learned, Optional<RecordedTrials> compared) {
    Optional<String> otherTimes() {
      if (learned.isEmpty() || compared.isEmpty()) {
        return Optional.empty();
      }
      return compared.get().events().entrySet().stream().flatMap(event -> {
        double[] times = learned.get().events().getOrDefault(event.getKey(), new double[0]);
        return IntStream.range(0, Math.min(times.length, event.getValue().length))
            .mapToDouble(task -> event.getValue()[task] - times[task])
            .filter(laterMs -> Math.abs(laterMs) > EVENT_TOLERANCE_MS)
            .mapToObj(
                laterMs -> String.format(
                    Locale.ROOT,
                    "%s comes %.0f ms %s than in the trials that the network has learned",
                    event.getKey(), Math.abs(laterMs), laterMs > 0 ? "later" : "earlier"));
      }).findFirst();
    }
  }

  private static TrialDescriptions requireCompatible(
      StoredNetwork stored, RecordingFile recording, SpikeTrains network, SpikeTrains recorded, int fold, boolean sameTasks) {
    Path directory = stored.path();
    Optional<Session> session = recording.sessionIfConverted();
    Provenance provenance = stored.provenance();
    InitSources sources = Objects.requireNonNullElse(provenance.sources(), new InitSources());
    boolean someRows = sources.rows != null;
    Optional<RecordedTrials> trials = RecordedTrials.in(directory.resolve(ExperimentFiles.RATES));
    Optional<RecordedTrials> compared = session.map(known -> TrialEvents.describe(recording.path(), known));
    Content ofNetwork =
        new Content(
            network.neurons(), ids(NeuronAttributes.ofRecorded(directory, network.neurons())), network.tasks(),
            trials.map(RecordedTrials::conditions).filter(known -> known.size() == network.tasks()).orElse(List.of()),
            trials.map(known -> new Alignment(known.event(), known.startMs())), someRows ? Double.NaN : network.periodMs());
    Content ofRecording =
        session.map(known -> content(known, compared.orElseThrow()))
            .orElseGet(() -> new Content(recorded.neurons(), List.of(), recorded.tasks(), List.of(), Optional.empty(), Double.NaN));
    Optional<String> reason =
        difference(ofNetwork, sameTasks ? ofRecording : ofRecording.withoutTasks(), session.isPresent() && sources.neuronMap == null);
    if (reason.isEmpty() && session.isPresent()) {
      reason = otherSession(LearnedRecording.sessions(provenance), session.get(), fold);
    }
    if (reason.isPresent()) {
      throw new ConfigException(
          "%s: cannot be compared with the network in %s, because %s".formatted(recording, directory, reason.get()));
    }
    return new TrialDescriptions(trials, compared);
  }

  private static Content content(Session session, RecordedTrials trials) {
    return new Content(
        session.neurons().rows(), ids(session.neurons()), session.tasks().size(), trials.conditions(),
        Optional.of(new Alignment(trials.event(), trials.startMs())), 1000 * session.timing().rows() * session.timing().binWidthS());
  }

  private static List<String> ids(AttributeTable neurons) {
    return neurons.has(ID) ? IntStream.range(0, neurons.rows()).mapToObj(row -> neurons.text(ID, row)).toList() : List.of();
  }

  /**
   * Says what differs so much that numbers of neurons, tasks or bins mean something else; empty if nothing does.
   *
   * @param allNeurons whether the network has no other neurons than those of the recording that it has learned
   */
  static Optional<String> difference(Content network, Content recording, boolean allNeurons) {
    if (recording.neurons() > network.neurons() || allNeurons && recording.neurons() < network.neurons()) {
      return Optional.of("it has %d neurons, and the network %d".formatted(recording.neurons(), network.neurons()));
    }
    for (int neuron = 0; neuron < Math.min(network.ids().size(), recording.ids().size()); neuron++) {
      String id = network.ids().get(neuron);
      if (!id.isEmpty() && !id.equals(recording.ids().get(neuron))) {
        return Optional.of(
            "it has other neurons: number %d is unit %s, and has learned unit %s in the network".formatted(
                neuron + 1, recording.ids().get(neuron), id));
      }
    }
    if (recording.tasks() > network.tasks()) {
      return Optional.of("it has %d conditions, and the network %d".formatted(recording.tasks(), network.tasks()));
    }
    for (int task = 0; task < Math.min(network.conditions().size(), recording.conditions().size()); task++) {
      if (!EarlierRecordings.comparableLabel(network.conditions().get(task))
          .equals(EarlierRecordings.comparableLabel(recording.conditions().get(task)))) {
        return Optional.of(
            "it has other conditions: number %d is \"%s\", and \"%s\" in the network".formatted(
                task + 1, recording.conditions().get(task), network.conditions().get(task)));
      }
    }
    if (Math.abs(network.durationMs() - recording.durationMs()) > DURATION_TOLERANCE_MS) {
      return Optional.of(
          "its trials last %s s, and those of the network %s s".formatted(seconds(recording.durationMs()), seconds(network.durationMs())));
    }
    if (network.alignment().isPresent() && recording.alignment().isPresent() && !network.alignment().equals(recording.alignment())) {
      return Optional.of(
          "its trials begin at %s, and those of the network at %s".formatted(
              text(recording.alignment().get()), text(network.alignment().get())));
    }
    return Optional.empty();
  }

  private static String text(Alignment alignment) {
    return alignment.event() + (alignment.startMs() < 0 ? " " : " +") + seconds(alignment.startMs()) + " s";
  }

  private static String seconds(double ms) {
    return ValueText.plain(Math.rint(ms) / 1000);
  }

  /**
   * Says why a recording is of another session than those that a network has learned, or divides its trials otherwise; empty if neither is
   * known.
   */
  static Optional<String> otherSession(List<Session> learned, Session session, int fold) {
    if (learned.stream().allMatch(known -> RecordingIdentity.haveSameContent(known, session))) {
      return Optional.empty();
    }
    Set<String> files = digests(session);
    if (learned.stream().map(RecordingValidator::digests)
        .allMatch(known -> !known.isEmpty() && known.stream().noneMatch(files::contains))) {
      return Optional.of("it was converted from other files than the recording that the network has learned");
    }
    if (fold > 0 && learned.stream().anyMatch(known -> dividesOtherwise(known, session))) {
      return Optional.of(
          "its trials are divided into other folds, so the network has learned some of fold " + fold
              + "; convert with the same options for folds, and the same `by` and `keep_trials`");
    }
    return Optional.empty();
  }

  /**
   * Whether a trial that both have is in another fold. Trials are recognised by their beginning, and by their order if they have the same
   * one, as trials with clocks of their own do.
   */
  private static boolean dividesOtherwise(Session learned, Session session) {
    Map<String, String> folds = folds(learned, "");
    return folds(session, "1").entrySet().stream()
        .anyMatch(trial -> folds.containsKey(trial.getKey()) && !Objects.equals(folds.get(trial.getKey()), trial.getValue()));
  }

  /** {@code undivided}: the fold of the used trials if the recording has no folds. A comparison reads them all as fold 1. */
  static Map<String, String> folds(Session session, String undivided) {
    AttributeTable trials = session.trials();
    Map<String, String> folds = new HashMap<>();
    Map<String, Integer> occurrences = new HashMap<>();
    for (int trial = 0; trial < trials.rows(); trial++) {
      String start = trials.textOr(TrialEvents.START, trial, "");
      int occurrence = occurrences.merge(start, 1, Integer::sum);
      boolean used = !trials.textOr("task", trial, "").isEmpty();
      String fold = used && !trials.has(FOLD) ? undivided : trials.textOr(FOLD, trial, "");
      if (!fold.isEmpty()) {
        folds.put(start + " #" + occurrence, fold);
      }
    }
    return folds;
  }

  /** Digests of the files that a recording was converted from, without those that say nothing of the session. */
  private static Set<String> digests(Session session) {
    Set<String> digests = new HashSet<>();
    try {
      JsonNode files = new ObjectMapper().readTree(session.provenance()).at("/files");
      StreamSupport.stream(files.spliterator(), false)
          .filter(file -> !file.at("/file").asText().endsWith(SORTER_SETTINGS))
          .forEach(file -> digests.add(file.at("/sha256").asText()));
    } catch (JsonProcessingException _) {
      return Set.of(); // written by another program
    }
    return digests;
  }
}
