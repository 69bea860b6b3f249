package io.entrain.cluster.control;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import io.entrain.cluster.protocol.RunView;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.job.fit.DirectoryIdentity;
import io.entrain.job.fit.FoldStatus;
import io.entrain.result.report.ReportData;
import io.entrain.result.report.ReportPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Shows runs, their results and the nodes in browsers. The page has no data; it asks the API for them with the token of the user. */
final class ResultsPage {
  private final ApiContext context;
  private final ReportData data;
  private final String page = ReportPage.ofCluster();

  record LogList(List<NodeLogs.NodeLog> logs) {}

  /** {@code program}: name and version of this program. */
  ResultsPage(ApiContext context, String program) {
    this.context = context;
    data = new ReportData(program);
  }

  HttpResponse show() {
    return HttpResponse.create().withEntity(ContentTypes.TEXT_HTML_UTF8, page).addHeader(RawHeader.create("X-Frame-Options", "DENY"));
  }

  /** The last warnings and errors of each node, also of lost ones. They can quote the files of anybody. */
  CompletionStage<HttpResponse> logs(ApiRequest request) {
    request.requireControlOfAll("read the logs of the nodes");
    return context.withFiles(() -> ApiJson.response(200, new LogList(NodeLogs.read(context.roots()))));
  }

  /** What the page shows of a run, from its data directory. */
  CompletionStage<HttpResponse> results(ApiRequest request, String id) {
    return context.read(id, request.caller(), run -> {
      try {
        return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, results(run));
      } catch (ConfigException e) {
        throw Problem.of(409, e.getMessage());
      }
    });
  }

  /** A cross-validation shows its folds. A job that has not created its network yet shows only its events. */
  private String results(RunView run) {
    Path directory = context.roots().resolve(run.directory());
    if (run.times().ended() != null && !Files.isDirectory(directory)) {
      throw Problem.of(409, "the directory of the run does not exist");
    }
    boolean hasNetwork = !(DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Study)
        && (run.settings().job() == null || Files.exists(directory.resolve(ConfigLoader.FILE_NAME)));
    return hasNetwork ? data.text(directory) : FoldStatus.page(directory, data).toString();
  }
}
