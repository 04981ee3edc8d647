package dev.weir.contracts.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.Dns;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;

/**
 * A client for an external HTTP service. It limits the duration of a call and the size of its
 * response, and follows no redirect, so credentials reach only the configured URL. All instances
 * share one connection pool, and need not be closed. Immutable.
 */
public final class BoundedHttpClient {
  /** The size limit of a client that needs only the status and the headers. */
  public static final int NO_BODY = 0;

  private static final int IDLE_CONNECTIONS_MAX = 32;
  private static final int IDLE_SECONDS_MAX = 20;
  private static final OkHttpClient SHARED =
      new OkHttpClient.Builder()
          .connectionPool(
              new ConnectionPool(IDLE_CONNECTIONS_MAX, IDLE_SECONDS_MAX, TimeUnit.SECONDS))
          .readTimeout(Duration.ZERO)
          .writeTimeout(Duration.ZERO)
          .followRedirects(false)
          .build();

  private final OkHttpClient client;
  private final Duration timeout;
  private final int bodyBytesMax;

  /**
   * @param timeout the limit for a whole call, from the DNS lookup to the end of the response
   */
  public BoundedHttpClient(Duration timeout, int bodyBytesMax) {
    this(SHARED, timeout, bodyBytesMax);
  }

  private BoundedHttpClient(OkHttpClient client, Duration timeout, int bodyBytesMax) {
    this.client = client;
    this.timeout = timeout;
    this.bodyBytesMax = bodyBytesMax;
  }

  /** Returns a client that trusts these CAs instead of the default ones. */
  public BoundedHttpClient trusting(TrustManagerFactory certificates) {
    TrustManager[] trust = certificates.getTrustManagers();
    try {
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, trust, null);
      return with(
          client
              .newBuilder()
              .sslSocketFactory(tls.getSocketFactory(), (X509TrustManager) trust[0]));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("TLS is not available in this JVM", e);
    }
  }

  /**
   * Returns a client that connects only to the addresses that a resolver returns. {@link #send}
   * rethrows the exception with which it refuses a host.
   */
  public BoundedHttpClient resolvingWith(Dns resolver) {
    return with(
        client
            .newBuilder()
            .dns(resolver)
            .addInterceptor(
                chain -> {
                  // OkHttp resolves neither an IP address nor a host behind a proxy.
                  var unused = resolver.lookup(chain.request().url().host());
                  return chain.proceed(chain.request());
                }));
  }

  /** Returns a client that ignores the JVM's proxy. */
  public BoundedHttpClient withoutProxy() {
    return with(client.newBuilder().proxy(Proxy.NO_PROXY));
  }

  /** Returns a client that does not repeat a request whose connection broke. */
  public BoundedHttpClient withoutRetries() {
    return with(client.newBuilder().retryOnConnectionFailure(false));
  }

  private BoundedHttpClient with(OkHttpClient.Builder changed) {
    return new BoundedHttpClient(changed.build(), timeout, bodyBytesMax);
  }

  /**
   * Returns the response, whatever its status.
   *
   * @throws IOException if there is none within the limits, or if the thread is interrupted, which
   *     it then remains; see {@link #describe}
   */
  public BufferedResponse send(Request request) throws IOException {
    Call call = client.newCall(request);
    // A platform thread that waits for a socket or for DNS ignores interrupts.
    FutureTask<BufferedResponse> exchange = new FutureTask<>(() -> execute(call));
    Thread.ofVirtual().name("weir-http").start(exchange);
    try {
      return exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      call.cancel();
      throw new LimitException("it did not respond within " + timeout.toSeconds() + " s");
    } catch (InterruptedException interrupted) {
      call.cancel();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the request was interrupted");
    } catch (ExecutionException failure) {
      switch (failure.getCause()) {
        case IOException io -> throw io;
        case RuntimeException refusal -> throw refusal;
        default -> throw new IllegalStateException(failure.getCause());
      }
    }
  }

  private BufferedResponse execute(Call call) throws IOException {
    try (Response response = call.execute()) {
      byte[] body =
          bodyBytesMax == NO_BODY
              ? new byte[0]
              : response.body().byteStream().readNBytes(bodyBytesMax + 1);
      if (body.length > bodyBytesMax) {
        throw new LimitException("its response is larger than " + bodyBytesMax + " bytes");
      }
      return new BufferedResponse(response.code(), response.headers(), body);
    }
  }

  /**
   * Describes a failure of {@link #send} as a clause about the service. Unlike the exception's
   * message, it quotes neither the URL nor the response, which may contain credentials.
   */
  public static String describe(IOException failure) {
    return switch (failure) {
      case LimitException _ -> failure.getMessage();
      case UnknownHostException _ -> "its host is unknown";
      case ConnectException _ -> "it refuses connections";
      case SSLException _ -> "the TLS handshake failed (" + failure.getMessage() + ")";
      default -> "the connection failed (" + failure.getClass().getSimpleName() + ")";
    };
  }

  private static final class LimitException extends IOException {
    private static final long serialVersionUID = 1L;

    LimitException(String message) {
      super(message);
    }
  }
}
