package dev.weir.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends the requests of a {@link RestClient}. Implementations are thread-safe. */
interface HttpTransport extends AutoCloseable {
  Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** A response with any status. The caller closes the body. */
  record Response(int status, InputStream body) {}

  Response send(String method, URI uri, Map<String, String> headers, @Nullable RequestBody body)
      throws IOException;

  @Override
  default void close() {}
}
