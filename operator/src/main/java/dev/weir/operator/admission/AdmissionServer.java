package dev.weir.operator.admission;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.operator.tls.ServingKey;
import dev.weir.operator.tls.TlsCredential;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTPS server of the admission webhook. The API server sends no credentials, so it is
 * authenticated by a secret URL path instead. Without authentication, any client could learn table
 * names from the hints in validation errors. Thread-safe.
 */
public final class AdmissionServer implements AutoCloseable {
  /** The maximum size of a request, which contains both the old and the new resource. */
  static final int BODY_BYTES_MAX = 3 * 1024 * 1024;

  /** The maximum total size of all requests in progress. */
  static final int ALL_BYTES_MAX = 4 * BODY_BYTES_MAX;

  /**
   * The minimum number of bytes that a request counts against {@link #ALL_BYTES_MAX}. This limits
   * the server to 192 concurrent requests.
   */
  static final int REQUEST_BYTES_MIN = 64 * 1024;

  /** The timeout for reading a request body. */
  private static final Duration BODY_TIMEOUT = Duration.ofSeconds(4);

  private static final Logger LOG = LoggerFactory.getLogger(AdmissionServer.class);
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private final AdmissionReviewer reviewer;
  private final Duration bodyTimeout;
  private final ServingKey key = new ServingKey();
  private final HttpsServer server;
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final Semaphore bytes = new Semaphore(ALL_BYTES_MAX);
  private volatile String path = "";
  private boolean open;

  /**
   * Binds the port. No request is served until {@link #use} is called.
   *
   * @throws WeirException PORT_IN_USE
   */
  public AdmissionServer(InetSocketAddress address, AdmissionReviewer reviewer) {
    this(address, reviewer, BODY_TIMEOUT);
  }

  AdmissionServer(InetSocketAddress address, AdmissionReviewer reviewer, Duration bodyTimeout) {
    this.reviewer = reviewer;
    this.bodyTimeout = bodyTimeout;
    try {
      server = HttpsServer.create(address, 0);
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.PORT_IN_USE,
          "cannot listen for the webhook on " + address + ": " + e.getMessage(),
          "free the webhook's port or configure another port",
          e);
    }
    server.setHttpsConfigurator(new HttpsConfigurator(key.context()));
    server.setExecutor(workers);
    server.createContext("/", this::handle);
  }

  /** Sets the serving certificate and the secret path, and starts the server on the first call. */
  public synchronized void use(TlsCredential serving, String secretPath) {
    key.use(serving);
    path = secretPath;
    if (!open) {
      open = true;
      server.start();
    }
  }

  private void handle(HttpExchange exchange) {
    try (exchange) {
      int status = exchange.getRequestMethod().equals("POST") ? 200 : 405;
      status = isSecretPath(exchange.getRequestURI().getPath()) ? status : 404;
      if (status == 200) {
        serve(exchange);
      } else {
        reject(exchange, status);
      }
    } catch (IOException e) {
      LOG.debug("connection lost", e);
    } catch (RuntimeException e) {
      LOG.error(
          "admission review failed",
          e); // The webhook fails open: the API server admits the resource without validation.
    }
  }

  private boolean isSecretPath(String requestedPath) {
    return MessageDigest.isEqual(
        requestedPath.getBytes(StandardCharsets.UTF_8), path.getBytes(StandardCharsets.UTF_8));
  }

  private void serve(HttpExchange exchange) throws IOException {
    long length = length(exchange);
    if (length > BODY_BYTES_MAX) {
      reject(exchange, 413);
      return;
    }
    int share = (int) Math.max(length < 0 ? BODY_BYTES_MAX : length, REQUEST_BYTES_MIN);
    if (!bytes.tryAcquire(share)) {
      LOG.warn("too many concurrent admission reviews");
      reject(exchange, 503);
      return;
    }
    try {
      review(exchange);
    } finally {
      bytes.release(share);
    }
  }

  /**
   * Responds with a status code and no body. Reads the rest of the request before responding: if
   * the response is sent first, about one connection in a thousand hangs until the server closes
   * it.
   */
  private static void reject(HttpExchange exchange, int status) throws IOException {
    exchange.getRequestBody().close();
    exchange.sendResponseHeaders(status, -1);
  }

  private static long length(HttpExchange exchange) {
    String given = exchange.getRequestHeaders().getFirst("Content-Length");
    return given == null
        ? -1
        : Long.parseLong(given.strip()); // the HTTP server has already validated this header
  }

  private void review(HttpExchange exchange) throws IOException {
    byte[] body = body(exchange);
    if (body.length > BODY_BYTES_MAX) {
      reject(exchange, 413);
      return;
    }
    Optional<AdmissionRequest> request = AdmissionRequest.of(parse(body));
    if (request.isEmpty()) {
      reject(exchange, 400);
      return;
    }
    byte[] response = JSON.writeValueAsBytes(reviewer.review(request.get()));
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, response.length);
    exchange.getResponseBody().write(response);
  }

  /** Reads the body, up to one byte over the size limit. Fails if the client is too slow. */
  private byte[] body(HttpExchange exchange) throws IOException {
    Future<byte[]> body =
        workers.submit(() -> exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1));
    try {
      return body.get(bodyTimeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      throw new IOException("cannot read the request body", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the operator is stopping", e);
    } finally {
      body.cancel(true);
    }
  }

  private static JsonNode parse(byte[] body) throws IOException {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      return JSON.missingNode();
    }
  }

  /** Stops the server and abandons pending requests. */
  @Override
  public void close() {
    server.stop(0);
    workers.shutdownNow();
  }
}
