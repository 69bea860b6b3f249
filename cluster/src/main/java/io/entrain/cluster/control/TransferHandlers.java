package io.entrain.cluster.control;

import static akka.http.javadsl.server.Directives.concat;
import static akka.http.javadsl.server.Directives.path;
import static akka.http.javadsl.server.PathMatchers.segment;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.Route;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.control.ApiRequest.Body;
import io.entrain.cluster.job.JobResult;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.Parts;
import io.entrain.cluster.transfer.RootFiles;
import io.entrain.cluster.transfer.Upload;
import io.entrain.cluster.transfer.Uploads;
import io.entrain.config.upgrade.EarlierResults;
import io.entrain.config.upgrade.EarlierVerdicts;
import io.entrain.files.IoFailures;
import io.entrain.files.JsonFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Handles requests of clients that cannot see the root, and send or fetch files. Every node reads and writes these itself. */
final class TransferHandlers {
  private final ApiContext context;
  private final Uploads uploads;
  private final RootFiles root;

  TransferHandlers(ApiContext context) {
    this.context = context;
    uploads = new Uploads(context.roots());
    root = new RootFiles(context.roots());
  }

  Route routes(ApiRequest request) {
    return concat(
        path("directory", () -> request.read(() -> directory(request), "name", "loop")),
        path("uploads", () -> request.change(Body.LONG_JSON, body -> offer(request, body))),
        path(
            segment("uploads").slash(segment()).slash("parts").slash(segment()),
            (upload, part) -> request.change(Body.PART, body -> receive(upload, part, body))));
  }

  /** The routes below the path of a run. */
  Route routes(ApiRequest request, String run) {
    return concat(
        path("outcome", () -> request.read(() -> context.read(run, request.caller(), this::outcome))),
        path("files", () -> request.read(() -> context.read(run, request.caller(), this::list))),
        path("file", () -> request.read(() -> read(request, run), "name", "size", "modified", "offset", "length")));
  }

  private CompletionStage<HttpResponse> directory(ApiRequest request) {
    String name = request.required("name");
    int loop = (int) request.number("loop", 0, 0, Integer.MAX_VALUE);
    return context.withFiles(() -> ApiJson.response(200, root.describe(context.owners().resolveAdmitted(name, request.caller()), loop)));
  }

  private CompletionStage<HttpResponse> offer(ApiRequest request, byte[] json) {
    return context.withFiles(() -> ApiJson.read(json, Upload.class))
        .thenCompose(upload -> target(upload, request.caller()).thenApplyAsync(directory -> {
          Uploads.State state = uploads.offer(upload, directory, Instant.now());
          return ApiJson.response(state.missing().isEmpty() ? 201 : 200, state);
        }, context.files()));
  }

  /** The directory of an upload, relative to the root. One that is updated must not change under a run. */
  private CompletionStage<String> target(Upload upload, Caller caller) {
    if (upload.replaces() == null) {
      return CompletableFuture.completedFuture(DirectoryOwners.ofCaller(upload.directory(), caller));
    }
    return context.withFiles(() -> context.owners().resolveAdmitted(upload.directory(), caller)).thenCompose(
        directory -> context.scheduler().ask(ControlProtocol.Runs.class, replyTo -> new ControlProtocol.ListRuns(directory, 1, replyTo))
            .thenApply(reply -> {
              reply.runs().stream().filter(run -> !run.state().ended()).findFirst().ifPresent(run -> {
                throw Problem.of(409, "run " + run.id() + " still uses the copy on the cluster; wait for its end, or cancel it");
              });
              return directory;
            }));
  }

  private CompletionStage<HttpResponse> receive(String upload, String number, byte[] content) {
    int part = (int) ApiRequest.number("part", number, 0, Integer.MAX_VALUE);
    return context.withFiles(() -> {
      uploads.receive(upload, part, content);
      return ApiJson.response(200, Map.of("part", part));
    });
  }

  private HttpResponse outcome(RunView run) {
    Path file = JobResult.file(context.roots().resolve(run.directory()), run.id());
    try {
      ObjectNode stored = JsonFields.parse(file, Files.readString(file)).node();
      return ApiJson.response(200, EarlierResults.renameBaselines(EarlierVerdicts.effects(stored)));
    } catch (NoSuchFileException _) {
      throw Problem.of(409, "run " + run.id() + " is not a job that has completed");
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  private HttpResponse list(RunView run) {
    return ApiJson.response(200, root.list(run.directory()));
  }

  private CompletionStage<HttpResponse> read(ApiRequest request, String id) {
    long size = ApiRequest.number("size", request.required("size"), 0, Long.MAX_VALUE);
    long modified = ApiRequest.number("modified", request.required("modified"), 0, Long.MAX_VALUE);
    FileTree.Entry listed = new FileTree.Entry(request.required("name"), size, modified);
    long offset = request.number("offset", 0, 0, size);
    int length = (int) request.number("length", Parts.BYTES, 1, Parts.BYTES);
    Optional<String> known = request.header(Parts.KNOWN_HEADER);
    return context.read(id, request.caller(), run -> {
      byte[] part = root.read(run.directory(), listed, offset, length);
      String checksum = Parts.checksum(part);
      HttpResponse response = known.equals(Optional.of(checksum))
          ? HttpResponse.create().withStatus(StatusCodes.NO_CONTENT)
          : HttpResponse.create().withEntity(ContentTypes.APPLICATION_OCTET_STREAM, part);
      return response.addHeader(RawHeader.create(Parts.CHECKSUM_HEADER, checksum));
    });
  }
}
