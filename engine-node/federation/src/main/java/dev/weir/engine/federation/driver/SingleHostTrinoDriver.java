package dev.weir.engine.federation.driver;

import io.trino.jdbc.$internal.okhttp3.Call;
import io.trino.jdbc.$internal.okhttp3.OkHttpClient;
import io.trino.jdbc.$internal.okhttp3.Protocol;
import io.trino.jdbc.$internal.okhttp3.Request;
import io.trino.jdbc.$internal.okhttp3.Response;
import io.trino.jdbc.$internal.okhttp3.ResponseBody;
import io.trino.jdbc.NonRegisteringTrinoDriver;
import java.net.HttpURLConnection;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The Trino JDBC driver, restricted to the connection's host. Each Trino response names the URI to
 * call next. An unrestricted driver would follow it to any host, sending the password there or
 * reaching an address that {@code ConnectionGuard} blocks.
 *
 * <p>For the same reason, Trino's spooling protocol is disabled: it downloads result segments from
 * other hosts. The server then returns all rows itself.
 */
public final class SingleHostTrinoDriver extends NonRegisteringTrinoDriver {
  private static final String SPOOLING_HEADER = "X-Trino-Query-Data-Encoding";

  /**
   * Restricts an HTTP client to the host of its first POST request, which submits the statement to
   * the configured host. The driver calls this for two clients: one runs statements, and one
   * downloads spooled result segments. The second never sends a POST, so all its requests are
   * rejected.
   */
  @Override
  protected Call.Factory wrapClient(OkHttpClient client) {
    AtomicReference<String> server = new AtomicReference<>();
    return client
        .newBuilder()
        .followRedirects(false)
        .addInterceptor(
            chain -> {
              Request request = chain.request();
              String host = request.url().host();
              if (request.method().equals("POST")) {
                server.compareAndSet(null, host);
              }
              return host.equals(server.get())
                  ? chain.proceed(request.newBuilder().removeHeader(SPOOLING_HEADER).build())
                  : forbidden(request, host);
            })
        .build();
  }

  /**
   * Returns a synthetic 403 response for a blocked request. Throwing an exception instead would
   * make the driver retry for minutes.
   */
  private static Response forbidden(Request request, String host) {
    return new Response.Builder()
        .request(request)
        .protocol(Protocol.HTTP_1_1)
        .code(HttpURLConnection.HTTP_FORBIDDEN)
        .message("Forbidden")
        .body(
            ResponseBody.create(
                "Weir does not follow a Trino response to another host: " + host, null))
        .build();
  }
}
