package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.entrain.cluster.control.NodeLogs;
import io.entrain.cluster.node.ApiServerFactory;
import io.entrain.cluster.node.EntrainNode;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.result.provenance.Release;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The page that a node serves, in each browser. */
@Tag("slow")
@ParameterizedClass
@EnumSource(Browser.Kind.class)
class ClusterPageIT {
  private static final int MANY = 100_000;
  /** The page shows only some points of a curve with more loops. */
  private static final int MOST_UNTHINNED = 2000;

  @Parameter
  Browser.Kind kind;

  @TempDir
  Path folder;

  private Path token;
  private EntrainNode node;
  private String address;

  @BeforeEach
  void start() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    token = folder.resolve("token");
    // A loop takes so long that a page can follow each of them.
    Path data = TinyNetwork.in(folder.resolve("root/data"), "train_duration = 2 s\n");
    assertThat(CommandRun.of("init", data, "--threads", 1).code()).isZero();
    startNode(Map.of());
  }

  private void startNode(Map<String, Object> more) throws InterruptedException, ExecutionException, TimeoutException {
    Map<String, Object> settings = new HashMap<>(more);
    settings.putAll(
        Map.of(
            "root", folder.resolve("root").toString(), "token", token.toString(), "port", 0, "api-port", 0, "data-port", 0, "threads", 1,
            "name", "n1", "recovery.first-wait", "100ms", "size-trial", "0s"));
    node =
        EntrainNode.start(
            ConfigFactory.parseMap(settings).atPath("entrain.node"), Release.version(), ApiServerFactory::open, _ -> {});
    address = facts().membership().api();
  }

  @AfterEach
  void stop() {
    node.leave();
    node.awaitEnd();
  }

  private NodeFacts facts() throws InterruptedException, ExecutionException, TimeoutException {
    return node.started().get(2, TimeUnit.MINUTES);
  }

  private void run(Object... words) {
    CommandRun run = CommandRun.in(Map.of("ENTRAIN_ADDRESS", address, "ENTRAIN_TOKEN", token.toString()), words);
    assertThat(run.code()).as(run.err()).isZero();
  }

  private Browser browser() throws IOException, InterruptedException {
    return new Browser(kind, Files.createTempDirectory(folder, "browser"));
  }

  private Browser open(String server, String text) throws IOException, InterruptedException {
    return browser().open(server + "/#" + Files.readString(token).strip(), text);
  }

  /** An expression for the text of the first row whose first cell begins with a name. */
  private static String row(String name) {
    return "[...document.querySelectorAll('tbody tr')].find(row => row.cells[0].innerText.startsWith('" + name + "')).innerText";
  }

  private static String loops(int last) {
    return IntStream.rangeClosed(1, last).mapToObj(Integer::toString).collect(Collectors.joining(","));
  }

  @Test
  void shouldPauseAndResumeARun() throws IOException, InterruptedException {
    run("submit", "data", "-n", MANY);
    try (Browser page = open(address, "n1 (leads)")) {
      page.click("pause");
      page.awaitText("paused");
      page.click("resume");
      page.awaitText("running");
      page.await("/(seconds?|minutes|hours) left/.test(document.body.innerText)");
      page.awaitText("last progress ");
      page.await("!document.body.innerText.includes('was requested')");
      assertThat(page.count(".problem")).isZero();
      page.await("(Date.now = () => new Date().getTime() + 3600000) && !/(seconds?|minutes|hours) left/.test(document.body.innerText)");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldSayWhoSubmittedAndWhoCancelledARun() throws IOException, InterruptedException {
    Path anna = folder.resolve("anna");
    Path ben = folder.resolve("ben");
    CommandRun.succeed("access", "anna", "--token", token, "--save", anna);
    CommandRun.succeed("access", "ben", "--all", "--token", token, "--save", ben);
    CommandRun.succeed("share", "data", "anna", "--address", address, "--token", token);
    CommandRun.succeed("submit", "data", "-n", MANY, "--address", address, "--token", anna);
    try (Browser page = open(address, "submitted by anna")) {
      CommandRun.succeed("cancel", "--address", address, "--token", ben);
      page.awaitText("submitted by anna, cancelled by ben");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldShowTheResultsOfTheChosenRun() throws IOException, InterruptedException {
    run("submit", "data", "-n", 3, "--wait");
    try (Browser page = open(address, "3 of 3")) {
      page.click("data");
      page.awaitText("loops of training");
      assertThat(page.evaluate("document.querySelector('#time table.data').innerText")).contains("n1");
      assertThat(page.evaluate("document.querySelector('#events tbody').innerText")).contains("checkpoint of loop 3 is complete");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldShowWhatALaterRunWritesIntoTheDirectoryOfTheChosenOne() throws IOException, InterruptedException {
    run("submit", "data", "-n", 2, "--wait");
    try (Browser page = open(address, "2 of 2")) {
      page.click("data");
      page.awaitText("Repeat and cite");
      run("perturb", "data", "--silence", "10%", "--from", "0s", "--to", "0.1s", "-n", 2, "--submit", "--wait");
      page.await("data.perturbations.length === 1 && document.querySelector('#perturbations')");
      page.await("data.events.filter(event => event.kind === 'ended').length === 2");
      assertThat(page.evaluate("document.querySelector('#events tbody tr').innerText")).contains("the run is completed");
      assertThat(page.evaluate("document.querySelector('#events pre').innerText")).containsPattern("\\nGROUP {2,}RATE");
      run("submit", "data", "-n", 3, "-r", "latest", "--wait");
      page.await("data.curve.loop_s.x.join() === '" + loops(5) + "'");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldBringTheResultsOfAClickedRunIntoView() throws IOException, InterruptedException {
    for (int number = 0; number < 6; number++) {
      run("submit", "data", "-n", MANY);
    }
    try (Browser page = open(address, "n1 (leads)").width(1200)) {
      for (int click = 0; click < 2; click++) {
        page.click("data");
        page.awaitInView("#chosen .card");
        page.click("Back to the runs");
        page.await("scrollY === 0");
      }
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldShowTheSameRowsAndTimesOfWorkAfterARestart() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    run("submit", "data", "-n", 2, "--wait");
    // The age of the last progress is the only text that may change.
    String rows = "[...document.querySelectorAll('tbody tr')].filter(row => row.querySelector('.id'))"
        + ".map(row => row.innerText.replace(/last progress.*/, '')).join()";
    String before;
    try (Browser page = open(address, "2 of 2")) {
      for (String command : List.of("cancel", "pause")) {
        run("submit", "data", "-n", MANY, "-r", "latest");
        page.awaitText(" left");
        run(command, "data");
        page.await("!document.body.innerText.includes(' left')");
      }
      page.open(address + "/?", "paused");
      before = page.evaluate(rows);
    }
    assertThat(before).containsPattern("(?s)(correlation .*worked for \\d+ second.*){3}");
    stop();
    startNode(Map.of());
    try (Browser page = open(address, "n1 (leads)")) {
      assertThat(page.evaluate(rows)).isEqualTo(before);
      page.evaluate("Date.now = () => new Date().getTime() + 3600000; 0");
      page.click("resume");
      page.await("/running[^]*worked for \\d+ second/.test(" + row("data") + ")");
    }
  }

  @Test
  void shouldShowTheFoldsOfACrossValidation() throws IOException, InterruptedException {
    Random random = new Random(1);
    Path spikes = Files.writeString(
        folder.resolve("spikes.csv"),
        IntStream.range(0, 4000).mapToObj(spike -> spike % 16 + "," + 0.3 * Math.sqrt(random.nextDouble()) + "," + spike / 100 + "\n")
            .collect(Collectors.joining("", "unit,time,trial\n", "")));
    CommandRun.succeed("convert", spikes, folder.resolve("session.h5"), "--window", "0s:0.3s", "--folds", 2);
    run("cross-validate", "study", folder.resolve("session.h5"), "-n", 2, "--no-couplings", "--submit");
    try (Browser page = open(address, "cross-validate")) {
      page.click("study");
      page.awaitText("2 of 2 fits are complete");
      page.awaitText("2 of 2 tasks");
      page.awaitText("the run is completed");
      assertThat(page.evaluate("document.querySelector('#events tbody').innerText")).containsSubsequence("FOLD", "not possible", "mean");
      assertThat(page.evaluate("document.querySelector('#folds tbody').innerText")).containsPattern("fold2-seed1\\s+20\\s");
      assertThat(page.problems()).isEmpty();
    }
  }

  /** Each node writes them to the root, from where the others read them. */
  @Test
  void shouldShowTheLastErrorsOfALostNodeAsText() throws IOException, InterruptedException {
    Path log = NodeLogs.file(folder.resolve("root"), "n7");
    Files.createDirectories(log.getParent());
    Files.writeString(log, "2026-12-22T09:00:00Z ERROR i.e.Node - <img src=x onerror=alert(1)> cannot be written\n");
    try (Browser page = open(address, "Warnings and errors")) {
      page.evaluate("[...document.querySelectorAll('summary')].find(each => each.innerText.startsWith('Warnings')).click()");
      page.awaitText("<img src=x onerror=alert(1)> cannot be written");
      assertThat(page.evaluate("document.querySelector('h3').innerText")).isEqualTo("n7");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldShowEachLoopOnceAfterTheConnectionWasCut() throws IOException, InterruptedException {
    try (Cable cable = new Cable(URI.create(address).getPort()); Browser page = open("http://127.0.0.1:" + cable.port(), "n1 (leads)")) {
      run("submit", "data", "-n", MOST_UNTHINNED);
      page.awaitText(" of " + MOST_UNTHINNED);
      page.click("data");
      page.await("data.curve.loops > 3");
      cable.cut();
      page.awaitText("Entrain does not answer");
      int before = Integer.parseInt(page.evaluate("data.curve.loops"));
      page.await("data.curve.loops >= " + Math.min(before + 6, MOST_UNTHINNED));
      String[] shown = page.evaluate("data.curve.loops + ':' + data.curve.loop_s.x.join()").split(":");
      assertThat(shown[1]).isEqualTo(loops(Integer.parseInt(shown[0])));
    }
  }

  private ChildJvm secondNode() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    String cluster = facts().membership().address();
    return new ChildJvm(
        List.of(), "node", "--root", folder.resolve("root"), "--token", token, "--name", "n2", "--port", freePortAfter(cluster),
        "--api-port", 0, "--data-port", 0, "--threads", 1, "--join", cluster, "--log", folder.resolve("n2.log"));
  }

  @Test
  void shouldListANodeAsStoppedAfterSigterm() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    try (ChildJvm other = secondNode(); Browser page = open(address, "n2")) {
      other.send("TERM");
      page.await("/stopped\\s+since [-0-9]{10} [:0-9]{8} UTC/.test(" + row("n2") + ")");
      assertThat(CommandRun.of("nodes", "--address", address, "--token", token).out()).contains("n2 is stopped: it left the cluster at 2");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldListAKilledNodeAndSayWhyItsRunRecovers() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    try (ChildJvm other = secondNode(); Browser page = open(address, "n2")) {
      run("submit", "data", "-n", MANY);
      page.click("data");
      page.awaitText("n2 (neurons");
      page.await("data.curve.loops > 1");
      other.close();
      page.await("[...document.querySelectorAll('#events tr')].some(row => /recovering\\s+node lost\\s.*n2/.test(row.innerText))");
      page.awaitText("running");
      page.await("/lost\\s+no answer since [-0-9]{10} [:0-9]{8} UTC/.test(" + row("n2") + ")");
      assertThat(CommandRun.of("nodes", "--address", address, "--token", token).out()).contains("n2 is lost: no answer since 2");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldLinkToOtherNodesWhenItsOwnDoesNotAnswer() throws IOException, InterruptedException {
    try (Cable cable = new Cable(URI.create(address).getPort()); Browser page = open("http://127.0.0.1:" + cable.port(), "n1 (leads)")) {
      cable.close();
      page.awaitText("Other nodes show this page, too: n1");
      assertThat(page.evaluate("document.querySelector('p a').href")).isEqualTo(address + "/");
    }
  }

  /** If one of two nodes is lost, the one with the lower address goes on. */
  private static int freePortAfter(String address) throws IOException {
    for (int port = Integer.parseInt(address.replaceAll(".*:", "")) + 1; port < 1 << 16; port++) {
      try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return port;
      } catch (IOException _) {
        // It is in use.
      }
    }
    throw new IOException("no port is free");
  }

  @Test
  void shouldAskForATokenWhenALinkIsUsedAgain() throws IOException, InterruptedException {
    CommandRun printed = CommandRun.of("link", "--address", address, "--token", token);
    String link = printed.out().strip();
    assertThat(link).startsWith(address + "/#code=");
    try (Browser page = browser().open(link, "n1 (leads)")) {
      assertThat(page.evaluate("location.href + document.cookie")).isEqualTo(address + "/");
      page.open(address + "/?", "n1 (leads)");
    }
    try (Browser page = browser().open(link, "the link has been used")) {
      page.evaluate("document.querySelector('input').value = '" + Files.readString(token).strip() + "'");
      page.click("Log in");
      page.awaitText("n1 (leads)");
    }
  }

  @Test
  void shouldShowThePageForAUsedLinkWhileLoggedIn() throws IOException, InterruptedException {
    String link = CommandRun.of("link", "--address", address, "--token", token).out().strip();
    try (Browser page = browser().open(link, "n1 (leads)")) {
      page.open("about:blank", "").await("location.href === 'about:blank'");
      page.open(link, "n1 (leads)");
      assertThat(page.count(".problem, input[name=token]")).isZero();
      page.click("Log out");
      page.awaitText("Log in");
      page.open(link, "the link has been used");
    }
  }

  @Test
  void shouldLogInWithANewLinkInTheSameTab() throws IOException, InterruptedException {
    try (Browser page = browser().open(address + "/#code=used", "the link has been used")) {
      page.open(CommandRun.of("link", "--address", address, "--token", token).out().strip(), "n1 (leads)");
      assertThat(page.evaluate("location.href")).isEqualTo(address + "/");
    }
  }

  /** Browsers open only six connections to a host. */
  @Test
  void shouldHaveNoConnectionWhileItsTabIsHidden() throws IOException, InterruptedException {
    try (Browser page = open(address, "n1 (leads)")) {
      page.evaluate("window.opened = 0; const real = fetch; fetch = (...all) => { opened++; return real(...all); }; 0");
      page.evaluate(hidden(true));
      run("submit", "data", "-n", 1, "--wait");
      assertThat(page.evaluate("String(opened)")).isEqualTo("0");
      page.evaluate(hidden(false));
      page.awaitText("1 of 1");
      assertThat(page.problems()).isEmpty();
    }
  }

  private static String hidden(boolean hidden) {
    return "Object.defineProperty(document, 'hidden', { value: " + hidden
        + ", configurable: true }); document.dispatchEvent(new Event('visibilitychange')); 0";
  }

  @Test
  void shouldFollowAndControlARunOverHttps() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    stop();
    Path certificates = folder.resolve("certs");
    CommandRun.succeed("certs", certificates, "--node", "127.0.0.1");
    startNode(Map.of("tls", certificates.resolve("127.0.0.1").toString()));
    Path authority = certificates.resolve("ca/ca.pem");
    String link = CommandRun.of("link", "--address", address, "--token", token, "--ca", authority).out().strip();
    assertThat(link).startsWith("https://");
    try (Browser page = browser().open(link, "n1 (leads)")) {
      run("submit", "data", "-n", MANY, "--ca", authority);
      page.click("data");
      page.await("data.curve.loops > 3");
      page.click("pause");
      page.awaitText("paused");
      page.open(address + "/?", "loops of training");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldShowAllButtonsAndColumnsInANarrowWindow() throws IOException, InterruptedException {
    run("submit", "data", "-n", MANY);
    try (Browser page = open(address, "pause").width(600)) {
      page.click("data");
      page.awaitText("loops of training");
      for (int width : new int[] {600, 375, 640, 900}) {
        assertThat(page.width(width).cutOff()).as("cut off at %d px", width).isEmpty();
      }
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldKeepTheResultsWhenTheirRunIsChosenAgain() throws IOException, InterruptedException {
    run("submit", "data", "-n", 1, "--wait");
    try (Browser page = open(address, "1 of 1")) {
      page.click("data");
      page.awaitText("Repeat and cite");
      page.click("data");
      assertThat(page.evaluate("data.name")).isEqualTo("data");
      assertThat(page.evaluate("document.body.innerText")).contains("Repeat and cite");
    }
  }

  @Test
  void shouldSayWhyARunHasNoResultsUntilItHasThemAgain() throws IOException, InterruptedException {
    run("submit", "data", "-n", 1, "--wait");
    try (Browser page = open(address, "1 of 1")) {
      page.click("data");
      page.awaitText("Repeat and cite");
      Files.move(folder.resolve("root/data"), folder.resolve("moved"));
      page.open(address + "/?", "The results cannot be read: the directory of the run does not exist");
      page.awaitText("n1 (leads)");
      assertThat(page.evaluate("document.body.innerText")).contains("does not exist").doesNotContain("Reading the results");
      Files.move(folder.resolve("moved"), folder.resolve("root/data"));
      page.awaitText("Repeat and cite");
      assertThat(page.count(".problem")).isZero();
    }
  }

  @Test
  void shouldShowBehindWhichRunAnotherOneWaits() throws IOException, InterruptedException {
    CommandRun.succeed("init", TinyNetwork.in(folder.resolve("root/urgent"), "train_duration = 2 s\n"), "--threads", 1);
    run("submit", "data", "-n", MANY);
    try (Browser page = open(address, " left")) {
      run("submit", "urgent", "-n", MANY, "--priority", 1);
      String ahead = page.await(row("data") + ".match(/behind run (\\S+)/)[1]");
      assertThat(page.evaluate(row("data"))).contains("waiting").doesNotContain("running", " left");
      assertThat(page.evaluate(row("urgent"))).contains(ahead);
      run("cancel", ahead);
      page.await("/running[^]* left/.test(" + row("data") + ")");
    }
  }

  @Test
  void shouldShowWhyACommandIsRefusedUntilThisIsClosed() throws IOException, InterruptedException {
    run("submit", "data", "-n", MANY);
    try (Browser page = open(address, " left")) {
      run("stop", "data");
      page.awaitText("stopped");
      Files.move(folder.resolve("root/data"), folder.resolve("moved"));
      page.click("resume");
      assertThat(page.await("document.querySelector('.refusal').innerText")).startsWith("data: ").contains("no longer exists");
      page.click("Close");
      page.await("!document.querySelector('.problem')");
    }
  }

  @Test
  void shouldLeaveNothingToTheNextPersonAfterALogout() throws IOException, InterruptedException {
    run("submit", "data", "-n", 1, "--wait");
    try (Browser page = open(address, "Logged in with the cluster's token")) {
      page.click("data");
      page.awaitText("Repeat and cite");
      page.click("Log out");
      page.awaitText("Log in");
      assertThat(page.evaluate("JSON.stringify(data) + sessionStorage.length")).isEqualTo("{}0");
      page.open(address + "/?", "Log in");
      assertThat(page.count(".problem")).isZero();
    }
  }

  @Test
  void shouldAskForATokenWhenItsOwnIsRemoved() throws IOException, InterruptedException {
    Path reader = folder.resolve("reader");
    CommandRun.succeed("access", "reader", "--read", "--token", token, "--save", reader);
    run("submit", "data", "-n", MANY);
    try (Browser page = browser().open(address + "/#" + Files.readString(reader).strip(), "Logged in as reader")) {
      page.click("data");
      page.awaitText("data belongs to the holder of the cluster's token");
      CommandRun.succeed("share", "data", "reader", "--address", address, "--token", token);
      page.await("data.curve.loops > 1");
      CommandRun.succeed("access", "reader", "--remove", "--token", token);
      page.awaitText("its token was removed");
      assertThat(page.count("input[name=token]")).isOne();
      assertThat(page.count("table")).isZero();
    }
  }

  @Test
  void shouldShowNothingWithoutTheToken() throws IOException, InterruptedException {
    run("submit", "data", "-n", 1, "--wait");
    try (Browser page = browser().open(address + "/#wrong", "token")) {
      assertThat(page.count("td button")).isZero();
    }
  }
}
