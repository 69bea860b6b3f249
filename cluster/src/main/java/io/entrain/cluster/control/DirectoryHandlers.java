package io.entrain.cluster.control;

import akka.http.javadsl.model.HttpResponse;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.config.ConfigException;
import io.entrain.files.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Handles the requests with which people look after their directories. */
final class DirectoryHandlers {
  private final SchedulerClient scheduler;
  private final ConfinedRoots roots;
  private final DirectoryOwners owners;
  private final FileWork files;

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

  /** {@code files}: runs work that waits for files. */
  DirectoryHandlers(SchedulerClient scheduler, ConfinedRoots roots, Executor files) {
    this.scheduler = scheduler;
    this.roots = roots;
    owners = new DirectoryOwners(roots);
    this.files = new FileWork(files);
  }

  private static void require(String field, @Nullable String value) {
    if (value == null || value.isBlank()) {
      throw new ConfigException(field + ": is missing");
    }
  }

  CompletionStage<HttpResponse> list(ApiRequest request) {
    boolean all = request.number("all", 0, 0, 1) == 1;
    return files.run(
        () -> ApiJson.response(
            200,
            Map.of("directories", owners.list(request.caller(), all), "free_bytes", roots.roots().getFirst().toFile().getUsableSpace())));
  }

  CompletionStage<HttpResponse> share(ApiRequest request) {
    SharingBody body = ApiJson.read(request.body(), SharingBody.class);
    return files.run(
        () -> ApiJson
            .response(200, owners.share(owners.resolve(body.directory, request.caller()), request.caller(), body.person, !body.revoke)));
  }

  /** The scheduler only renames the directory, so that it need not wait while the files are deleted. */
  CompletionStage<HttpResponse> remove(ApiRequest request) {
    String name = ApiJson.read(request.body(), RemovalBody.class).directory;
    return files.run(() -> {
      String directory = owners.resolve(name, request.caller());
      owners.requireOwn(directory, request.caller());
      return directory;
    }).thenCompose(
        directory -> scheduler.ask(ControlProtocol.Removed.class, replyTo -> new ControlProtocol.RemoveDirectory(directory, replyTo)))
        .thenCompose(removed -> files.run(() -> {
          emptyTrash(roots.roots().getFirst().resolve(removed.trash()));
          return ApiJson.response(200, Map.of("directory", name, "runs", removed.runs()));
        }));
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
