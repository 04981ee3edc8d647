package dev.weir.web.search.opensearch;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.config.Authorities;
import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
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

/** The way to OpenSearch, which need not answer when this is made. Thread-safe. */
final class OpenSearchLink implements AutoCloseable {
  private static final Timeout CONNECTED_WITHIN = Timeout.ofSeconds(2);
  private static final Timeout ANSWERED_WITHIN = Timeout.ofSeconds(10);
  private static final Timeout WRITTEN_WITHIN = Timeout.ofSeconds(60);
  private static final int CONNECTIONS_MAX = 16;

  private static final int NO_ANSWER = -1;
  private static final int TOO_LARGE = 413;

  /** A connection that was closed, too much to do, or a proxy without a server behind it. */
  private static final Set<Integer> PASSING = Set.of(NO_ANSWER, 429, 502, 503, 504);

  private final URI address;
  private final ApacheHttpClient5Transport transport;
  private final OpenSearchClient client;
  private final OpenSearchClient writer;

  /**
   * @throws WeirException INVALID_CONFIGURATION for certificates that cannot be read
   */
  OpenSearchLink(SearchConfig config) {
    this.address = config.address();
    this.transport =
        ApacheHttpClient5TransportBuilder.builder(HttpHost.create(address))
            .setMapper(new JacksonJsonpMapper(mapper()))
            .setDefaultHeaders(headers(config))
            .setHttpClientConfigCallback(client -> configure(client, tls(config)))
            .build();
    this.client = new OpenSearchClient(transport);
    ApacheHttpClient5Options.Builder patient = ApacheHttpClient5Options.DEFAULT.toBuilder();
    this.writer =
        client.withTransportOptions(patient.setRequestConfig(within(WRITTEN_WITHIN)).build());
  }

  private static ObjectMapper mapper() {
    ObjectMapper mapper = new ObjectMapper();
    // A text that was not asked for is empty, not null.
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
        // Another host would get the password.
        .disableRedirectHandling()
        .setDefaultRequestConfig(within(ANSWERED_WITHIN))
        .setConnectionManager(
            PoolingAsyncClientConnectionManagerBuilder.create()
                .setMaxConnPerRoute(CONNECTIONS_MAX)
                .setMaxConnTotal(CONNECTIONS_MAX)
                .setDefaultConnectionConfig(
                    ConnectionConfig.custom().setConnectTimeout(CONNECTED_WITHIN).build())
                .setTlsStrategy(ClientTlsStrategyBuilder.create().setSslContext(tls).buildAsync())
                .build());
  }

  private static RequestConfig within(Timeout time) {
    return RequestConfig.custom()
        .setConnectionRequestTimeout(ANSWERED_WITHIN)
        .setResponseTimeout(time)
        .build();
  }

  private static SSLContext tls(SearchConfig config) {
    try {
      if (config.authorities() == null) {
        return SSLContext.getDefault();
      }
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, Authorities.read(config.authorities()).getTrustManagers(), null);
      return tls;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has TLS", e);
    }
  }

  /** A call that may be made twice. */
  interface Question<T> {
    T ask(OpenSearchClient client) throws IOException;
  }

  /**
   * Asks, and once more when that may help.
   *
   * @throws WeirException UNAVAILABLE
   */
  <T> T ask(Question<T> question) {
    return ask(client, question);
  }

  /** As {@link #ask}, and waits longer. */
  <T> T write(Question<T> question) {
    return ask(writer, question);
  }

  /** As {@link #write}; empty if the request is larger than the server or a proxy accepts. */
  <T> Optional<T> writeUnlessTooLarge(Question<T> question) {
    return write(
        patient -> {
          try {
            return Optional.of(question.ask(patient));
          } catch (IOException | RuntimeException e) {
            if (status(e) == TOO_LARGE) {
              return Optional.empty();
            }
            throw e;
          }
        });
  }

  private <T> T ask(OpenSearchClient client, Question<T> question) {
    try {
      try {
        return question.ask(client);
      } catch (IOException e) {
        // One that did not answer in time would not the second time either.
        if (e instanceof InterruptedIOException || !PASSING.contains(status(e))) {
          throw e;
        }
        return question.ask(client);
      }
    } catch (IOException | RuntimeException e) {
      throw unavailable(reason(e));
    }
  }

  /** Of the answer; {@link #NO_ANSWER}: there was none that is understood. */
  private static int status(Throwable failure) {
    // The client wraps what it throws, also in itself.
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof OpenSearchException answer) {
        return answer.status();
      }
      if (cause instanceof ResponseException answer) {
        return answer.status();
      }
    }
    return NO_ANSWER;
  }

  private static String reason(Exception failure) {
    int status = status(failure);
    return switch (status) {
      case NO_ANSWER ->
          failure instanceof IOException
              ? "does not answer: " + failure.getMessage()
              : "sends answers that are not those of an OpenSearch";
      case 401 -> "does not know the user name and the password";
      case 403 -> "does not let this user, or anybody, do this (403)";
      default ->
          // The type alone: what it says more has texts of documents in it.
          "refuses: "
              + (failure instanceof OpenSearchException answer ? answer.error().type() : "")
              + " ("
              + status
              + ")";
    };
  }

  WeirException unavailable(String reason) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "OpenSearch at " + address + " " + reason + ".",
        "'./weir status' says when it answers again.");
  }

  @Override
  public void close() {
    try {
      transport.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
