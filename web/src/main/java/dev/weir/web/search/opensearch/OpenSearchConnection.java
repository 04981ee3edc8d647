package dev.weir.web.search.opensearch;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.config.TrustedCertificates;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.async.HttpAsyncClientBuilder;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.ClientTlsStrategyBuilder;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.util.Timeout;
import org.opensearch.client.json.jackson.JacksonJsonpMapper;
import org.opensearch.client.opensearch.OpenSearchClient;
import org.opensearch.client.opensearch._types.OpenSearchException;
import org.opensearch.client.transport.httpclient5.ApacheHttpClient5Options;
import org.opensearch.client.transport.httpclient5.ApacheHttpClient5Transport;
import org.opensearch.client.transport.httpclient5.ApacheHttpClient5TransportBuilder;
import org.opensearch.client.transport.httpclient5.ResponseException;

/**
 * A connection to OpenSearch with timeouts, one retry and error translation. The server need not be
 * reachable at construction. Thread-safe.
 */
final class OpenSearchConnection implements AutoCloseable {
  private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(2);
  private static final Timeout RESPONSE_TIMEOUT = Timeout.ofSeconds(10);
  private static final Timeout WRITE_TIMEOUT = Timeout.ofSeconds(60);
  private static final int CONNECTIONS_MAX = 16;

  private static final int NO_RESPONSE = -1;
  private static final int TOO_LARGE = 413;

  /** Transient failures: a closed connection, overload, or a proxy without a backend. */
  private static final Set<Integer> TRANSIENT_STATUSES = Set.of(NO_RESPONSE, 429, 502, 503, 504);

  private final URI address;
  private final ApacheHttpClient5Transport transport;
  private final OpenSearchClient client;
  private final OpenSearchClient writer;

  /**
   * Creates the client.
   *
   * @throws WeirException INVALID_CONFIGURATION if the CA certificates cannot be read
   */
  OpenSearchConnection(SearchConfig config) {
    this.address = config.address();
    this.transport =
        ApacheHttpClient5TransportBuilder.builder(HttpHost.create(address))
            .setMapper(new JacksonJsonpMapper(mapper()))
            .setDefaultHeaders(headers(config))
            .setHttpClientConfigCallback(client -> configure(client, tls(config)))
            .build();
    this.client = new OpenSearchClient(transport);
    ApacheHttpClient5Options.Builder forWrites = ApacheHttpClient5Options.DEFAULT.toBuilder();
    this.writer =
        client.withTransportOptions(
            forWrites.setRequestConfig(requestConfig(WRITE_TIMEOUT)).build());
  }

  private static ObjectMapper mapper() {
    ObjectMapper mapper = new ObjectMapper();
    // Deserialize fields excluded from the response as empty strings instead of null.
    mapper
        .configOverride(String.class)
        .setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
    return mapper.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  private static Header[] headers(SearchConfig config) {
    if (config.user() == null) {
      return new Header[0];
    }
    byte[] secret = (config.user() + ":" + config.password()).getBytes(StandardCharsets.UTF_8);
    return new Header[] {
      new BasicHeader(
          HttpHeaders.AUTHORIZATION, "Basic " + Base64.getEncoder().encodeToString(secret), true)
    };
  }

  private static HttpAsyncClientBuilder configure(HttpAsyncClientBuilder client, SSLContext tls) {
    return client
        // Following a redirect could send the password to another host.
        .disableRedirectHandling()
        .setDefaultRequestConfig(requestConfig(RESPONSE_TIMEOUT))
        .setConnectionManager(
            PoolingAsyncClientConnectionManagerBuilder.create()
                .setMaxConnPerRoute(CONNECTIONS_MAX)
                .setMaxConnTotal(CONNECTIONS_MAX)
                .setDefaultConnectionConfig(
                    ConnectionConfig.custom().setConnectTimeout(CONNECT_TIMEOUT).build())
                .setTlsStrategy(ClientTlsStrategyBuilder.create().setSslContext(tls).buildAsync())
                .build());
  }

  private static RequestConfig requestConfig(Timeout time) {
    return RequestConfig.custom()
        .setConnectionRequestTimeout(RESPONSE_TIMEOUT)
        .setResponseTimeout(time)
        .build();
  }

  private static SSLContext tls(SearchConfig config) {
    try {
      if (config.caFile() == null) {
        return SSLContext.getDefault();
      }
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, TrustedCertificates.read(config.caFile()).getTrustManagers(), null);
      return tls;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("failed to initialize TLS", e);
    }
  }

  /** An idempotent call, which may be retried. */
  interface Call<T> {
    T apply(OpenSearchClient client) throws IOException;
  }

  /**
   * Executes a call, retrying once after a transient failure.
   *
   * @throws WeirException UNAVAILABLE
   */
  <T> T execute(Call<T> call) {
    return execute(client, call);
  }

  /** Like {@link #execute}, but with the longer timeout for writes. */
  <T> T write(Call<T> call) {
    return execute(writer, call);
  }

  /**
   * Like {@link #write}, but returns empty if the server or a proxy rejects the request as too
   * large.
   */
  <T> Optional<T> writeUnlessTooLarge(Call<T> call) {
    return write(
        forWrites -> {
          try {
            return Optional.of(call.apply(forWrites));
          } catch (IOException | RuntimeException e) {
            if (status(e) == TOO_LARGE) {
              return Optional.empty();
            }
            throw e;
          }
        });
  }

  private <T> T execute(OpenSearchClient client, Call<T> call) {
    try {
      try {
        return call.apply(client);
      } catch (IOException e) {
        // Do not retry a timeout, which would most likely recur.
        if (e instanceof InterruptedIOException || !TRANSIENT_STATUSES.contains(status(e))) {
          throw e;
        }
        return call.apply(client);
      }
    } catch (IOException | RuntimeException e) {
      throw unavailable(reason(e));
    }
  }

  /**
   * Returns the HTTP status of the response, or {@link #NO_RESPONSE} if there was no valid
   * response.
   */
  private static int status(Throwable failure) {
    // Search the whole cause chain: the OpenSearch client wraps its exceptions, sometimes in an
    // exception of the same type.
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof OpenSearchException response) {
        return response.status();
      }
      if (cause instanceof ResponseException response) {
        return response.status();
      }
    }
    return NO_RESPONSE;
  }

  private static String reason(Exception failure) {
    int status = status(failure);
    return switch (status) {
      case NO_RESPONSE ->
          failure instanceof IOException
              ? "is not responding: " + failure.getMessage()
              : "sent a response that is not a valid OpenSearch response";
      case 401 -> "rejected the user name or password";
      case 403 -> "denied this operation (403)";
      default ->
          // Report only the error type, because the message may contain document content.
          "rejected the request: "
              + (failure instanceof OpenSearchException response ? response.error().type() : "")
              + " ("
              + status
              + ")";
    };
  }

  WeirException unavailable(String reason) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "OpenSearch at " + address + " " + reason + ".",
        "Run './weir status' to check whether OpenSearch has recovered.");
  }

  @Override
  public void close() {
    UncheckedIo.run(transport::close);
  }
}
