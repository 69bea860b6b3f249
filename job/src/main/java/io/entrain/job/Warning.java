package io.entrain.job;

import java.util.List;
import java.util.Optional;

/**
 * Something that users must know before they rely on a result. The job has continued.
 *
 * @param kind what it is about; programs decide by this, because the wording of messages may change
 * @param message a line of text, in which the names of options stand between backticks
 */
public record Warning(Kind kind, String message) {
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
    /** Nothing shows that the recording determines the weights. */
    UNDETERMINED_WEIGHTS,
    /** Recorded trials speak against the effect of a perturbation in the network; its verdict has the reason. */
    DOUBTED_EFFECT,
    /** No synapses lead from a perturbation to some neurons, so that its effect on them is zero by construction. */
    ZERO_BY_CONSTRUCTION,
    /** The inputs tell the network its condition after a perturbation, so it has no recovery that would show a memory. */
    BUILT_IN_RECOVERY,
    /** A perturbation has no recovery, because the conditions do not differ after it. */
    NO_RECOVERY,
    /** The mean rates of some neurons in the network are far off their recorded ones. */
    WRONG_RATES,
    /** The network explains much less of the held-out responses than their denoised baseline. */
    FAILED_FIT,
    /** A stored result describes other weights than the current ones, or other trials than those of the last test. */
    NOT_CURRENT,
    /** The network was not trained for a shifted event or a mixed condition, or its fit has failed to follow such a shift. */
    UNTRAINED_INPUT,
    /** A recovery may be due to the synapses alone, or the trials go on at another time. */
    DOUBTED_RECOVERY,
    /** A learned stimulation has an effect that the given type of its neurons cannot have. */
    CELL_TYPES,
    /** The responses change in the course of the session, so that the score depends on how the folds are made. */
    DRIFT,
    /** The network explains less than half of the variance of the wanted outputs of its task. */
    UNSOLVED_TASK,
    /** What the network can know of the variable that its readout decodes, or which trials the readout leaves out. */
    READOUT
  }

  public Warning {
    message = OptionNames.neutral(message);
  }

  /** The first warning of a kind. */
  public static Optional<Warning> first(List<Warning> warnings, Kind kind) {
    return warnings.stream().filter(warning -> warning.kind == kind).findFirst();
  }

  /** The messages that belong to a result. Those about the course of a job do not: another run gives the same result without them. */
  public static List<String> notes(List<Warning> warnings) {
    return warnings.stream().filter(warning -> warning.kind != Kind.RUN).map(Warning::message).toList();
  }
}
