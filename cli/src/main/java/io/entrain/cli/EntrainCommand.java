package io.entrain.cli;

import io.entrain.cli.cluster.AccessCommand;
import io.entrain.cli.cluster.CertsCommand;
import io.entrain.cli.cluster.ClientCommand;
import io.entrain.cli.cluster.DirectoryCommands;
import io.entrain.cli.cluster.FetchCommand;
import io.entrain.cli.cluster.LinkCommand;
import io.entrain.cli.cluster.NodeCommand;
import io.entrain.cli.cluster.NodesCommand;
import io.entrain.cli.cluster.OperationCommand;
import io.entrain.cli.cluster.PriorityCommand;
import io.entrain.cli.cluster.ShowCommands;
import io.entrain.cli.cluster.SubmitCommand;
import io.entrain.cli.command.DevicesCommand;
import io.entrain.cli.command.ExampleCommand;
import io.entrain.cli.command.JobCommand;
import io.entrain.cli.command.PageCommand;
import io.entrain.cli.command.ParamCommand;
import io.entrain.cli.command.PlanCommand;
import io.entrain.cli.command.PlotCommand;
import io.entrain.cli.command.QuickstartCommand;
import io.entrain.cli.command.ReportCommand;
import io.entrain.cli.command.ShellCommand;
import io.entrain.cli.command.TrainCommand;
import io.entrain.cli.command.VerifyCommand;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.Logging;
import io.entrain.request.AnalyseRequest;
import io.entrain.request.CompareRequest;
import io.entrain.request.ConvertRequest;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.EmbedRequest;
import io.entrain.request.ExportRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.ImportRequest;
import io.entrain.request.InitRequest;
import io.entrain.request.InspectRequest;
import io.entrain.request.PerturbRequest;
import io.entrain.request.ReportRequest;
import io.entrain.request.Request;
import io.entrain.request.ResultsRequest;
import io.entrain.request.RewireRequest;
import io.entrain.request.SweepRequest;
import io.entrain.request.TestRequest;
import io.entrain.request.TrainTaskRequest;
import io.entrain.result.provenance.Release;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The {@code entrain} command. Its subcommands do the work. */
@Command(
    name = "entrain",
    description = "Entrain trains recurrent spiking networks to reproduce recorded neural activity.",
    mixinStandardHelpOptions = true,
    versionProvider = EntrainCommand.Version.class,
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footerHeading = "%n",
    footer = {
      "New here?      entrain quickstart --recording",
      "Options:       entrain COMMAND --help",
      "All commands:  entrain help all"
    })
final class EntrainCommand implements Runnable, BaseCommand.Root {
  /** All commands, in the order in which users need them. The first group is the main path. */
  private static final List<Group> GROUPS =
      List.of(
          new Group(
              "Fit a recording or a task", QuickstartCommand.class, InspectRequest.class, ConvertRequest.class, FitRequest.class,
              CrossValidateRequest.class, TrainTaskRequest.class, PerturbRequest.class, ReportRequest.class),
          new Group(
              "Work step by step", PlanCommand.class, InitRequest.class, TrainCommand.class, TestRequest.class, CompareRequest.class,
              AnalyseRequest.class, EmbedRequest.class, SweepRequest.class, PlotCommand.class, PageCommand.class, RewireRequest.class,
              ExportRequest.class, ImportRequest.class, ResultsRequest.class, ParamCommand.class, ShellCommand.class, ExampleCommand.class),
          new Group(
              "Run a cluster", NodeCommand.class, CertsCommand.class, AccessCommand.class, NodesCommand.class, NodesCommand.Drain.class),
          new Group(
              "Train on a cluster", SubmitCommand.class, PriorityCommand.class, ShowCommands.ListRuns.class, ShowCommands.Status.class,
              ShowCommands.Watch.class,
              ShowCommands.Logs.class, FetchCommand.class, DirectoryCommands.ListDirectories.class, DirectoryCommands.ShareDirectory.class,
              DirectoryCommands.Remove.class, LinkCommand.class, OperationCommand.Pause.class, OperationCommand.Resume.class,
              OperationCommand.Checkpoint.class,
              OperationCommand.Stop.class, OperationCommand.Cancel.class),
          new Group("Installation", VerifyCommand.class, DevicesCommand.class, Completion.class));

  /** The width of the help without a terminal, and in a wide one. */
  static final int MAX_HELP_WIDTH = 100;

  private static final int NAME_WIDTH = 17;
  private static final int INDENT = 2;

  private record Group(String title, List<Class<?>> commands) {
    Group(String title, Class<?>... commands) {
      this(title, List.of(commands));
    }
  }

  @Spec
  private CommandSpec spec;

  private boolean debug;

  private final Map<String, String> environment;

  private EntrainCommand(Map<String, String> environment) {
    this.environment = environment;
  }

  @Option(
      names = "--debug",
      scope = ScopeType.INHERIT,
      description = "Show the stack trace of an error, and how many threads simulate.")
  void setDebug(boolean wanted) {
    debug = wanted;
    if (wanted) {
      Logging.showChoiceOfThreads();
    }
  }

  /** The command with all its subcommands. {@code environment}: environment variables. */
  static CommandLine line(Map<String, String> environment) {
    return line(environment, GROUPS.stream().flatMap(group -> group.commands.stream()).toList());
  }

  /**
   * The command for some arguments. If they begin with a subcommand, it has no others, because to describe them takes longer than most
   * commands need.
   */
  static CommandLine line(Map<String, String> environment, String[] args) {
    return GROUPS.stream().flatMap(group -> group.commands.stream())
        .filter(command -> args.length > 0 && name(command).equals(args[0]))
        .filter(command -> command != Completion.class).findFirst() // which lists all others
        .map(command -> line(environment, List.of(command))).orElseGet(() -> line(environment));
  }

  private static String name(Class<?> command) {
    return command.getAnnotation(Command.class).name();
  }

  private static CommandLine line(Map<String, String> environment, List<Class<?>> commands) {
    CommandLine line = new CommandLine(new EntrainCommand(environment));
    for (Class<?> type : commands) {
      CommandLine command = command(type);
      complete(command.getCommandSpec());
      line.addSubcommand(command);
    }
    line.addSubcommand(new ShowHelp());
    line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> commandList(help, false));
    return line;
  }

  /** {@code type}: a command or a request. */
  private static CommandLine command(Class<?> type) {
    if (type == ReportRequest.class) {
      return new CommandLine(new ReportCommand());
    }
    return Request.class.isAssignableFrom(type)
        ? new JobCommand(Request.create(type.asSubclass(Request.class))).line()
        : new CommandLine(type);
  }

  /** Adds what all commands have in common. */
  private static void complete(CommandSpec command) {
    command.mixinStandardHelpOptions(true).versionProvider(new Version());
    UsageMessageSpec help = command.usageMessage();
    help.exitCodeListHeading("%nExit codes:%n").exitCodeList(ExitCode.of(command, command.userObject() instanceof ClientCommand));
    if (help.footerHeading().isEmpty()) {
      help.footerHeading("%nExample:%n");
    }
    help.sectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, EntrainCommand::footer);
    HelpSections.addTo(command);
  }

  /** Indented lines are commands. They are not wrapped in a narrow terminal, so that they can be copied. */
  private static String footer(Help help) {
    UsageMessageSpec usage = help.commandSpec().usageMessage();
    StringBuilder text = new StringBuilder();
    for (String line : usage.footer()) {
      int width = line.startsWith(" ") ? MAX_HELP_WIDTH : usage.width();
      Help.join(help.ansi(), width, usage.adjustLineBreaksForWideCJKCharacters(), new String[] {line}, text);
    }
    return text.toString();
  }

  /** {@code all}: whether each command is described, and not only those of the main path. */
  private static String commandList(Help help, boolean all) {
    StringBuilder text = new StringBuilder();
    for (Group group : GROUPS) {
      List<CommandSpec> members = group.commands.stream().map(EntrainCommand::name).map(help.commandSpec().subcommands()::get)
          .map(CommandLine::getCommandSpec).toList();
      text.append(String.format("%n%s:%n", group.title))
          .append(all || group.equals(GROUPS.getFirst()) ? table(help, members) : names(help, members));
    }
    return text.toString();
  }

  private static TextTable names(Help help, List<CommandSpec> commands) {
    TextTable table =
        TextTable.forColumns(help.colorScheme(), new Column(help.commandSpec().usageMessage().width(), INDENT, Overflow.WRAP));
    table.indentWrappedLines = 0;
    table.addRowValues(commands.stream().map(CommandSpec::name).collect(Collectors.joining(", ")));
    return table;
  }

  private static TextTable table(Help help, List<CommandSpec> commands) {
    int width = help.commandSpec().usageMessage().width();
    TextTable table =
        TextTable.forColumns(
            help.colorScheme(),
            new Column(NAME_WIDTH, INDENT, Overflow.SPAN),
            new Column(width - NAME_WIDTH, INDENT, Overflow.WRAP));
    for (CommandSpec spec : commands) {
      table.addRowValues(help.colorScheme().commandText(spec.name()), help.colorScheme().text(spec.usageMessage().description()[0]));
    }
    return table;
  }

  @Override
  public Map<String, String> environment() {
    return environment;
  }

  boolean debug() {
    return debug;
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "a command is missing");
  }

  /** Provides the output of {@code --version}. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {Release.signature(), "Java ${java.version} on ${os.name} ${os.arch}"};
    }
  }

  /** Prints the help of a command, or a line for each one. */
  @Command(name = "help", helpCommand = true, description = "Show the help of a command.")
  static final class ShowHelp implements Runnable {
    @Spec
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help message and exit.")
    boolean ownHelp;

    @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "A command, or 'all' for a line about each one.")
    private @Nullable String name;

    @Override
    public void run() {
      CommandLine root = spec.root().commandLine();
      boolean all = "all".equals(name);
      CommandLine shown = name == null || all ? root : root.getSubcommands().get(name);
      if (shown == null) {
        throw new ParameterException(root, "Unknown subcommand '" + name + "'.");
      }
      root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> commandList(help, all));
      shown.usage(root.getOut());
    }
  }

  /** Prints a completion script for shells. */
  @Command(
      name = "completion",
      description = "Print a completion script for bash and zsh.",
      exitCodeList = {ExitCode.OK_TEXT, ExitCode.BAD_INPUT_TEXT},
      footer = "  source <(entrain completion)")
  static final class Completion implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
      CommandSpec root = spec.root();
      spec.commandLine().getOut().println(AutoComplete.bash(root.name(), root.commandLine()));
    }
  }
}
