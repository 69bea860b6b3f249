package io.entrain.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.client.ControlException.Kind;
import io.entrain.cluster.protocol.ReleaseHeader;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.ClientTrust;
import io.entrain.cluster.transfer.Parts;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.result.provenance.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * HTTP client for a cluster. Tries its nodes one after the other until one answers, and a silent one twice. Requests that change
 * something carry a key, so that they take effect only once even if they are sent several times.
 */
public final class ControlClient {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int CONNECT_MILLIS = 5_000;
  private static final int READ_MILLIS = 30_000;
  /** Longer than the nodes allow for the body of a request, most of which may still be in buffers when the client begins to wait. */
  private static final int TRANSFER_READ_MILLIS = 150_000;
  private static final int MAX_ATTEMPTS = 10;
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(10);
  private static final int NO_CONTENT = 204;
  private static final String KEY = "Idempotency-Key";
  private static final int OK = 200;
  private static final int REDIRECT = 300;
  private static final int BAD_REQUEST = 400;
  private static final int UNAUTHORISED = 401;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int SERVER_ERROR = 500;

  private final List<URI> addresses;
  private final AccessToken token;
  private final @Nullable ClientTrust trust;
  private final String advice;
  /** The nodes that are known to have the release of this client. */
  private final Set<URI> sameRelease = new HashSet<>();
  private boolean answered;
  private LongConsumer pause = LockSupport::parkNanos;
  private int transferMillis = TRANSFER_READ_MILLIS;

  private ControlClient(List<URI> addresses, AccessToken token, @Nullable ClientTrust trust, String advice) {
    this.addresses = new ArrayList<>(addresses);
    this.token = token;
    this.trust = trust;
    this.advice = advice;
  }

  /** A request to any node. {@code body}: null for GET. */
  private record Request(String path, Map<String, String> headers, byte @Nullable [] body, int readMillis) {
    Request(String path, Map<String, String> headers, byte @Nullable [] body) {
      this(path, headers, body, READ_MILLIS);
    }

    /** Whether the body may exceed the send buffer of a socket. */
    boolean isLarge() {
      return body != null && body.length > 8 << 10;
    }
  }

  /** {@code checksum}: of a part of a file; null for other bodies. {@code release}: of the node; null if it names none. */
  private record Answer(int status, byte[] body, @Nullable String checksum, @Nullable String release) {}

  /** A node has another release than this client. */
  private static final class OtherReleaseException extends IOException {
    private static final long serialVersionUID = 1L;

    OtherReleaseException(@Nullable String release) {
      super(release == null ? "is a node of an earlier release, or no node" : "has release " + SafeText.ascii(release));
    }
  }

  /** Reads a successful answer. If it fails, the next node is asked. */
  private interface Reading<T> {
    T of(Answer answer) throws IOException;
  }

  /**
   * Creates a client. Does blocking I/O.
   *
   * @param addresses API addresses of nodes, in the order in which they are tried. The caller checks them with {@link TokenTransport}
   * @param token file with the access token
   * @param authority file with the certificate of the cluster's authority; null for addresses without TLS
   */
  public static ControlClient of(List<URI> addresses, Path token, @Nullable Path authority) {
    return of(addresses, token, authority, "");
  }

  /** The same. {@code advice}: is appended to the message if there is no token, or if no node listens at any address. */
  public static ControlClient of(List<URI> addresses, Path token, @Nullable Path authority, String advice) {
    return new ControlClient(addresses, read(token, advice), authority == null ? null : ClientTrust.load(authority), advice);
  }

  private static AccessToken read(Path file, String advice) {
    try {
      return AccessToken.read(file);
    } catch (ConfigException e) {
      throw new ControlException(Kind.NOT_AUTHORISED, e.getMessage() + (Files.notExists(file) ? advice : ""));
    }
  }

  /** Encodes a name as one segment of a URL path. */
  public static String segment(String name) {
    String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    return encoded.matches("\\.+") ? encoded.replace(".", "%2E") : encoded; // "." and ".." would mean directories
  }

  /** Encodes the value of a query parameter. */
  static String value(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  public static String runPath(String run) {
    return "/api/v1/runs/" + segment(run);
  }

  /** Address of the node that has answered last. */
  public URI address() {
    return addresses.getFirst();
  }

  public JsonNode get(String path) {
    return send(new Request(path, Map.of(), null));
  }

  /** Sends a request without a body. */
  public JsonNode post(String path) {
    return send(new Request(path, Map.of(KEY, UUID.randomUUID().toString()), new byte[0]));
  }

  /** Sends a request under an idempotency key: requests with the same key take effect once. */
  public JsonNode post(String path, String key, JsonNode body) {
    return send(
        new Request(path, Map.of(KEY, key, "Content-Type", "application/json"), body.toString().getBytes(StandardCharsets.UTF_8)));
  }

  /** Sends a part of a file. */
  JsonNode postPart(String path, byte[] part) {
    return retrying(() -> send(new Request(path, Map.of("Content-Type", "application/octet-stream"), part, transferMillis)));
  }

  /**
   * Makes a request of a transfer, and repeats it for about half a minute if the connection fails. A cluster that has never answered is
   * reported at once.
   */
  <T> T retrying(Supplier<T> request) {
    for (int attempt = 1;; attempt++) {
      try {
        return request.get();
      } catch (ControlException e) {
        if (e.kind() != Kind.UNREACHABLE || !answered || attempt == MAX_ATTEMPTS) {
          throw e;
        }
        pause.accept(Math.min(FIRST_PAUSE.toNanos() << (attempt - 1), MAX_PAUSE.toNanos()));
      }
    }
  }

  /** Replaces the pauses between such attempts. {@code other}: waits for this number of nanoseconds. */
  void pauseWith(LongConsumer other) {
    pause = other;
  }

  /** Replaces the timeout for sending a part of a file. */
  void limitTransfersTo(Duration timeout) {
    transferMillis = Math.toIntExact(timeout.toMillis());
  }

  /**
   * Fetches a part of a file, and compares it with its checksum.
   *
   * @param known what this machine has in its place, and what is returned without a transfer if it is the same; may be empty
   */
  byte[] getPart(String path, byte[] known) {
    String checksum = Parts.checksum(known);
    return send(new Request(path, known.length == 0 ? Map.of() : Map.of(Parts.KNOWN_HEADER, checksum), null), answer -> {
      if (answer.status == NO_CONTENT && checksum.equals(answer.checksum)) {
        return known;
      }
      if (!Parts.checksum(answer.body).equals(answer.checksum)) {
        throw new IOException("a part of a file has arrived with a wrong checksum");
      }
      return answer.body;
    });
  }

  /** The result of a request; empty if its target does not exist, or its state does not allow it. */
  static <T> Optional<T> unlessRefused(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (ControlException e) {
      if (e.kind() != Kind.REFUSED) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private JsonNode send(Request request) {
    return send(request, answer -> JSON.readTree(answer.body));
  }

  private <T> T send(Request request, Reading<T> reading) {
    List<String> problems = new ArrayList<>();
    int refusals = 0;
    int otherReleases = 0;
    Deque<URI> untried = new ArrayDeque<>(addresses);
    Set<URI> repeated = new HashSet<>();
    while (!untried.isEmpty()) {
      URI address = untried.remove();
      if (Thread.currentThread().isInterrupted()) {
        throw new ControlException(Kind.INTERRUPTED, "interrupted");
      }
      try {
        Answer answer = exchangeWithSameRelease(address, request);
        if (answer.status < SERVER_ERROR) {
          answered = true;
          prefer(address);
          requireSuccess(answer);
          return reading.of(answer);
        }
        problems.add(address + ": " + detail(answer));
      } catch (IOException e) {
        if (isSilence(e) && repeated.add(address)) {
          untried.add(address);
        } else {
          problems.add(address + ": " + reason(address, e));
          refusals += e instanceof ConnectException ? 1 : 0;
          otherReleases += e instanceof OtherReleaseException ? 1 : 0;
        }
      }
    }
    if (otherReleases > 0 && (!answered || otherReleases == addresses.size())) {
      throw new ControlException(
          Kind.BAD_INPUT,
          "this client has release %s, and needs nodes of the same release: %s; install the release of the nodes, or update them"
              .formatted(Release.version(), String.join("; ", problems)));
    }
    boolean noCluster = !answered && refusals == addresses.size();
    throw new ControlException(Kind.UNREACHABLE, "no node answers: " + String.join("; ", problems) + (noCluster ? advice : ""));
  }

  /** A node is asked for its release before it gets a request that changes something. */
  private Answer exchangeWithSameRelease(URI address, Request request) throws IOException {
    if (request.headers.containsKey(KEY) && !sameRelease.contains(address)) {
      requireSameRelease(address, exchange(address, new Request("/health/live", Map.of(), null)));
    }
    Answer answer = request.isLarge() ? exchangeInTime(address, request) : exchange(address, request);
    requireSameRelease(address, answer);
    return answer;
  }

  /** Errors of the HTTP server itself name no release, and are reported as they are. */
  private void requireSameRelease(URI address, Answer answer) throws OtherReleaseException {
    if (ReleaseHeader.matches(Release.version(), answer.release)) {
      sameRelease.add(address);
    } else if (answer.release != null || answer.status < REDIRECT || answer.status == NOT_FOUND) {
      sameRelease.remove(address);
      throw new OtherReleaseException(answer.release);
    }
  }

  /** Whether an open connection has timed out. A firewall may have forgotten it, so a new one may work. */
  private static boolean isSilence(IOException e) {
    return e instanceof SocketTimeoutException && !"Connect timed out".equalsIgnoreCase(e.getMessage());
  }

  /**
   * Sockets have no timeout for writing, so a large body would wait for many minutes on a dead connection. The interruption of a virtual
   * thread closes its socket.
   */
  private Answer exchangeInTime(URI address, Request request) throws IOException {
    FutureTask<Answer> task = new FutureTask<>(() -> exchange(address, request));
    Thread.startVirtualThread(task);
    try {
      return task.get(request.readMillis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      throw new SocketTimeoutException("no answer within " + request.readMillis / 1000 + " s");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new ControlException(Kind.INTERRUPTED, "interrupted");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new CompletionException(e.getCause());
    } finally {
      task.cancel(true);
    }
  }

  /** Sends a request to one node. The JDK's newer client takes several times as long for its first request. */
  private Answer exchange(URI address, Request request) throws IOException {
    URL url = address.resolve(request.path).toURL();
    HttpURLConnection connection =
        (HttpURLConnection) (TokenTransport.allowsProxy(address) ? url.openConnection() : url.openConnection(Proxy.NO_PROXY));
    if (trust != null && connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(trust.sockets());
    }
    connection.setConnectTimeout(CONNECT_MILLIS);
    connection.setReadTimeout(request.readMillis);
    connection.setInstanceFollowRedirects(false); // the token is for this address only
    connection.setRequestProperty("Accept", "*/*");
    connection.setRequestProperty("Authorization", "Bearer " + token.reveal());
    request.headers.forEach(connection::setRequestProperty);
    if (request.body != null) {
      connection.setDoOutput(true);
      try (OutputStream out = connection.getOutputStream()) {
        out.write(request.body);
      }
    }
    int status = connection.getResponseCode();
    try (InputStream body = status < BAD_REQUEST ? connection.getInputStream() : connection.getErrorStream()) {
      return new Answer(
          status, body == null ? new byte[0] : body.readAllBytes(), connection.getHeaderField(Parts.CHECKSUM_HEADER),
          connection.getHeaderField(ReleaseHeader.NAME));
    }
  }

  /** From now on, tries this address first. */
  private void prefer(URI address) {
    addresses.remove(address);
    addresses.addFirst(address);
  }

  private static void requireSuccess(Answer answer) {
    int status = answer.status;
    if (status >= OK && status < REDIRECT) {
      return;
    }
    if (status < BAD_REQUEST) {
      throw new ControlException(Kind.BAD_INPUT, "the server redirects the request, which no node does; give the address of a node");
    }
    String detail = detail(answer);
    throw switch (status) {
      case UNAUTHORISED, FORBIDDEN -> new ControlException(Kind.NOT_AUTHORISED, detail);
      case NOT_FOUND, CONFLICT -> new ControlException(Kind.REFUSED, detail);
      default -> new ControlException(Kind.BAD_INPUT, detail);
    };
  }

  private static String detail(Answer answer) {
    String body = new String(answer.body, StandardCharsets.UTF_8);
    try {
      return JSON.readTree(body).path("detail").asText(body);
    } catch (JsonProcessingException _) {
      return "status " + answer.status;
    }
  }

  private String reason(URI address, IOException e) {
    String message = e.getMessage() == null ? e.toString() : e.getMessage();
    return switch (e) {
      case UnknownHostException _ -> "unknown host";
      case ConnectException _ -> "connection refused";
      case SSLException _ when message.contains("PKIX path") -> trust == null
          ? "its certificate is from an unknown authority; give that of the cluster, such as --ca certs/ca/ca.pem"
          : "its certificate is not from the authority in the file given by --ca";
      case SocketException _ when address.getScheme().equals("http") -> "closes the connection; if it uses TLS, write https://";
      default -> message;
    };
  }
}
