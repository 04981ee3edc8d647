package dev.weir.engine.federation;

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
 * The Trino JDBC driver, restricted to the connection's host. Each response specifies the next URI;
 * an unrestricted driver would send the password there, or call an address that {@link
 * ConnectionGuard} blocks.
 *
 * <p>For the same reason the spooling protocol is disabled, because its segments are on other
 * hosts. The server then returns all rows itself.
 */
final class SingleHostTrinoDriver extends NonRegisteringTrinoDriver {
  private static final String SPOOLING_HEADER = "X-Trino-Query-Data-Encoding";

  /**
   * Called twice per connection: for the statement client and for the segment client. Only a
   * statement's POST is certain to go to the configured host, so only it sets the allowed host, and
   * all segment requests are rejected.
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

  /** Returns a 403 response. After an exception, the driver would retry for minutes. */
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
