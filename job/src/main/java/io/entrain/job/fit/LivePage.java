package io.entrain.job.fit;

import io.entrain.config.ConfigException;
import io.entrain.result.provenance.Release;
import io.entrain.result.report.PageServer;
import io.entrain.result.report.ReportData;
import java.nio.file.Files;
import java.nio.file.Path;

/** The report of a data directory or of a cross-validation as a page that follows its changes. */
public final class LivePage {
  private LivePage() {}

  /**
   * Starts to serve the page. What the directory holds is decided for each request, because a job may only be about to fill it.
   *
   * @param port 0: any free port
   * @throws ConfigException if there is no such directory, or if the port cannot be used
   */
  public static PageServer serve(Path directory, int port) {
    if (!Files.isDirectory(directory)) {
      throw new ConfigException(directory + ": is no directory; name a data directory or a cross-validation");
    }
    ReportData data = new ReportData(Release.title());
    return PageServer.start(
        directory, port,
        () -> DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Study
            ? FoldStatus.page(directory, data).toString()
            : data.text(directory));
  }
}
