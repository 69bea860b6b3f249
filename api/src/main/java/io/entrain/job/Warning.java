package io.entrain.job;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Something that users must know before they rely on a result. The job has continued.
 *
 * @param kind what it is about; programs decide by this, because the wording of messages may change
 * @param message a line of text, in which the names of options stand between backticks
 * @param paragraphs the same text, divided for a screen. The division is neither stored nor compared
 */
public record Warning(Kind kind, String message, @JsonIgnore List<String> paragraphs) {
  /** What a warning is about. Later releases may add kinds. */
  public enum Kind {
    /** Parameters, files, hardware or the course of the training, such as a damaged checkpoint for which an earlier one is used. */
    RUN,
    /** The recording, or the choice of its units and trials. */
    RECORDING,
    /** The recording can be read in another way, too. The data stay as they are, and the message names the option for the other way. */
    AMBIGUOUS_RECORDING,
    /** The events of the trials, or their times. */
    EVENTS,
    /** Couplings between neurons were not estimated, were weakened, or their signs are not known. */
    COUPLINGS,
    /** What an import has assumed or left out. */
    IMPORT,
    /** The neurons hardly fire, so the network will not learn. */
    SILENT_NETWORK,
    /** The neurons fire in synchrony, so the network will not learn. */
    SYNCHRONY,
    /**
     * The directory does not record enough to check an option, to know the held-out trials, or to repeat its targets; or several methods
     * have made its networks.
     */
    UNKNOWN_PROVENANCE,
    /** The network cannot be compared with the recording. */
    NOT_COMPARED,
    /** Trials of the network vary much less than recorded ones. */
    LOW_VARIABILITY,
    /** Nothing shows that the recording determines the weights, and with them the effects of perturbations. */
    UNDETERMINED_WEIGHTS,
    /** The recording does not support a predicted effect; its verdict has the reason. */
    DOUBTED_EFFECT,
    /** The inputs tell the network its condition all the time, so its recovery from a perturbation says nothing about memory. */
    BUILT_IN_RECOVERY,
    /** The mean rates of some neurons in the network are far off their recorded ones. */
    WRONG_RATES,
    /** The network explains much less of the held-out responses than their denoised baseline. */
    FAILED_FIT,
    /** A stored result describes other weights than the current ones. */
    NOT_CURRENT,
    /** The network was not trained for a shifted event or a mixed condition, or its fit has failed to follow such a shift. */
    UNTRAINED_INPUT,
    /** A recovery may be due to the synapses alone, or the trials go on at another time. */
    DOUBTED_RECOVERY,
    /** A learned stimulation has an effect that the given type of its neurons cannot have. */
    CELL_TYPES
  }

  public Warning {
    message = OptionNames.neutral(message);
    paragraphs = paragraphs.stream().map(OptionNames::neutral).toList();
  }

  @JsonCreator
  public Warning(@JsonProperty("kind") Kind kind, @JsonProperty("message") String message) {
    this(kind, message, List.of(message));
  }

  static Warning ofParagraphs(Kind kind, String... paragraphs) {
    return new Warning(kind, String.join(" ", paragraphs), List.of(paragraphs));
  }

  /** What to do about a doubt: the last paragraph, or the whole message if it is not divided. */
  public String advice() {
    return paragraphs.getLast();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Warning warning && kind == warning.kind && message.equals(warning.message);
  }

  @Override
  public int hashCode() {
    return Objects.hash(kind, message);
  }

  @Override
  public String toString() {
    return "Warning[kind=" + kind + ", message=" + message + "]";
  }
}
