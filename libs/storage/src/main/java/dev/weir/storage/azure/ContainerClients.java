package dev.weir.storage.azure;

import com.azure.core.credential.AzureSasCredential;
import com.azure.core.exception.HttpResponseException;
import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpPipelineBuilder;
import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.http.okhttp.OkHttpAsyncHttpClientBuilder;
import com.azure.core.http.policy.AddDatePolicy;
import com.azure.core.http.policy.AddHeadersPolicy;
import com.azure.core.http.policy.AzureSasCredentialPolicy;
import com.azure.core.http.policy.HttpPipelinePolicy;
import com.azure.core.http.policy.HttpPipelineSyncPolicy;
import com.azure.core.util.Configuration;
import com.azure.core.util.ConfigurationBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.StorageSharedKeyCredentialPolicy;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.storage.StoreCredentials;
import dev.weir.storage.StoreRejectedException;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import okhttp3.ConnectionPool;
import okhttp3.Dispatcher;
import org.jspecify.annotations.Nullable;

/**
 * Provides the SDK's client of a container for the current credentials. The client neither retries
 * nor follows redirects. Thread-safe.
 */
final class ContainerClients implements AutoCloseable {
  /** Replaces the SDK's settings from the environment, such as a proxy or a regional authority. */
  static final Configuration NO_ENVIRONMENT =
      new ConfigurationBuilder(_ -> Map.of(), _ -> Map.of(), _ -> Map.of()).build();

  /** Listings take {@code startFrom} since 2023-05-03. */
  private static final BlobServiceVersion VERSION = BlobServiceVersion.V2023_11_03;

  /**
   * The SDK guesses from an endpoint's port whether its path names an account or a container, so it
   * gets this one, which {@link EndpointPolicy} replaces in each request.
   */
  private static final String PLACEHOLDER = "https://account.invalid";

  private static final int IDLE_CONNECTIONS_MAX = 64;
  private static final int IDLE_SECONDS_MAX = 20;

  private final AzureLocation location;
  private final ConnectionPool connections =
      new ConnectionPool(IDLE_CONNECTIONS_MAX, IDLE_SECONDS_MAX, TimeUnit.SECONDS);
  private final HttpClient http;
  private volatile @Nullable Authorized latest;

  private record Authorized(StoreCredentials credentials, BlobContainerClient client) {}

  ContainerClients(AzureLocation location) {
    this.location = location;
    // Each request has a waiting caller, so the callers limit the concurrency.
    Dispatcher dispatcher = new Dispatcher(Executors.newVirtualThreadPerTaskExecutor());
    dispatcher.setMaxRequests(Integer.MAX_VALUE);
    dispatcher.setMaxRequestsPerHost(Integer.MAX_VALUE);
    Duration timeout = Duration.ofMillis(StorageConfig.S3.REQUEST_TIMEOUT_MILLIS);
    this.http =
        new OkHttpAsyncHttpClientBuilder()
            .configuration(NO_ENVIRONMENT)
            .connectionPool(connections)
            .dispatcher(dispatcher)
            .connectionTimeout(Duration.ofMillis(StorageConfig.S3.CONNECT_TIMEOUT_MILLIS))
            .readTimeout(timeout)
            .writeTimeout(timeout)
            .responseTimeout(timeout)
            .followRedirects(false)
            .build();
  }

  BlobContainerClient authorizedBy(StoreCredentials credentials) throws StoreRejectedException {
    if (latest instanceof Authorized known && known.credentials().equals(credentials)) {
      return known.client();
    }
    BlobContainerClient client =
        new BlobContainerClientBuilder()
            .endpoint(PLACEHOLDER)
            .containerName(location.container())
            .serviceVersion(VERSION)
            .pipeline(
                new HttpPipelineBuilder()
                    .httpClient(http)
                    .policies(
                        new EndpointPolicy(),
                        new StatusPolicy(),
                        new AddDatePolicy(),
                        authorization(credentials))
                    .build())
            .buildClient();
    latest = new Authorized(credentials, client);
    return client;
  }

  private HttpPipelinePolicy authorization(StoreCredentials credentials)
      throws StoreRejectedException {
    return switch (credentials) {
      case StoreCredentials.AccountKey(String key) -> sharedKey(key.strip());
      case StoreCredentials.SasToken(String token) -> sas(token.strip().replaceFirst("^\\?", ""));
      case StoreCredentials.BearerToken(String token) ->
          new AddHeadersPolicy(
              new HttpHeaders().set(HttpHeaderName.AUTHORIZATION, "Bearer " + token));
      case StoreCredentials.Anonymous _ -> new AddHeadersPolicy(new HttpHeaders());
      case StoreCredentials.AccessKey _ ->
          throw new StoreRejectedException(
              "Azure Blob Storage does not accept an S3 access key",
              "Specify an account key or a SAS token.",
              null);
    };
  }

  private HttpPipelinePolicy sharedKey(String key) throws StoreRejectedException {
    try {
      byte[] unused = Base64.getDecoder().decode(key);
    } catch (IllegalArgumentException invalid) {
      throw new StoreRejectedException(
          "the account key is not Base64",
          "Specify an access key of the storage account, not its connection string.",
          null);
    }
    return new StorageSharedKeyCredentialPolicy(
        new StorageSharedKeyCredential(location.account(), key));
  }

  private static HttpPipelinePolicy sas(String query) throws StoreRejectedException {
    if (!query.matches("(\\w+=.*&)?sig=.+")) {
      throw new StoreRejectedException(
          "the SAS token is not a query with a sig parameter",
          "Specify only the part of the SAS URL after the question mark.",
          null);
    }
    // Otherwise the token's version applies, which may not reveal a hierarchical namespace.
    String versioned =
        query.replaceAll("&api-version=[^&]*", "") + "&api-version=" + VERSION.getVersion();
    return new AzureSasCredentialPolicy(new AzureSasCredential(versioned), false);
  }

  @Override
  public void close() {
    connections.evictAll();
  }

  /**
   * Throws for an error status before the SDK parses the body. Its parser fails on the page of a
   * proxy or a load balancer, which would hide that the error is transient.
   */
  private static final class StatusPolicy extends HttpPipelineSyncPolicy {
    @Override
    protected HttpResponse afterReceivedResponse(
        HttpPipelineCallContext context, HttpResponse response) {
      if (response.getStatusCode() >= 300) {
        response.close();
        throw new HttpResponseException(response);
      }
      return response;
    }
  }

  private final class EndpointPolicy extends HttpPipelineSyncPolicy {
    @Override
    protected void beforeSendingRequest(HttpPipelineCallContext context) {
      HttpRequest request = context.getHttpRequest();
      request
          .setUrl(location.endpoint() + request.getUrl().getFile())
          .setHeader(HttpHeaderName.fromString("x-ms-version"), VERSION.getVersion())
          // Otherwise OkHttp decompresses a blob that was stored with Content-Encoding: gzip.
          .setHeader(HttpHeaderName.ACCEPT_ENCODING, "identity");
    }
  }
}
