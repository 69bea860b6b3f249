package io.entrain.cli.cluster;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.output.ExitCode;
import io.entrain.cluster.security.AccessList;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.security.AccessToken;
import io.entrain.files.SafeText;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Gives people access to a cluster. */
@Command(
    name = "access",
    description = {
      "Give a person access to a cluster, with a personal token.",
      "The person may list all runs, and submit, control and fetch their own. The directories of others need 'entrain share'.",
      "The person is added to the file 'people' beside the token of the cluster. Copy it to the other nodes; it takes effect at once.",
      "The log of the nodes names the person for each change."
    },
    exitCodeList = {ExitCode.OK_TEXT, "1:there is no such person to remove", ExitCode.BAD_INPUT_TEXT},
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain access anna --read --save anna.token        anna may list runs, and fetch what is shared with her",
      "  entrain access ben                                  prints the token",
      "  entrain access anna --remove"
    })
public final class AccessCommand extends BaseCommand {
  @Parameters(paramLabel = "NAME", description = "Name of the person: letters, digits, '.', '_' and '-'.")
  private String name;

  @Option(names = "--read", description = "The person may not change anything.")
  private boolean read;

  @Option(names = "--all", description = "The person may also control and fetch the runs of others, and drain nodes.")
  private boolean all;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description = "Write the token to a new file that only you can read (default: print it).")
  private @Nullable Path saved;

  @Option(names = "--remove", description = "End the access of the person.")
  private boolean remove;

  @Option(
      names = "--token",
      paramLabel = "FILE",
      description = "File with the token of the cluster (default: $ENTRAIN_TOKEN, or ~/.entrain/token).")
  private @Nullable Path token;

  @Option(
      names = "--people",
      paramLabel = "FILE",
      description = "File with the list of people, for nodes that have this option (default: 'people' beside the token).")
  private @Nullable Path people;

  @Override
  public Integer call() {
    if (read && all) {
      throw new ParameterException(spec().commandLine(), "--read and --all: give only one of them");
    }
    Path file = people == null ? AccessList.fileBeside(ClusterConnection.token(spec(), token)) : people;
    if (remove) {
      boolean removed = AccessList.dismissFrom(file, name);
      err()
          .println("entrain: " + SafeText.printable(name) + (removed ? " has no access any more" : " has no access"));
      return removed ? ExitCode.OK : ExitCode.FAILED;
    }
    if (people == null) {
      AccessToken.readOrCreate(ClusterConnection.token(spec(), token));
    }
    AccessToken created = AccessToken.random();
    if (saved == null) {
      out().println(created.reveal());
    } else {
      created.saveTo(saved);
    }
    AccessList.admitTo(file, name, read ? Level.READ : all ? Level.COMMAND : Level.OWN, created);
    return ExitCode.OK;
  }
}
