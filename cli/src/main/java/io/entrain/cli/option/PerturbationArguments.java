package io.entrain.cli.option;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code perturb} that say what is changed. */
public final class PerturbationArguments {
  @Option(
      names = "--silence",
      paramLabel = "EXPR",
      description = "Show the effect of silencing neurons, such as \"area == 'ALM'\", \"neuron <= 100\" or 10%%. Columns are those of "
          + "neurons.csv, and neuron, excitatory, feedforward.")
  @Nullable
  String silence;

  @Option(
      names = "--drive",
      paramLabel = "EXPR:CURRENT",
      description = "Show the effect of a current into neurons, such as \"area == 'ALM': 0.2\"; the threshold is 1.")
  @Nullable
  String drive;

  @Option(
      names = "--cut",
      paramLabel = "EXPR",
      description = "Show the effect of switching synapses off, such as \"from.area == 'TH' && to.area == 'ALM'\".")
  @Nullable
  String cut;

  @Option(
      names = "--shift",
      paramLabel = "EVENT:TIME",
      description = "Show the effect of an event that comes later or earlier than in the training trials, such as \"go: 300ms\" or "
          + "\"go: -200ms\".")
  @Nullable
  String shift;

  @Option(
      names = "--strength",
      paramLabel = "EVENT:SHARE",
      description = "Show the effect of a weaker event, such as \"cue: 50%%\", or of leaving it out: \"cue: 0%%\".")
  @Nullable
  String strength;

  @Option(
      names = "--mix",
      paramLabel = "CONDITION:SHARE,...",
      description = "Show what the network does in a condition between those it has learned, such as \"left: 75%%, right: 25%%\".")
  @Nullable
  String mix;

  @Option(
      names = "--perturbations",
      paramLabel = "FILE",
      description = "Test several of these, one for each row of a CSV file with the columns name, silence, drive, cut, from, to, "
          + "shift, strength, mix.")
  @Nullable
  public Path file;

  @Option(
      names = "--recording",
      paramLabel = "FILE",
      description = "The converted recording that the network has learned, if it was moved. The ranges need it.")
  @Nullable
  public Path recording;

  @Option(
      names = "--controls",
      paramLabel = "N",
      converter = OptionConverters.NotNegative.class,
      defaultValue = "0",
      description = "Do the same to N random sets of other neurons, of the same size and mean rate (default: ${DEFAULT-VALUE}).")
  public int controls;

  /** Values of the options that say what is changed, by the names of the columns of the file. */
  public Map<String, String> changes() {
    Map<String, String> changes = new LinkedHashMap<>();
    put(changes, "silence", silence);
    put(changes, "drive", drive);
    put(changes, "cut", cut);
    put(changes, "shift", shift);
    put(changes, "strength", strength);
    put(changes, "mix", mix);
    return changes;
  }

  private static void put(Map<String, String> changes, String name, @Nullable String value) {
    if (value != null) {
      changes.put(name, value);
    }
  }

  public boolean given() {
    return file != null || !changes().isEmpty();
  }
}
