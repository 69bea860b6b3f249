package io.entrain.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Layout;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Sections of the help of commands with many options: what people use first comes first. */
final class HelpSections {
  private static final Map<String, List<Section>> OF_COMMANDS =
      Map.of(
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

  /** Divides the options in the help of a command, if there are sections for it. */
  static void addTo(CommandSpec command) {
    List<Section> sections = OF_COMMANDS.get(command.name());
    if (sections != null) {
      command.usageMessage().sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> text(help, sections));
    }
  }

  private static String text(Help help, List<Section> sections) {
    List<OptionSpec> options = help.commandSpec().options().stream().filter(option -> !option.hidden()).toList();
    Map<String, OptionSpec> byName = options.stream().collect(Collectors.toMap(OptionSpec::longestName, option -> option));
    List<String> listed = sections.stream().flatMap(section -> section.options().stream()).toList();
    Stream<String> others = byName.keySet().stream().filter(name -> !listed.contains(name)).sorted(Comparator.naturalOrder());
    List<Section> all = new ArrayList<>(sections);
    all.add(new Section("Other options", others.toList()));
    return all.stream().map(section -> {
      Layout layout = help.createDefaultLayout(options, List.of(), help.colorScheme());
      layout.addOptions(section.options().stream().map(byName::get).toList(), help.parameterLabelRenderer());
      return String.format("%n%s:%n%s", section.title(), layout);
    }).collect(Collectors.joining());
  }
}
