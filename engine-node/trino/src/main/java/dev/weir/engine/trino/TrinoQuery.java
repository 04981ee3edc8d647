package dev.weir.engine.trino;

import com.fasterxml.jackson.databind.JsonNode;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One statement in Trino's client protocol: a POST, and then a GET of each {@code nextUri}. Closing
 * it cancels the statement if it has not finished. Only {@link #cancel} is thread-safe.
 */
public final class TrinoQuery implements AutoCloseable {
  /** Trino responds within a second even without rows, so this detects a coordinator that hangs. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

  /** Trino sends pages of a few megabytes, unless single rows are larger. */
  private static final long RESPONSE_BYTES_MAX = 256L << 20;

  /** A GET can be repeated without losing rows, which covers a connection that was reset. */
  private static final RetryPolicy<Object> CONNECTION_RESETS = Retries.on(IOException.class, 2);

  /**
   * A coordinator lists its nodes and their catalogs at this interval. It accepts queries before
   * the first complete list, so immediate retries would all fail.
   */
  public static final Duration NODE_LIST_INTERVAL = Duration.ofSeconds(5);

  private static final int HTTP_OK = 200;
  private static final Set<Integer> HTTP_TRANSIENT = Set.of(404, 410, 429, 502, 503, 504);

  private final HttpClient http;
  private final URI coordinator;
  private final Map<String, String> headers;
  private final TrinoErrors errors;
  private final Consumer<String> check;
  private final AtomicBoolean cancelled = new AtomicBoolean();
  private volatile @Nullable URI next;

  /**
   * Creates the statement {@code errors.sent()} without sending it.
   *
   * @param check receives Trino's query ID before the statement starts, and may refuse the
   *     coordinator
   */
  TrinoQuery(
      HttpClient http,
      URI coordinator,
      Map<String, String> headers,
      TrinoErrors errors,
      Consumer<String> check) {
    this.http = http;
    this.coordinator = coordinator;
    this.headers = headers;
    this.errors = errors;
    this.check = check;
  }

  /**
   * Returns the next page. Must not be called after the last page.
   *
   * @throws WeirException if the statement failed
   */
  public TrinoPage next() throws TrinoLostException, InterruptedException {
    URI uri = next;
    TrinoPage page = uri == null ? submit() : fetch(uri);
    JsonNode error = page.field("error");
    if (!error.isObject()) {
      return page;
    }
    // The user name is a credential.
    String message =
        error
            .path("message")
            .asText(error.path("errorName").asText())
            .replace(headers.get("X-Trino-User"), "…");
    if (TrinoErrors.isTransient(error)) {
      boolean unlisted = error.path("errorName").asText().equals("NO_NODES_AVAILABLE");
      throw new TrinoLostException(message, unlisted ? NODE_LIST_INTERVAL : Duration.ZERO);
    }
    throw errors.convert(error, message);
  }

  /** Runs the statement to completion and returns its last page, passing each row to a consumer. */
  TrinoPage readAll(Consumer<JsonNode> rows) throws TrinoLostException, InterruptedException {
    while (true) {
      TrinoPage page = next();
      page.rows().forEach(rows);
      if (page.isLast()) {
        return page;
      }
    }
  }

  private TrinoPage submit() throws TrinoLostException, InterruptedException {
    HttpRequest.Builder request =
        request(URI.create(coordinator + "/v1/statement"))
            .POST(BodyPublishers.ofString(errors.sent().text()));
    try {
      // Trino starts the statement with the first GET, so an interrupted POST leaves nothing
      // running.
      TrinoPage page = send(request);
      check.accept(page.field("id").asText());
      return page;
    } catch (IOException e) {
      throw new TrinoLostException(
          "the Trino coordinator at " + coordinator + " is not reachable: " + reason(e), false, e);
    }
  }

  private TrinoPage fetch(URI uri) throws TrinoLostException, InterruptedException {
    try {
      return Retries.getInterruptibly(CONNECTION_RESETS, () -> send(request(uri)));
    } catch (IOException e) {
      throw new TrinoLostException(
          "the Trino coordinator at " + coordinator + " was lost: " + reason(e), true, e);
    }
  }

  private static String reason(IOException e) {
    return e instanceof ConnectException
        ? "no connection"
        : Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
  }

  private TrinoPage send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<byte[]> response =
        http.send(
            request.build(), BodyHandlers.limiting(BodyHandlers.ofByteArray(), RESPONSE_BYTES_MAX));
    int status = response.statusCode();
    if (HTTP_TRANSIENT.contains(status)) {
      throw new IOException("HTTP status " + status);
    }
    if (status != HTTP_OK) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the Trino coordinator at "
              + coordinator
              + " rejected the request with HTTP status "
              + status,
          "Check the cluster's Trino configuration and the log of its coordinator.");
    }
    TrinoPage page = new TrinoPage(response.body());
    // Only the path is used, so that the query's credentials go to no other host.
    next =
        page.isLast()
            ? null
            : coordinator.resolve(URI.create(page.field("nextUri").asText()).getRawPath());
    return page;
  }

  private HttpRequest.Builder request(URI uri) {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(RESPONSE_TIMEOUT);
    headers.forEach(request::header);
    return request;
  }

  /** Requests that Trino stops the statement. Never blocks, and may be called repeatedly. */
  public void cancel() {
    URI uri = next;
    if (uri != null && !cancelled.getAndSet(true)) {
      // If this request fails, Trino abandons the statement because no client polls it.
      var unused = http.sendAsync(request(uri).DELETE().build(), BodyHandlers.discarding());
    }
  }

  @Override
  public void close() {
    cancel();
  }
}
