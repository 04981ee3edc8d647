package dev.weir.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.config.ApiHeaders;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A JSON client for the REST API of one warehouse. Thread-safe. */
public final class WeirApi implements AutoCloseable {
  /** Maximum size of a response body. */
  public static final long RESPONSE_BYTES_MAX = 64_000_000;

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(30);
  private static final int HTTP_INTERNAL = 500;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final URI base;
  private final Supplier<String> token;
  private final Duration timeout;
  private final HttpClient client;

  /**
   * Creates a client.
   *
   * @param base the base URL without a path, such as {@code http://127.0.0.1:7400}
   * @param token called for each request, so that the token can be rotated; never logged
   * @param timeout the timeout per request
   */
  public WeirApi(URI base, Supplier<String> token, Duration timeout) {
    this(base, token, timeout, null);
  }

  /**
   * Creates a client with custom TLS settings.
   *
   * @param tls the trusted CAs and client certificate; null for the JVM's defaults
   */
  public WeirApi(URI base, Supplier<String> token, Duration timeout, @Nullable SSLContext tls) {
    this.base = base;
    this.token = token;
    this.timeout = timeout;
    HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT);
    this.client = (tls == null ? builder : builder.sslContext(tls)).build();
  }

  /** Sends a GET request and returns the response body, or empty for status 404. */
  public Optional<JsonNode> find(String path) {
    HttpResponse<String> response = send("GET", path, null);
    return response.statusCode() == 404 ? Optional.empty() : Optional.of(read(response));
  }

  /**
   * Sends a GET request and returns the response body.
   *
   * @throws WeirException the error that the server returned, or UNAVAILABLE if it does not respond
   */
  public JsonNode get(String path) {
    return read(send("GET", path, null));
  }

  /** Sends a PUT request and returns the response body. Fails like {@link #get}. */
  public JsonNode put(String path, JsonNode body) {
    return read(send("PUT", path, body));
  }

  /** Sends a POST request and returns the response body. Fails like {@link #get}. */
  public JsonNode post(String path, JsonNode body) {
    return read(send("POST", path, body));
  }

  /** Posts the raw content of a file and returns the response body. Fails like {@link #get}. */
  public JsonNode upload(String path, Path file) {
    try {
      return read(
          send(
              request(path)
                  .timeout(UPLOAD_TIMEOUT)
                  .header("Content-Type", "application/octet-stream")
                  .POST(HttpRequest.BodyPublishers.ofFile(file))
                  .build()));
    } catch (FileNotFoundException e) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "The file " + file + " does not exist.",
          "Check spec.load of the Table.",
          e);
    }
  }

  /** Sends a DELETE request and returns false for status 404. Fails like {@link #get}. */
  public boolean delete(String path) {
    HttpResponse<String> response = send("DELETE", path, null);
    if (response.statusCode() == 404) {
      return false;
    }
    JsonNode unused = read(response);
    return true;
  }

  /** Percent-encodes a URL path segment. */
  public static String encodeSegment(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns an empty JSON object for building a request body. */
  public static ObjectNode object() {
    return JSON.createObjectNode();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(base.resolve(path))
        .timeout(timeout)
        .header("Authorization", "Bearer " + token.get())
        .header(ApiHeaders.RECONCILER, "true")
        .header("Accept", "application/json");
  }

  private HttpResponse<String> send(String method, String path, @Nullable JsonNode body) {
    HttpRequest.Builder request = request(path);
    if (body == null) {
      return send(request.method(method, HttpRequest.BodyPublishers.noBody()).build());
    }
    return send(
        request
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body.toString()))
            .build());
  }

  private HttpResponse<String> send(HttpRequest request) {
    String call = request.method() + " " + request.uri().getPath();
    try {
      return client.send(
          request,
          HttpResponse.BodyHandlers.limiting(
              HttpResponse.BodyHandlers.ofString(), RESPONSE_BYTES_MAX));
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          call + ": " + base + " does not respond: " + e.getMessage(),
          "check that the warehouse is running; the request will be retried",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.CANCELLED, call + " was interrupted", null, e);
    }
  }

  private static JsonNode read(HttpResponse<String> response) {
    JsonNode body = parse(response);
    if (response.statusCode() / 100 == 2) {
      return body;
    }
    JsonNode error = body.path("error");
    String call = response.request().method() + " " + response.request().uri().getPath();
    throw new WeirException(
        codeOf(error.path("code").asText(""), response.statusCode()),
        error.path("message").asText(call + " returned HTTP " + response.statusCode()),
        error.path("hint").isTextual() ? error.path("hint").textValue() : null);
  }

  /** Converts the error object of a response to an exception. */
  public static WeirException failure(JsonNode error) {
    return new WeirException(
        codeOf(error.path("code").asText(""), HTTP_INTERNAL),
        error.path("message").asText(),
        error.path("hint").asText(null));
  }

  private static JsonNode parse(HttpResponse<String> response) {
    try {
      return response.body().isBlank() ? MissingNode.getInstance() : JSON.readTree(response.body());
    } catch (JsonProcessingException e) {
      if (response.statusCode() / 100 != 2) {
        return MissingNode
            .getInstance(); // Probably a proxy's error page; the status code suffices.
      }
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          response.request().uri().getPath() + " did not return JSON",
          "check whether another service is listening at this address",
          e);
    }
  }

  private static ErrorCode codeOf(String name, int status) {
    for (ErrorCode code : ErrorCode.values()) {
      if (code.name().equals(name)) {
        return code;
      }
    }
    return switch (status) {
      case 400, 422 -> ErrorCode.BAD_REQUEST;
      case 401 -> ErrorCode.UNAUTHENTICATED;
      case 403 -> ErrorCode.PERMISSION_DENIED;
      case 404 -> ErrorCode.RESOURCE_NOT_FOUND;
      case 409, 412 -> ErrorCode.COMMIT_CONFLICT;
      case 502, 503, 504 -> ErrorCode.UNAVAILABLE;
      default -> ErrorCode.INTERNAL;
    };
  }

  @Override
  public void close() {
    client.close();
  }
}
