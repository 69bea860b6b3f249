package io.entrain.result.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.files.AtomicFile;
import io.entrain.files.Sha256;
import io.entrain.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the results of a data directory as one HTML file, with data, figures and scripts. Browsers open it without a network. */
public final class ReportPage {
  /** Name of the file in a data directory. */
  public static final String NAME = "report.html";

  private static final String OTHER = "other";
  private static final Pattern DATA = Pattern.compile("<script type=\"application/json\" id=\"data\">([^<]*)</script>");
  private static final List<String> STYLES = List.of("uPlot.min.css", "page.css");
  /** In the order in which they run. */
  private static final List<String> SCRIPTS =
      List.of(
          "htm-preact.umd.js", "uPlot.iife.min.js", "common.js", "charts.js", "document.js", "score.js", "responses.js",
          "learning.js", "neurons.js", "activity.js",
          "perturbations.js", "stimulations.js", "trajectories.js", "population.js", "run.js", "parameters.js", "signals.js", "readout.js",
          "page.js",
          "study.js", "live.js", "cluster.js", "start.js");

  private ReportPage() {}

  /**
   * Writes the page.
   *
   * @param other a directory with which the parameters and the learning curve are compared; null: none
   * @param program name and version of this program
   * @throws io.entrain.config.ConfigException if the directory has no valid {@code entrain.conf}
   */
  public static void write(Path directory, @Nullable Path other, Path file, String program) {
    ReportData reader = new ReportData(program);
    ObjectNode data = reader.json(directory);
    if (other != null) {
      ObjectNode compared = reader.json(other);
      compared.retain("name", "parameters", "curve");
      data.set(OTHER, compared);
    }
    write(data, file);
  }

  /** Writes the page with data from {@link ReportData}. */
  public static void write(ObjectNode data, Path file) {
    AtomicFile.writeText(file, html(data, false));
  }

  /** Whether a data directory has a report of itself alone, and not one of another network, a comparison, or any other file. */
  public static boolean isIn(Path directory) {
    Path file = directory.resolve(NAME);
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    try {
      Matcher element = DATA.matcher(Files.readString(file));
      JsonNode data = new ObjectMapper().readTree(element.find() ? element.group(1) : "{}");
      return data.path("name").asText().equals(ReportData.name(directory)) && !data.has(OTHER);
    } catch (IOException _) {
      return false;
    }
  }

  /** The page of a cluster, which asks the control API for runs, nodes and results. */
  public static String ofCluster() {
    return html(JsonNodeFactory.instance.objectNode().put("cluster", true), true);
  }

  /**
   * The page with these data. A browser runs no scripts but those of the page.
   *
   * @param live whether the page asks its server for data; otherwise it sends no request
   */
  static String html(ObjectNode data, boolean live) {
    String styles = STYLES.stream().map(ReportPage::resource).collect(Collectors.joining("\n"));
    List<String> scripts = SCRIPTS.stream().map(ReportPage::resource).toList();
    String policy =
        "default-src 'none'; img-src data:; " + (live ? "connect-src 'self'; " : "") + "style-src " + source(styles) + "; script-src "
            + scripts.stream().map(ReportPage::source).collect(Collectors.joining(" "));
    String title = data.path("name").asText("Entrain").replace("&", "&amp;").replace("<", "&lt;");
    return """
        <!DOCTYPE html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <meta http-equiv="Content-Security-Policy" content="%s">
        <link rel="icon" href="data:,">
        <title>%s</title>
        <style>%s</style>
        <main id="page"><noscript>This page needs JavaScript.</noscript></main>
        <script type="application/json" id="data">%s</script>
        %s
        </html>
        """.formatted(
        policy, title, styles, text(data), scripts.stream().map(script -> "<script>" + script + "</script>")
            .collect(Collectors.joining("\n")));
  }

  /** JSON that cannot end the element in which it stands. */
  private static String text(ObjectNode data) {
    return data.toString().replace("<", "\\u003c");
  }

  private static String resource(String name) {
    return TextFile.resource(ReportPage.class, name).strip();
  }

  /** What a policy calls this script or style. */
  private static String source(String content) {
    return "'sha256-" + Base64.getEncoder().encodeToString(Sha256.of(content)) + "'";
  }
}
