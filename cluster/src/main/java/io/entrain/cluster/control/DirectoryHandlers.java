package io.entrain.cluster.control;

import static akka.http.javadsl.server.Directives.concat;
import static akka.http.javadsl.server.Directives.path;
import static akka.http.javadsl.server.PathMatchers.separateOnSlashes;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Route;
import io.entrain.cluster.control.ApiRequest.Body;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.config.ConfigException;
import io.entrain.files.Directories;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Handles the requests with which people look after their directories. */
final class DirectoryHandlers {
  private final ApiContext context;
  private final DirectoryOwners owners;

  /** Body of a request to remove a directory. */
  record RemovalBody(String directory) {
    RemovalBody {
      require("directory", directory);
    }
  }

  /** Body of a request to let a person use a directory. {@code revoke}: to end this instead. */
  record SharingBody(String directory, String person, boolean revoke) {
    SharingBody {
      require("directory", directory);
      require("person", person);
    }
  }

  DirectoryHandlers(ApiContext context) {
    this.context = context;
    owners = context.owners();
  }

  Route routes(ApiRequest request) {
    Caller caller = request.caller();
    return concat(
        path("directories", () -> request.read(() -> list(caller, request.number("all", 0, 0, 1) == 1), "all")),
        path(separateOnSlashes("directories/share"), () -> request.change(Body.JSON, body -> share(caller, body))),
        path(separateOnSlashes("directories/remove"), () -> request.change(Body.JSON, body -> remove(caller, body))));
  }

  private static void require(String field, @Nullable String value) {
    if (value == null || value.isBlank()) {
      throw new ConfigException(field + ": is missing");
    }
  }

  private CompletionStage<HttpResponse> list(Caller caller, boolean all) {
    File root = context.roots().roots().getFirst().toFile();
    return context
        .withFiles(() -> ApiJson.response(200, Map.of("directories", owners.list(caller, all), "free_bytes", root.getUsableSpace())));
  }

  private CompletionStage<HttpResponse> share(Caller caller, byte[] json) {
    SharingBody body = ApiJson.read(json, SharingBody.class);
    return context
        .withFiles(() -> ApiJson.response(200, owners.share(owners.resolve(body.directory, caller), caller, body.person, !body.revoke)));
  }

  /** The scheduler only renames the directory, so that it need not wait while the files are deleted. */
  private CompletionStage<HttpResponse> remove(Caller caller, byte[] json) {
    String name = ApiJson.read(json, RemovalBody.class).directory;
    return context.withFiles(() -> {
      String directory = owners.resolve(name, caller);
      owners.requireOwn(directory, caller);
      return directory;
    }).thenCompose(
        directory -> context.scheduler()
            .ask(ControlProtocol.Removed.class, replyTo -> new ControlProtocol.RemoveDirectory(directory, replyTo)))
        .thenApplyAsync(removed -> {
          emptyTrash(context.roots().roots().getFirst().resolve(removed.trash()));
          return ApiJson.response(200, Map.of("directory", name, "runs", removed.runs()));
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
