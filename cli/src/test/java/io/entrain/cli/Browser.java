package io.entrain.cli;

import static io.entrain.cli.BrowserProcess.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/** A page in a browser without a window. */
final class Browser implements AutoCloseable {
  /** The value of an expression as text; empty if it is false or fails. */
  private static final String IF_TRUE = "(() => { try { return String((%s) || ''); } catch { return ''; } })()";

  private final BrowserProcess process;

  /** Only slow tests may use Firefox, because the others run without it. */
  enum Kind {
    CHROMIUM, FIREFOX
  }

  /** Starts Chromium. */
  Browser(Path profile) throws IOException, InterruptedException {
    this(Kind.CHROMIUM, profile);
  }

  /** {@code profile}: an empty directory for the browser. */
  Browser(Kind kind, Path profile) throws IOException, InterruptedException {
    process = switch (kind) {
      case CHROMIUM -> new BrowserProcess.Chromium(profile);
      case FIREFOX -> new BrowserProcess.Firefox(profile);
    };
  }

  /** Makes the window as wide as the screen of a phone. */
  Browser phone() {
    process.resize(360, 780, true);
    return this;
  }

  /** Switches the system between a light and a dark colour scheme. Only Chromium can. */
  Browser dark(boolean dark) {
    Map<String, String> scheme = Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
    process.send("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
    await("matchMedia('(prefers-color-scheme: dark)').matches === " + dark);
    return this;
  }

  /** Sets the width of the window in pixels, and waits until the page has been drawn with it. */
  Browser width(int width) {
    process.resize(width, 800, false);
    await("innerWidth === " + width);
    evaluate("new Promise(done => requestAnimationFrame(() => done(0)))");
    return this;
  }

  /** The text of tables, commands and paragraphs of which a part is out of view at the side. */
  String cutOff() {
    return evaluate("""
        [...document.querySelectorAll('html, .scroll, pre')].filter(each => each.scrollWidth > each.clientWidth)
          .map(each => each.textContent.slice(0, 100)).join()""");
  }

  /** Opens a page and waits until it shows a text. */
  Browser open(Object address, String text) {
    process.navigate(address.toString());
    awaitText(text);
    return this;
  }

  /** Waits until the page shows a text. */
  void awaitText(String text) {
    await("document.body.innerText.includes(" + JSON.valueToTree(text) + ")");
  }

  /** Waits until the first element that a CSS selector finds is in the window. */
  void awaitInView(String selector) {
    await("(box => box.top >= 0 && box.bottom <= innerHeight)(document.querySelector('" + selector + "').getBoundingClientRect())");
  }

  /** Waits until an expression in JavaScript is true, also if the page is loaded again, and returns its value. Errors count as false. */
  String await(String expression) {
    return Awaitility.await(expression).atMost(BrowserProcess.TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20))
        .dontCatchUncaughtExceptions()
        .until(() -> value(process.evaluate(IF_TRUE.formatted(expression))), value -> !value.isEmpty());
  }

  /** The value of an expression in JavaScript. */
  String evaluate(String expression) {
    JsonNode answer = process.evaluate(expression);
    assertThat(answer.has("error")).as("%s", answer).isFalse();
    return value(answer);
  }

  private static String value(JsonNode answer) {
    assertThat(answer.at("/result/exceptionDetails").toString()).isEmpty();
    return answer.at("/result/result/value").asText();
  }

  /** Clicks the button with this text as soon as there is one. */
  void click(String button) {
    String find = "[...document.querySelectorAll('button')].find(each => each.textContent === " + JSON.valueToTree(button) + ")";
    await(find);
    evaluate(find + ".click()");
  }

  /** The page as HTML. */
  String document() {
    return evaluate("document.documentElement.outerHTML");
  }

  /** The number of elements that a CSS selector finds. */
  int count(String selector) {
    return Integer.parseInt(evaluate("document.querySelectorAll('" + selector + "').length"));
  }

  /** Errors of scripts, and what the browser has refused. */
  List<String> problems() {
    return process.problems;
  }

  @Override
  public void close() {
    process.close();
  }
}
