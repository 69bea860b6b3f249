package io.entrain.cluster.control;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Handles requests of clients that cannot see the root, and send or fetch files. Every node reads and writes these itself. */
final class TransferHandlers {
  private final ApiContext context;
  private final Uploads uploads;
  private final RootFiles root;

  record StoredPart(int part) {}

  TransferHandlers(ApiContext context) {
    this.context = context;
    uploads = new Uploads(context.roots());
    root = new RootFiles(context.roots());
  }

  CompletionStage<HttpResponse> directory(ApiRequest request) {
    String name = request.text(Parameter.DIRECTORY);
    int loop = (int) request.number(Parameter.LOOP);
    return context.withFiles(() -> ApiJson.response(200, root.describe(context.owners().resolveAdmitted(name, request.caller()), loop)));
  }

  CompletionStage<HttpResponse> offer(ApiRequest request, byte[] json) {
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

  CompletionStage<HttpResponse> receive(String upload, String number, byte[] content) {
    int part = (int) Parameter.PART.number(number);
    return context.withFiles(() -> {
      uploads.receive(upload, part, content);
      return ApiJson.response(200, new StoredPart(part));
    });
  }

  CompletionStage<HttpResponse> outcome(ApiRequest request, String id) {
    return context.read(id, request.caller(), this::outcome);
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

  CompletionStage<HttpResponse> list(ApiRequest request, String id) {
    return context.read(id, request.caller(), run -> ApiJson.response(200, root.list(run.directory())));
  }

  CompletionStage<HttpResponse> read(ApiRequest request, String id) {
    long size = request.number(Parameter.SIZE);
    FileTree.Entry listed = new FileTree.Entry(request.text(Parameter.FILE), size, request.number(Parameter.MODIFIED));
    long offset = request.number(Parameter.OFFSET.upTo(size));
    int length = (int) request.number(Parameter.LENGTH);
    Optional<String> known = request.optional(Parameter.KNOWN_CHECKSUM);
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
