package io.entrain.cli;

import io.entrain.request.Section;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Layout;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Divides the options in the help of a command by their {@link Section}: what people use first comes first. */
final class HelpSections {
  private static final String OTHER = "Other options";

  /** The sections that come last, in this order. */
  private static final List<String> LAST = List.of("Hardware", "On a cluster", "Connection to the cluster", OTHER);

  /** The footer of each command has its examples. */
  private static final List<String> EXAMPLES = List.of(UsageMessageSpec.SECTION_KEY_FOOTER_HEADING, UsageMessageSpec.SECTION_KEY_FOOTER);

  /** A command with more options gets sections. */
  private static final int MAX_PLAIN_OPTIONS = 12;

  private HelpSections() {}

  /** Divides the options of a command that has many and names sections for them, and puts its examples before them. */
  static void addTo(CommandSpec command) {
    if (command.options().size() > MAX_PLAIN_OPTIONS && !command.options().stream().map(HelpSections::title).allMatch(LAST::contains)) {
      UsageMessageSpec usage = command.usageMessage().abbreviateSynopsis(true).parameterListHeading("%nArguments:%n");
      usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpSections::text);
      List<String> order = new ArrayList<>(usage.sectionKeys());
      order.removeAll(EXAMPLES);
      order.addAll(order.indexOf(UsageMessageSpec.SECTION_KEY_DESCRIPTION) + 1, EXAMPLES);
      usage.sectionKeys(order);
    }
  }

  private static String title(OptionSpec option) {
    String title = OTHER;
    if (option.userObject() instanceof Field declared) {
      for (Field field : declared.getDeclaringClass().getDeclaredFields()) {
        Section section = field.getAnnotation(Section.class);
        title = section == null ? title : section.value();
        if (field.equals(declared)) {
          break;
        }
      }
    }
    return title;
  }

  private static String text(Help help) {
    List<OptionSpec> options = help.commandSpec().options();
    Map<String, List<OptionSpec>> sections =
        options.stream().collect(Collectors.groupingBy(HelpSections::title, LinkedHashMap::new, Collectors.toList()));
    Comparator<String> order = Comparator.comparingInt(title -> title.equals(Section.MAIN) ? -2 : LAST.indexOf(title));
    return sections.entrySet().stream().sorted(Map.Entry.comparingByKey(order)).map(section -> {
      Layout layout = help.createDefaultLayout(options, List.of(), help.colorScheme());
      layout.addOptions(section.getValue(), help.parameterLabelRenderer());
      return String.format("%n%s:%n%s", section.getKey(), layout);
    }).collect(Collectors.joining());
  }
}
