package dev.weir.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.TeamToken;
import dev.weir.contracts.config.ApiHeaders;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The client of one warehouse's REST API. A failed request throws the {@link WeirException} that
 * the server returned, or UNAVAILABLE if the server does not respond. Thread-safe.
 */
public final class RestClient implements AutoCloseable {
  private static final String JSON_TYPE = "application/json";
  private static final int NOT_FOUND = 404;

  /**
   * The client settings that differ between CLI commands and reconcilers.
   *
   * @param fallbackCode maps the HTTP status to an error code when a failed response contains no
   *     code
   */
  private record Profile(
      ObjectMapper json,
      Map<String, String> headers,
      String unavailableHint,
      IntFunction<ErrorCode> fallbackCode) {}

  private final String baseUrl;
  private final Supplier<String> token;
  private final HttpTransport transport;
  private final Profile profile;

  private RestClient(
      String baseUrl, Supplier<String> token, HttpTransport transport, Profile profile) {
    this.baseUrl = baseUrl;
    this.token = token;
    this.transport = transport;
    this.profile = profile;
  }

  /** Creates a client for a CLI command that connects to the standalone server on this machine. */
  public static RestClient forCommand(String baseUrl, String token) {
    return forCommand(baseUrl, token, "Start Weir with ./weir up, or run ./weir doctor.");
  }

  /**
   * Creates a client for a command. It starts quickly, has no response timeout and preserves all
   * digits of decimals.
   *
   * @param baseUrl without a trailing slash, such as {@code http://127.0.0.1:7400}
   * @param unavailableHint the next step to suggest when the server is unreachable
   */
  public static RestClient forCommand(String baseUrl, String token, String unavailableHint) {
    return new RestClient(
        baseUrl,
        () -> token,
        new UrlConnectionTransport(),
        new Profile(
            JsonMappers.EXACT_DECIMALS,
            Map.of(),
            unavailableHint,
            status -> ErrorCode.UNAVAILABLE));
  }

  /**
   * Creates a client for a reconciler. Its requests carry a header that stops the server from
   * counting them as user visits.
   *
   * @param base the base URL without a path
   * @param token called for each request, so that the token can be rotated
   * @param timeout the timeout per request, except for uploads
   * @param tls the trusted CAs and client certificate; null for the JVM's defaults
   */
  public static RestClient forReconciler(
      URI base, Supplier<String> token, Duration timeout, @Nullable SSLContext tls) {
    return new RestClient(
        base.getScheme() + "://" + base.getRawAuthority(),
        token,
        new PooledTransport(timeout, tls),
        new Profile(
            JsonMappers.STRICT,
            Map.of(ApiHeaders.RECONCILER, "true"),
            "Check that the warehouse is running. The request will be retried.",
            ApiErrors::codeOfStatus));
  }

  /**
   * Returns a client that acts as a team. This client must have the built-in administrator's token.
   * The two share their connections, so close only this one.
   */
  public RestClient asTeam(String namespace) {
    return new RestClient(
        baseUrl, () -> new TeamToken(namespace, token.get()).format(), transport, profile);
  }

  public JsonNode get(String path) {
    return json("GET", path, null);
  }

  /** Like {@link #get}, but returns empty for status 404. */
  public Optional<JsonNode> find(String path) {
    return jsonIfExists("GET", path);
  }

  public JsonNode post(String path, JsonNode body) {
    return json("POST", path, new RequestBody.Text(JSON_TYPE, body.toString()));
  }

  public JsonNode post(String path, String contentType, byte[] body) {
    return json("POST", path, new RequestBody.Bytes(contentType, ByteBuffer.wrap(body)));
  }

  public JsonNode put(String path, JsonNode body) {
    return put(path, JSON_TYPE, body.toString());
  }

  public JsonNode put(String path, String contentType, String body) {
    return json("PUT", path, new RequestBody.Text(contentType, body));
  }

  public JsonNode delete(String path) {
    return json("DELETE", path, null);
  }

  /** Like {@link #delete}, but returns false for status 404. */
  public boolean deleteIfExists(String path) {
    return jsonIfExists("DELETE", path).isPresent();
  }

  /** Streams a file as the request body. */
  public JsonNode postFile(String path, Path file) {
    if (!Files.exists(file)) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE, "The file " + file + " does not exist.", "Check its path.");
    }
    return json("POST", path, new RequestBody.File(file));
  }

  /** Streams files as a single tar archive. */
  public JsonNode postTar(String path, List<Path> files) {
    return json("POST", path, new RequestBody.Tar(files));
  }

  /** Copies the body of a GET response to {@code out} unchanged. */
  public void copy(String path, String accept, OutputStream out) {
    try (InputStream in = body(path, send("GET", path, accept, null))) {
      in.transferTo(out);
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  /** Returns the body of a GET response as a stream. The caller closes it. */
  public InputStream stream(String path) throws IOException {
    return body(path, send("GET", path, "*/*", null));
  }

  /** Returns the status of an unauthenticated GET request, or -1 if the server is unreachable. */
  public static int probe(String url) {
    return UrlConnectionTransport.probe(URI.create(url));
  }

  /** Percent-encodes a path segment or a query parameter. */
  public static String encode(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns an empty JSON object for building a request body. */
  public static ObjectNode object() {
    return JsonMappers.STRICT.createObjectNode();
  }

  private JsonNode json(String method, String path, @Nullable RequestBody body) {
    try {
      return parse(path, send(method, path, JSON_TYPE, body));
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  private Optional<JsonNode> jsonIfExists(String method, String path) {
    try {
      HttpTransport.Response response = send(method, path, JSON_TYPE, null);
      if (response.status() == NOT_FOUND) {
        response.body().close();
        return Optional.empty();
      }
      return Optional.of(parse(path, response));
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  private HttpTransport.Response send(
      String method, String path, String accept, @Nullable RequestBody body) throws IOException {
    Map<String, String> headers = new HashMap<>(profile.headers());
    String bearer = token.get();
    if (!bearer.isEmpty()) {
      headers.put("Authorization", "Bearer " + bearer);
    }
    headers.put("Accept", accept);
    if (body != null) {
      headers.put("Content-Type", body.contentType());
    }
    return transport.send(method, URI.create(baseUrl + path), headers, body);
  }

  /** Parses the response body as JSON. Returns a {@code MissingNode} if the body is empty. */
  private JsonNode parse(String path, HttpTransport.Response response) throws IOException {
    try (InputStream in = body(path, response)) {
      return profile.json().readTree(in);
    } catch (JsonProcessingException e) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          baseUrl + withoutQuery(path) + " did not return JSON.",
          "Check whether another service is listening at the server's URL instead of Weir.",
          e);
    }
  }

  private InputStream body(String path, HttpTransport.Response response) throws IOException {
    if (response.status() / 100 == 2) {
      return response.body();
    }
    JsonNode error;
    try (InputStream in = response.body()) {
      error = profile.json().readTree(in).path("error");
    } catch (JsonProcessingException notJson) {
      // The body is not JSON; it is probably the error page of a proxy.
      error = MissingNode.getInstance();
    }
    ErrorCode fallback = profile.fallbackCode().apply(response.status());
    if (error.hasNonNull("message")) {
      throw ApiErrors.toException(error, fallback);
    }
    throw new WeirException(
        fallback,
        withoutQuery(path) + " returned HTTP status " + response.status() + ".",
        "Check the server log, and any proxy in front of the server.");
  }

  private static String withoutQuery(String path) {
    return path.split("\\?", 2)[0];
  }

  private WeirException unreachable(IOException e) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "Cannot reach Weir at "
            + baseUrl
            + (e instanceof ConnectException ? "." : ": " + e.getMessage()),
        profile.unavailableHint(),
        e);
  }

  @Override
  public void close() {
    transport.close();
  }
}
