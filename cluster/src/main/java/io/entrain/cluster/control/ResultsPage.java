package io.entrain.cluster.control;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.job.fit.DirectoryIdentity;
import io.entrain.job.fit.FoldStatus;
import io.entrain.report.ReportData;
import io.entrain.report.ReportPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Shows runs, their results and the nodes in browsers. The page has no data; it asks the API for them with the token of the user. */
final class ResultsPage {
  private final ReadableRuns readable;
  private final ConfinedRoots roots;
  private final ReportData data;
  private final Executor files;
  private final String page = ReportPage.ofCluster();

  /**
   * @param program name and version of this program
   * @param files runs work that waits for files
   */
  ResultsPage(SchedulerClient scheduler, ConfinedRoots roots, String program, Executor files) {
    readable = new ReadableRuns(scheduler, new DirectoryOwners(roots), new FileWork(files));
    this.roots = roots;
    data = new ReportData(program);
    this.files = files;
  }

  CompletionStage<HttpResponse> show(ApiRequest request) {
    return CompletableFuture.completedFuture(
        HttpResponse.create()
            .withEntity(ContentTypes.TEXT_HTML_UTF8, page)
            .addHeader(RawHeader.create("Cache-Control", "no-store"))
            .addHeader(RawHeader.create("X-Frame-Options", "DENY")));
  }

  /** The last warnings and errors of each node, also of lost ones. They can quote the files of anybody. */
  CompletionStage<HttpResponse> logs(ApiRequest request) {
    request.requireControlOfAll("read the logs of the nodes");
    return CompletableFuture.supplyAsync(() -> ApiJson.response(200, Map.of("logs", NodeLogs.read(roots))), files);
  }

  /** What the page shows of a run, from its data directory. */
  CompletionStage<HttpResponse> results(ApiRequest request) {
    return readable.read(request.path("id"), request.caller(), run -> {
      try {
        return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, results(run));
      } catch (ConfigException e) {
        throw Problem.of(409, e.getMessage());
      }
    });
  }

  /** A cross-validation shows its folds. A job that has not created its network yet shows only its events. */
  private String results(RunView run) {
    Path directory = roots.resolve(run.directory());
    boolean hasNetwork = !(DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Study)
        && (run.settings().job() == null || Files.exists(directory.resolve(ConfigLoader.FILE_NAME)));
    return hasNetwork ? data.text(directory) : FoldStatus.page(directory, data).toString();
  }
}
