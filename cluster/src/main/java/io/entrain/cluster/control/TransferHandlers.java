package io.entrain.cluster.control;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import io.entrain.cluster.job.JobResult;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.PathRefusedException;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.Parts;
import io.entrain.cluster.transfer.RootFiles;
import io.entrain.cluster.transfer.TransferException;
import io.entrain.cluster.transfer.Upload;
import io.entrain.cluster.transfer.Uploads;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Handles requests of clients that cannot see the root, and send or fetch files. Every node reads and writes these itself. */
final class TransferHandlers {
  private final SchedulerClient scheduler;
  private final ConfinedRoots roots;
  private final Uploads uploads;
  private final RootFiles root;
  private final Executor files;

  /** {@code files}: runs work that waits for files. */
  TransferHandlers(SchedulerClient scheduler, ConfinedRoots roots, Executor files) {
    this.scheduler = scheduler;
    this.roots = roots;
    uploads = new Uploads(roots);
    root = new RootFiles(roots);
    this.files = files;
  }

  CompletionStage<HttpResponse> directory(ApiRequest request) {
    String name = request.required("name");
    return withFiles(() -> ApiJson.response(200, root.describe(name)));
  }

  CompletionStage<HttpResponse> offer(ApiRequest request) {
    return withFiles(() -> {
      Uploads.State state = uploads.offer(ApiJson.read(request.body(), Upload.class), Instant.now());
      return ApiJson.response(state.missing().isEmpty() ? 201 : 200, state);
    });
  }

  CompletionStage<HttpResponse> receive(ApiRequest request) {
    int part = (int) ApiRequest.number("part", request.path("part"), 0, Integer.MAX_VALUE);
    return withFiles(() -> {
      uploads.receive(request.path("id"), part, request.body());
      return ApiJson.response(200, Map.of("part", part));
    });
  }

  CompletionStage<HttpResponse> outcome(ApiRequest request) {
    return inDirectoryOfRun(request, directory -> {
      Path file = JobResult.file(roots.resolve(directory), request.path("id"));
      try {
        return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, Files.readAllBytes(file));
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
    return inDirectoryOfRun(request, directory -> {
      byte[] part = root.read(directory, listed, offset);
      return HttpResponse.create()
          .withEntity(ContentTypes.APPLICATION_OCTET_STREAM, part)
          .addHeader(RawHeader.create(Parts.CHECKSUM_HEADER, Parts.checksum(part)));
    });
  }

  private CompletionStage<HttpResponse> inDirectoryOfRun(ApiRequest request, Function<String, HttpResponse> work) {
    return scheduler.ask(ControlProtocol.Run.class, replyTo -> new ControlProtocol.GetRun(request.path("id"), replyTo))
        .thenCompose(reply -> withFiles(() -> work.apply(reply.run().directory())));
  }

  private CompletionStage<HttpResponse> withFiles(Supplier<HttpResponse> work) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return work.get();
      } catch (TransferException e) {
        throw Problem.of(status(e.reason()), String.valueOf(e.getMessage()));
      } catch (ConfigException | PathRefusedException e) {
        throw Problem.of(400, String.valueOf(e.getMessage()));
      } catch (DataFileException e) {
        throw Problem.later(String.valueOf(e.getMessage()));
      }
    }, files);
  }

  private static int status(TransferException.Reason reason) {
    return switch (reason) {
      case NOT_FOUND -> 404;
      case CONFLICT -> 409;
      case TOO_LARGE -> 413;
    };
  }
}
