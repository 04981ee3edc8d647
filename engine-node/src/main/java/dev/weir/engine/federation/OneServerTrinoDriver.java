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
 * Trino's driver, restricted to the host of the connection. Each response names the next URI, and
 * the driver would send the password there, or call an address that {@link ConnectionGuard} closes.
 *
 * <p>For that reason it does not offer the spooling protocol, whose segments are on other hosts.
 * The server then returns all rows itself.
 */
final class OneServerTrinoDriver extends NonRegisteringTrinoDriver {
  private static final String SPOOLING_HEADER = "X-Trino-Query-Data-Encoding";

  /**
   * Called twice for a connection: for statements and for segments. Only a statement goes to the
   * configured host for certain, so only its POST sets the host, and every segment is refused.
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
                  : refusal(request, host);
            })
        .build();
  }

  /** An answer, because the driver tries again for minutes when there is none. */
  private static Response refusal(Request request, String host) {
    return new Response.Builder()
        .request(request)
        .protocol(Protocol.HTTP_1_1)
        .code(HttpURLConnection.HTTP_FORBIDDEN)
        .message("Forbidden")
        .body(ResponseBody.create("Weir does not go on to another host: " + host, null))
        .build();
  }
}
