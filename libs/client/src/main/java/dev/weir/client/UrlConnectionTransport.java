package dev.weir.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The transport of short-lived processes. HttpURLConnection starts ten times faster than {@code
 * java.net.http.HttpClient}, and a CLI process makes only one or two calls. It waits for a response
 * without a timeout and cannot be interrupted.
 */
final class UrlConnectionTransport implements HttpTransport {
  private static final int CHUNK_BYTES = 1 << 16;
  private static final int FILE_BUFFER_BYTES = 1 << 18;

  @Override
  public Response send(
      String method, URI uri, Map<String, String> headers, @Nullable RequestBody body)
      throws IOException {
    HttpURLConnection connection = open(uri);
    connection.setRequestMethod(method);
    headers.forEach(connection::setRequestProperty);
    if (body != null) {
      connection.setDoOutput(true);
      write(connection, body);
    }
    int status = connection.getResponseCode();
    InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream();
    return new Response(status, in == null ? InputStream.nullInputStream() : in);
  }

  private static void write(HttpURLConnection connection, RequestBody body) throws IOException {
    switch (body) {
      case RequestBody.Text text -> {
        // Avoids streaming mode, in which the JDK hides the body of a 401 response.
        try (OutputStream out = connection.getOutputStream()) {
          out.write(text.text().getBytes(StandardCharsets.UTF_8));
        }
      }
      case RequestBody.Bytes bytes -> {
        try (OutputStream out = connection.getOutputStream()) {
          out.write(bytes.content().array());
        }
      }
      case RequestBody.File file -> {
        connection.setFixedLengthStreamingMode(Files.size(file.path()));
        try (InputStream in = Files.newInputStream(file.path());
            OutputStream out = connection.getOutputStream()) {
          // Files.copy makes two system calls for every 16 KiB.
          byte[] buffer = new byte[FILE_BUFFER_BYTES];
          for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            out.write(buffer, 0, read);
          }
        }
      }
      case RequestBody.Tar tar -> {
        connection.setChunkedStreamingMode(CHUNK_BYTES);
        tar.writeTo(connection.getOutputStream());
      }
    }
  }

  /** Returns the status of an unauthenticated GET request, or -1 if the server is unreachable. */
  static int probe(URI uri) {
    try {
      HttpURLConnection connection = open(uri);
      connection.setReadTimeout(connection.getConnectTimeout());
      int status = connection.getResponseCode();
      connection.disconnect();
      return status;
    } catch (IOException unreachable) {
      return -1;
    }
  }

  private static HttpURLConnection open(URI uri) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
    return connection;
  }
}
