package io.entrain.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.client.ControlException.Kind;
import io.entrain.result.provenance.SentDirectory;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Selects a run: by its name, by its data directory, or because it is the only one. */
public final class RunChoice {
  private static final Set<String> ENDED = Set.of("completed", "stopped", "cancelled", "failed", "lost");
  private static final Pattern NAME = Pattern.compile("[0-9]{8}-[0-9]{6}-[0-9a-f]{8}");
  private static final int MAX_LISTED = 20;

  private RunChoice() {}

  /**
   * Returns the name of the selected run. If several match, takes the only one that has not ended.
   *
   * @param named name of a run, or a data directory as given to {@code submit}; null: any run
   * @throws ControlException if no run matches, or more than one; the message lists the runs
   */
  public static String of(ControlClient client, @Nullable String named) {
    return of(client, named, false);
  }

  /** As {@link #of}, if only the data directory matters: of several runs of one directory, takes the last one that was submitted. */
  public static String ofDirectory(ControlClient client, @Nullable String named) {
    return of(client, named, true);
  }

  private static String of(ControlClient client, @Nullable String named, boolean anyOfDirectory) {
    if (named != null && NAME.matcher(named).matches()) {
      return named;
    }
    // The files of another person's directory must be asked for by name.
    List<JsonNode> runs = runs(client, named == null ? "" : "&directory=" + ControlClient.value(named)).stream()
        .filter(run -> named != null || !anyOfDirectory || !run.path("directory").asText().startsWith(SentDirectory.PERSONAL)).toList();
    List<JsonNode> open = runs.stream().filter(run -> !ended(run.path("state").asText())).toList();
    List<JsonNode> matching = open.isEmpty() ? runs : open;
    if (matching.size() == 1) {
      return matching.getFirst().path("id").asText();
    }
    if (anyOfDirectory && matching.stream().map(run -> run.path("directory")).distinct().count() == 1) {
      return Collections.max(matching, Comparator.comparing(run -> Instant.parse(run.path("submitted").asText()))).path("id").asText();
    }
    if (!matching.isEmpty()) {
      String of = named == null ? "" : " of " + named;
      throw new ControlException(
          Kind.BAD_INPUT, "which run" + of + "? There are " + matching.size() + "; give the name of one of them:" + list(matching));
    }
    List<JsonNode> others = named == null ? List.of() : runs(client, "");
    String instead = others.isEmpty() ? "the cluster has no runs" : "there are:" + list(others);
    throw new ControlException(
        Kind.REFUSED, named == null ? "there is no run" : "there is no run with the name or data directory '" + named + "'; " + instead);
  }

  private static List<JsonNode> runs(ControlClient client, String query) {
    return StreamSupport.stream(RunList.of(client, query).path("runs").spliterator(), false).toList();
  }

  /** The latest runs, one per line. */
  private static String list(List<JsonNode> runs) {
    int hidden = Math.max(0, runs.size() - MAX_LISTED);
    String lines =
        runs.stream()
            .skip(hidden)
            .map(run -> "\n  %s  %-10s  %s".formatted(run.path("id").asText(), run.path("state").asText(), run.path("directory").asText()))
            .collect(Collectors.joining());
    return hidden == 0 ? lines : lines + "\n  and " + hidden + " earlier ones; 'entrain list' shows all";
  }

  public static boolean ended(String state) {
    return ENDED.contains(state);
  }
}
