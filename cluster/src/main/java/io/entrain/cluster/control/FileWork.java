package io.entrain.cluster.control;

import io.entrain.cluster.security.PathRefusedException;
import io.entrain.cluster.transfer.TransferException;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Runs the parts of requests that wait for files, and turns their failures into responses. */
record FileWork(Executor files) {
  /** Returns the result of the work; the stage fails with a {@link Problem}. */
  <T> CompletionStage<T> run(Supplier<T> work) {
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
      case FORBIDDEN -> 403;
      case NOT_FOUND -> 404;
      case CONFLICT -> 409;
      case TOO_LARGE -> 413;
    };
  }
}
