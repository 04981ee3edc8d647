package dev.weir.cli;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The CLI's REST client. Uses HttpURLConnection, which starts ten times faster than {@code
 * java.net.http.HttpClient}; a CLI process makes only one or two calls.
 */
final class ApiClient {
  /** Preserves the precision and scale of numbers in responses. */
  static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private static final int CHUNK_BYTES = 1 << 16;
  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

  private final String baseUrl;
  private final String token;
  private final String unreachableHint;

  /** Creates a client for the local server. */
  ApiClient(String baseUrl, String token) {
    this(baseUrl, token, "Start Weir with ./weir up, or run ./weir doctor.");
  }

  /**
   * @param unreachableHint the hint to show when the server is unreachable
   */
  ApiClient(String baseUrl, String token, String unreachableHint) {
    this.baseUrl = baseUrl;
    this.token = token;
    this.unreachableHint = unreachableHint;
  }

  JsonNode get(String path) {
    return json(open("GET", path, null));
  }

  JsonNode delete(String path) {
    return json(open("DELETE", path, null));
  }

  JsonNode post(String path, JsonNode body) {
    return json(send("POST", path, "application/json", body.toString()));
  }

  JsonNode put(String path, String contentType, String body) {
    return json(send("PUT", path, contentType, body));
  }

  /** Streams a file as the request body. */
  JsonNode postFile(String path, Path file) {
    try {
      HttpURLConnection connection = connect("POST", path, null);
      connection.setDoOutput(true);
      connection.setRequestProperty("Content-Type", "application/octet-stream");
      connection.setFixedLengthStreamingMode(Files.size(file));
      try (OutputStream out = connection.getOutputStream()) {
        Files.copy(file, out);
      }
      return json(connection);
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  /** Streams files as a single tar archive. */
  JsonNode postTar(String path, List<Path> files) {
    try {
      HttpURLConnection connection = connect("POST", path, null);
      connection.setDoOutput(true);
      connection.setRequestProperty("Content-Type", "application/x-tar");
      connection.setChunkedStreamingMode(CHUNK_BYTES);
      // Deliberately not closed on failure: closing would end the request as if it were complete.
      TarArchiveOutputStream tar =
          new TarArchiveOutputStream(connection.getOutputStream(), "UTF-8");
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
      for (Path file : files) {
        TarArchiveEntry entry = new TarArchiveEntry(file.toString(), true);
        entry.setSize(Files.size(file));
        tar.putArchiveEntry(entry);
        Files.copy(file, tar);
        tar.closeArchiveEntry();
      }
      tar.close();
      return json(connection);
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  /** Copies the response body to {@code out} unchanged. */
  void copy(String path, String accept, OutputStream out) {
    HttpURLConnection connection = open("GET", path, accept);
    try (InputStream in = responseBody(connection)) {
      in.transferTo(out);
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  /** Returns the HTTP status of an unauthenticated request, or -1 if the server is unreachable. */
  static int probe(String url) {
    try {
      HttpURLConnection connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
      connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
      connection.setReadTimeout(CONNECT_TIMEOUT_MILLIS);
      int status = connection.getResponseCode();
      connection.disconnect();
      return status;
    } catch (IOException unreachable) {
      return -1;
    }
  }

  /** Returns the response body as a stream. The caller closes it. */
  InputStream stream(String path) throws IOException {
    return responseBody(connect("GET", path, "*/*"));
  }

  static String encode(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private HttpURLConnection send(String method, String path, String contentType, String body) {
    try {
      HttpURLConnection connection = connect(method, path, null);
      connection.setDoOutput(true);
      connection.setRequestProperty("Content-Type", contentType);
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      // Avoid streaming mode, in which the JDK hides the body of a 401 response.
      try (OutputStream out = connection.getOutputStream()) {
        out.write(bytes);
      }
      return connection;
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  private HttpURLConnection open(String method, String path, @Nullable String accept) {
    try {
      return connect(method, path, accept);
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  private HttpURLConnection connect(String method, String path, @Nullable String accept)
      throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(baseUrl + path).toURL().openConnection();
    connection.setRequestMethod(method);
    connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
    connection.setRequestProperty("Authorization", "Bearer " + token);
    connection.setRequestProperty("Accept", accept == null ? "application/json" : accept);
    return connection;
  }

  private JsonNode json(HttpURLConnection connection) {
    try (InputStream in = responseBody(connection)) {
      byte[] bytes = in.readAllBytes();
      return bytes.length == 0 ? JSON.nullNode() : JSON.readTree(bytes);
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  private static InputStream responseBody(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    if (status < 400) {
      return connection.getInputStream();
    }
    try (InputStream error = connection.getErrorStream()) {
      byte[] bytes = error == null ? new byte[0] : error.readAllBytes();
      throw failure(status, new String(bytes, StandardCharsets.UTF_8));
    }
  }

  private static WeirException failure(int status, String body) {
    try {
      return failure(JSON.readTree(body).path("error"));
    } catch (IOException | IllegalArgumentException notWeirError) {
      return new WeirException(
          ErrorCode.UNAVAILABLE,
          "The server responded with HTTP status " + status + ".",
          "Check the server log. ./weir status prints its path.");
    }
  }

  /** Converts the {@code error} object of a response to an exception. */
  static WeirException failure(JsonNode error) {
    SourcePosition position =
        error.hasNonNull("line")
            ? new SourcePosition(
                error.path("line").asInt(),
                error.path("column").asInt(1),
                error.path("length").asInt(1))
            : null;
    return new WeirException(
        ErrorCode.valueOf(error.path("code").asText()),
        error.path("message").asText(),
        error.path("hint").asText(null),
        position,
        null);
  }

  private WeirException unreachable(IOException e) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "Cannot reach Weir at "
            + baseUrl
            + (e instanceof ConnectException ? "." : ": " + e.getMessage()),
        unreachableHint,
        e);
  }
}
