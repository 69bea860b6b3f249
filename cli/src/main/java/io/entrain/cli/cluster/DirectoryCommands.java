package io.entrain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.TextTable;
import io.entrain.client.DirectorySender;
import io.entrain.files.SafeText;
import java.util.UUID;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands with which people look after their directories on a cluster. */
public final class DirectoryCommands {
  private static final String PATH = "/api/v1/directories";

  private DirectoryCommands() {}

  private static String people(JsonNode directory) {
    return directory.path("shared_with").valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
  }

  /** Lists directories. */
  @Command(
      name = "directories",
      description = {"List your directories on a cluster, with their sizes.",
        "These are the ones that you have sent, or that your jobs have created."},
      footer = "  entrain directories --all")
  public static final class ListDirectories extends ClientCommand {
    @Option(names = "--all", description = "List those of everybody.")
    private boolean all;

    @Override
    public Integer call() {
      print(connect().get(PATH + (all ? "?all=1" : "")), answer -> {
        TextTable table = new TextTable("DIRECTORY", "SIZE", "SHARED WITH");
        for (JsonNode directory : answer.path("directories")) {
          table.add(
              SafeText.printableWords(directory.path("name").asText()), DirectorySender.size(directory.path("bytes").asLong()),
              people(directory));
        }
        table.lines().forEach(out()::println);
        out().println(DirectorySender.size(answer.path("free_bytes").asLong()) + " are free");
      });
      return ExitCode.OK;
    }
  }

  /** Removes a directory. */
  @Command(
      name = "remove",
      description = {"Delete one of your directories on a cluster, with its runs.",
        "Its checkpoints are lost unless you have fetched them. Local files stay."},
      exitCodeList = "1:there is no such directory, or a run that has not ended uses it",
      footer = "  entrain remove my-data")
  public static final class Remove extends ClientCommand {
    @Parameters(paramLabel = "DIR", description = "The directory, as 'entrain directories' names it.")
    private String directory;

    @Override
    public Integer call() {
      JsonNode removed =
          connect().post(PATH + "/remove", UUID.randomUUID().toString(), JsonNodeFactory.instance.objectNode().put("directory", directory));
      int runs = removed.path("runs").asInt();
      print(removed, _ -> out().println("removed " + directory + " and " + runs + (runs == 1 ? " run" : " runs")));
      return ExitCode.OK;
    }
  }

  /** Shares a directory. */
  @Command(
      name = "share",
      description = {"Let another person fetch one of your directories, and submit runs in it.",
        "That person names it @YOU/DIR. A token of 'access --read' can only fetch it.",
        "The token of the cluster also shares folders that were copied into the root."},
      exitCodeList = "1:there is no such directory",
      footer = "  entrain share my-data ben")
  public static final class ShareDirectory extends ClientCommand {
    @Parameters(index = "0", paramLabel = "DIR", description = "The directory, as 'entrain directories' names it.")
    private String directory;

    @Parameters(index = "1", paramLabel = "PERSON", description = "The name that was given to 'entrain access'.")
    private String person;

    @Option(names = "--revoke", description = "End this again. Runs that were submitted continue.")
    private boolean revoke;

    @Override
    public Integer call() {
      JsonNode body = JsonNodeFactory.instance.objectNode().put("directory", directory).put("person", person).put("revoke", revoke);
      JsonNode shared = connect().post(PATH + "/share", UUID.randomUUID().toString(), body);
      print(shared, _ -> out().println(directory + " is shared with " + (people(shared).isEmpty() ? "nobody" : people(shared))));
      return ExitCode.OK;
    }
  }
}
