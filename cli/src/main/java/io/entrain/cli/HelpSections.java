package io.entrain.cli;

import io.entrain.cli.cluster.SubmitOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Layout;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Sections of the help of commands with many options: what people use first comes first. */
final class HelpSections {
  private static final Section MODEL = new Section(
      "The model", "--events", "--hidden", "--excitatory", "--no-couplings", "--couplings", "--variability", "--no-variability", "--set");
  private static final Section TRAINING = new Section("Training", "--nloops", "--predict");
  private static final Section HARDWARE = new Section("Hardware", "--threads", "--gpu");

  /** The footer of each command has its examples. */
  private static final List<String> EXAMPLES = List.of(UsageMessageSpec.SECTION_KEY_FOOTER_HEADING, UsageMessageSpec.SECTION_KEY_FOOTER);

  private static final Map<String, List<Section>> OF_COMMANDS =
      Map.of(
          "fit",
          List.of(new Section("Main options", "--inputs", "--fold", "--seed", "--format"), MODEL, TRAINING, HARDWARE),
          "cross-validate",
          List.of(new Section("Main options", "--inputs", "--seeds"), MODEL, TRAINING, HARDWARE),
          "perturb",
          List.of(
              new Section("Main options", "--silence", "--drive", "--cut", "--from", "--to"),
              new Section("Other events and conditions", "--shift", "--strength", "--mix"),
              new Section("Trials and controls", "--ntrials", "--controls", "--perturbations"), HARDWARE),
          "compare",
          List.of(new Section("Main options", "--bin", "--fold"), new Section("Other simulated trials", "--perturbation", "--saved-in")),
          "convert", List.of(
              new Section("Trials and units", "--align", "--window", "--by", "--folds", "--trials", "--keep-trials", "--keep-units"),
              new Section("Rates", "--bin", "--smooth"),
              new Section(
                  "How to read the files", "--source-bin", "--time-unit", "--sampling-rate", "--dataset", "--axes", "--values",
                  "--first-number", "--mean-rate")),
          "init", List.of(
              new Section("Parameters", "--set", "--inputs"),
              new Section("Recorded activity", "--rates", "--bin", "--fold", "--train-only", "--hold-out-neurons"),
              new Section("Neurons and synapses", "--excitatory", "--wiring", "--connect", "--static-wiring"),
              new Section("Other targets and inputs", "--targets", "--tasks", "--feedforward-rates", "--sigma", "--keep-external-input"),
              new Section("How files are read", "--dataset", "--rows", "--time-axis", "--neuron-map", "--embed")),
          "train", List.of(
              new Section("How long", "--nloops", "--until", "--patience", "--min-loops"),
              new Section("Checkpoints", "--restore", "--save-best", "--checkpoint-every", "--checkpoint-loops"),
              new Section(
                  "What is measured and shown", "--page", "--validate-every", "--validate-trials", "--correlation-interval", "--monitor"),
              new Section("Hardware", "--gpu", "--threads", "--shards")));

  /** {@code options}: the longest names. */
  private record Section(String title, List<String> options) {
    Section(String title, String... options) {
      this(title, List.of(options));
    }
  }

  private HelpSections() {}

  /** Divides the options in the help of a command, if there are sections for it, and puts its examples before them. */
  static void addTo(CommandSpec command) {
    List<Section> sections = OF_COMMANDS.get(command.name());
    if (sections != null) {
      UsageMessageSpec usage = command.usageMessage().abbreviateSynopsis(true).parameterListHeading("%nArguments:%n");
      usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> text(help, sections));
      List<String> order = new ArrayList<>(usage.sectionKeys());
      order.removeAll(EXAMPLES);
      order.addAll(order.indexOf(UsageMessageSpec.SECTION_KEY_DESCRIPTION) + 1, EXAMPLES);
      usage.sectionKeys(order);
    }
  }

  private static boolean isForCluster(OptionSpec option) {
    return Stream.iterate(option.group(), Objects::nonNull, group -> group.parentGroup())
        .anyMatch(group -> SubmitOptions.HEADING.equals(group.heading()));
  }

  private static String text(Help help, List<Section> sections) {
    List<OptionSpec> options = help.commandSpec().options().stream().filter(option -> !option.hidden()).toList();
    Map<String, OptionSpec> byName = options.stream().collect(Collectors.toMap(OptionSpec::longestName, option -> option));
    List<String> listed = sections.stream().flatMap(section -> section.options().stream()).toList();
    Map<Boolean, List<String>> others = options.stream().filter(option -> !listed.contains(option.longestName()))
        .sorted(Comparator.comparing(OptionSpec::longestName))
        .collect(Collectors.partitioningBy(HelpSections::isForCluster, Collectors.mapping(OptionSpec::longestName, Collectors.toList())));
    List<Section> all = new ArrayList<>(sections);
    all.add(new Section("On a cluster", others.getOrDefault(true, List.of())));
    all.add(new Section("Other options", others.getOrDefault(false, List.of())));
    return all.stream().filter(section -> !section.options().isEmpty()).map(section -> {
      Layout layout = help.createDefaultLayout(options, List.of(), help.colorScheme());
      layout.addOptions(section.options().stream().map(byName::get).toList(), help.parameterLabelRenderer());
      return String.format("%n%s:%n%s", section.title(), layout);
    }).collect(Collectors.joining());
  }
}
