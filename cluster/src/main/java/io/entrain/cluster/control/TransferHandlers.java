package io.entrain.cluster.control;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.job.JobResult;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.Parts;
import io.entrain.cluster.transfer.RootFiles;
import io.entrain.cluster.transfer.Upload;
import io.entrain.cluster.transfer.Uploads;
import io.entrain.files.IoFailures;
import io.entrain.files.JsonFields;
import io.entrain.upgrade.EarlierResults;
import io.entrain.upgrade.EarlierVerdicts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Handles requests of clients that cannot see the root, and send or fetch files. Every node reads and writes these itself. */
final class TransferHandlers {
  private final SchedulerClient scheduler;
  private final ConfinedRoots roots;
  private final Uploads uploads;
  private final RootFiles root;
  private final DirectoryOwners owners;
  private final FileWork files;
  private final ReadableRuns readable;

  /** {@code files}: runs work that waits for files. */
  TransferHandlers(SchedulerClient scheduler, ConfinedRoots roots, Executor files) {
    this.scheduler = scheduler;
    this.roots = roots;
    uploads = new Uploads(roots);
    root = new RootFiles(roots);
    owners = new DirectoryOwners(roots);
    this.files = new FileWork(files);
    readable = new ReadableRuns(scheduler, owners, this.files);
  }

  CompletionStage<HttpResponse> directory(ApiRequest request) {
    String name = request.required("name");
    int loop = (int) request.number("loop", 0, 0, Integer.MAX_VALUE);
    return files.run(() -> ApiJson.response(200, root.describe(owners.resolveAdmitted(name, request.caller()), loop)));
  }

  CompletionStage<HttpResponse> offer(ApiRequest request) {
    return files.run(() -> ApiJson.read(request.body(), Upload.class)).thenCompose(
        upload -> target(upload, request.caller()).thenCompose(
            directory -> files.run(() -> {
              Uploads.State state = uploads.offer(upload, directory, Instant.now());
              return ApiJson.response(state.missing().isEmpty() ? 201 : 200, state);
            })));
  }

  /** The directory of an upload, relative to the root. One that is updated must not change under a run. */
  private CompletionStage<String> target(Upload upload, Caller caller) {
    if (upload.replaces() == null) {
      return CompletableFuture.completedFuture(DirectoryOwners.ofCaller(upload.directory(), caller));
    }
    return files.run(() -> owners.resolveAdmitted(upload.directory(), caller)).thenCompose(
        directory -> scheduler.ask(ControlProtocol.Runs.class, replyTo -> new ControlProtocol.ListRuns(directory, 1, replyTo))
            .thenApply(reply -> {
              reply.runs().stream().filter(run -> !run.state().ended()).findFirst().ifPresent(run -> {
                throw Problem.of(409, "run " + run.id() + " still uses the copy on the cluster; wait for its end, or cancel it");
              });
              return directory;
            }));
  }

  CompletionStage<HttpResponse> receive(ApiRequest request) {
    int part = (int) ApiRequest.number("part", request.path("part"), 0, Integer.MAX_VALUE);
    return files.run(() -> {
      uploads.receive(request.path("id"), part, request.body());
      return ApiJson.response(200, Map.of("part", part));
    });
  }

  CompletionStage<HttpResponse> outcome(ApiRequest request) {
    return inDirectoryOfRun(request, directory -> {
      Path file = JobResult.file(roots.resolve(directory), request.path("id"));
      try {
        ObjectNode stored = JsonFields.parse(file, Files.readString(file)).node();
        return ApiJson.response(200, EarlierResults.renameBaselines(EarlierVerdicts.effects(stored)));
      } catch (NoSuchFileException _) {
        throw Problem.of(409, "run " + request.path("id") + " is not a job that has completed");
      } catch (IOException e) {
        throw IoFailures.reading(file, e);
      }
    });
  }

  CompletionStage<HttpResponse> list(ApiRequest request) {
    return inDirectoryOfRun(request, directory -> ApiJson.response(200, root.list(directory)));
  }

  CompletionStage<HttpResponse> read(ApiRequest request) {
    long size = ApiRequest.number("size", request.required("size"), 0, Long.MAX_VALUE);
    long modified = ApiRequest.number("modified", request.required("modified"), 0, Long.MAX_VALUE);
    FileTree.Entry listed = new FileTree.Entry(request.required("name"), size, modified);
    long offset = request.number("offset", 0, 0, size);
    int length = (int) request.number("length", Parts.BYTES, 1, Parts.BYTES);
    Optional<String> known = request.header(Parts.KNOWN_HEADER);
    return inDirectoryOfRun(request, directory -> {
      byte[] part = root.read(directory, listed, offset, length);
      String checksum = Parts.checksum(part);
      HttpResponse response = known.equals(Optional.of(checksum))
          ? HttpResponse.create().withStatus(StatusCodes.NO_CONTENT)
          : HttpResponse.create().withEntity(ContentTypes.APPLICATION_OCTET_STREAM, part);
      return response.addHeader(RawHeader.create(Parts.CHECKSUM_HEADER, checksum));
    });
  }

  private CompletionStage<HttpResponse> inDirectoryOfRun(ApiRequest request, Function<String, HttpResponse> work) {
    return readable.read(request.path("id"), request.caller(), run -> work.apply(run.directory()));
  }
}
