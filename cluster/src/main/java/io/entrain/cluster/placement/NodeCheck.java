package io.entrain.cluster.placement;

import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import io.entrain.cluster.run.store.SharedDirectoryProbe.Reading;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes have answered to the question whether they see a directory and can write there. They look for a file that the leading node
 * has written ({@link SharedDirectoryProbe}). Times are those of a monotonic clock. Not thread-safe.
 */
final class NodeCheck {
  /** A node that has not answered within this time is not waited for, and is asked again. */
  static final Duration MAX_ANSWER_TIME = Duration.ofSeconds(3);

  private final String directory;
  private final String nonce;
  private final Duration visibilityTimeout;
  private final Map<String, Question> questions = new TreeMap<>();

  private static final class Question {
    final Duration firstAsked;
    Duration lastAsked;
    boolean open;
    @Nullable
    Reading reading;

    Question(Duration now) {
      firstAsked = now;
      lastAsked = now;
    }
  }

  /** {@code visibilityTimeout}: how long it may take until a node sees the file. */
  NodeCheck(String directory, String owner, Duration visibilityTimeout) {
    this.directory = directory;
    this.visibilityTimeout = visibilityTimeout;
    nonce = nonceOf(owner);
  }

  /** The name and content of the file of a run or a node. A later leading node reuses it, so a node that dies leaves no files behind. */
  static String nonceOf(String owner) {
    return UUID.nameUUIDFromBytes(owner.getBytes(StandardCharsets.UTF_8)).toString().replace("-", "");
  }

  String directory() {
    return directory;
  }

  String nonce() {
    return nonce;
  }

  Effect ask(Member node, Duration now) {
    Question question = questions.computeIfAbsent(node.name(), _ -> new Question(now));
    question.lastAsked = now;
    question.open = true;
    return new Effect.Ask(node, this);
  }

  void answered(ShardProtocol.Probed answer) {
    Question question = questions.get(answer.facts().name());
    if (question != null && answer.nonce().equals(nonce)) {
      question.open = false;
      question.reading = answer.reading();
    }
  }

  void forget(String node) {
    questions.remove(node);
  }

  /** Lets the nodes that could use the directory show that they are still alive. */
  void renew() {
    questions.keySet().removeIf(this::isConfirmed);
  }

  /** Whether a node must be asked, for the first time or again. */
  boolean isDue(String node, Duration now) {
    Question question = questions.get(node);
    return question == null || (!isConfirmed(node) && hasPassed(MAX_ANSWER_TIME, question.lastAsked, now));
  }

  /** Whether no further answer is waited for. */
  boolean isSettled(Duration now) {
    return questions.values().stream().noneMatch(question -> question.open && !hasPassed(MAX_ANSWER_TIME, question.lastAsked, now));
  }

  Optional<Reading> reading(String node) {
    return Optional.ofNullable(questions.get(node)).map(question -> question.reading);
  }

  boolean isConfirmed(String node) {
    return reading(node).filter(reading -> reading.obstacle().isEmpty()).isPresent();
  }

  boolean isSilent(String node, Duration now) {
    Question question = questions.get(node);
    return question != null && question.reading == null && hasPassed(MAX_ANSWER_TIME, question.firstAsked, now);
  }

  /** Why a node cannot use the directory; empty if it can, or if the file may still appear. */
  Optional<String> obstacle(String node, Duration now) {
    Question question = questions.get(node);
    if (question == null || question.reading == null) {
      return Optional.empty();
    }
    return question.reading.found() || hasPassed(visibilityTimeout, question.firstAsked, now)
        ? question.reading.obstacle()
        : Optional.empty();
  }

  private static boolean hasPassed(Duration time, Duration since, Duration now) {
    return now.minus(since).compareTo(time) >= 0;
  }
}
