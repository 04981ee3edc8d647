package dev.weir.client;

import dev.weir.contracts.error.WeirException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The transport of long-running processes: it pools connections, limits the duration and the size
 * of a response, and can be interrupted at shutdown.
 */
final class PooledTransport implements HttpTransport {
  private static final long RESPONSE_BYTES_MAX = 64_000_000;
  private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(30);

  private final HttpClient client;
  private final Duration timeout;

  PooledTransport(Duration timeout, @Nullable SSLContext tls) {
    HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT);
    this.client = (tls == null ? builder : builder.sslContext(tls)).build();
    this.timeout = timeout;
  }

  @Override
  public Response send(
      String method, URI uri, Map<String, String> headers, @Nullable RequestBody body)
      throws IOException {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(UPLOAD_TIMEOUT);
    headers.forEach(request::header);
    return switch (body) {
      case null -> send(request.timeout(timeout).method(method, BodyPublishers.noBody()));
      case RequestBody.Bytes bytes ->
          send(request.method(method, BodyPublishers.ofByteArray(bytes.content().array())));
      case RequestBody.Text text ->
          send(request.timeout(timeout).method(method, BodyPublishers.ofString(text.text())));
      case RequestBody.File file ->
          send(request.method(method, BodyPublishers.ofFile(file.path())));
      case RequestBody.Tar tar -> {
        Path archive = Files.createTempFile("weir-upload", ".tar");
        try (OutputStream out = Files.newOutputStream(archive)) {
          tar.writeTo(out);
          yield send(request.method(method, BodyPublishers.ofFile(archive)));
        } finally {
          Files.delete(archive);
        }
      }
    };
  }

  private Response send(HttpRequest.Builder request) throws IOException {
    try {
      HttpResponse<byte[]> response =
          client.send(
              request.build(),
              BodyHandlers.limiting(BodyHandlers.ofByteArray(), RESPONSE_BYTES_MAX));
      return new Response(response.statusCode(), new ByteArrayInputStream(response.body()));
    } catch (InterruptedException e) {
      throw WeirException.interrupted("The request was interrupted.", e);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
