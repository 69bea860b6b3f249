package io.entrain.cluster.control;

import akka.http.javadsl.model.HttpResponse;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.files.Directories;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/** Handles the requests with which people look after their directories. */
final class DirectoryHandlers {
  private final ApiContext context;
  private final DirectoryOwners owners;

  /** Body of a request to remove a directory. */
  record Removal(String directory) {
    Removal {
      ApiJson.require("directory", directory);
    }
  }

  /** Body of a request to let a person use a directory. {@code revoke}: to end this instead. */
  record Sharing(String directory, String person, boolean revoke) {
    Sharing {
      ApiJson.require("directory", directory);
      ApiJson.require("person", person);
    }
  }

  record DirectoryList(List<DirectoryOwners.Listed> directories, long freeBytes) {}

  record Removed(String directory, int runs) {}

  DirectoryHandlers(ApiContext context) {
    this.context = context;
    owners = context.owners();
  }

  CompletionStage<HttpResponse> list(ApiRequest request) {
    boolean all = request.number(Parameter.ALL) == 1;
    File root = context.roots().roots().getFirst().toFile();
    return context.withFiles(() -> ApiJson.response(200, new DirectoryList(owners.list(request.caller(), all), root.getUsableSpace())));
  }

  CompletionStage<HttpResponse> share(Caller caller, byte[] json) {
    Sharing body = ApiJson.read(json, Sharing.class);
    return context
        .withFiles(() -> ApiJson.response(200, owners.share(owners.resolve(body.directory, caller), caller, body.person, !body.revoke)));
  }

  /** The scheduler only renames the directory, so that it need not wait while the files are deleted. */
  CompletionStage<HttpResponse> remove(Caller caller, byte[] json) {
    String name = ApiJson.read(json, Removal.class).directory;
    return context.withFiles(() -> {
      String directory = owners.resolve(name, caller);
      owners.requireRemovable(directory, caller);
      return directory;
    }).thenCompose(
        directory -> context.scheduler()
            .ask(ControlProtocol.Removed.class, replyTo -> new ControlProtocol.RemoveDirectory(directory, replyTo)))
        .thenApplyAsync(removed -> {
          emptyTrash(context.roots().roots().getFirst().resolve(removed.trash()));
          return ApiJson.response(200, new Removed(name, removed.runs()));
        }, context.files());
  }

  /** Also deletes what an interrupted removal has left. Another node may be doing the same. */
  private static void emptyTrash(Path removed) {
    Path trash = Directories.of(removed);
    for (String name : Directories.names(trash)) {
      try {
        Directories.deleteRecursively(trash.resolve(name));
      } catch (IOException | UncheckedIOException e) {
        LoggerFactory.getLogger(DirectoryHandlers.class).warn("{} cannot be deleted", trash.resolve(name), e);
      }
    }
  }
}
