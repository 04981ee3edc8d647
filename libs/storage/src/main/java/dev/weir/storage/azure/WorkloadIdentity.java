package dev.weir.storage.azure;

import com.azure.core.credential.AccessToken;
import com.azure.core.credential.TokenRequestContext;
import com.azure.core.http.HttpPipeline;
import com.azure.core.http.HttpPipelineBuilder;
import com.azure.core.http.okhttp.OkHttpAsyncHttpClientBuilder;
import com.azure.identity.AzureAuthorityHosts;
import com.azure.identity.ClientAssertionCredentialBuilder;
import com.microsoft.aad.msal4j.MsalServiceException;
import com.microsoft.aad.msal4j.MsalThrottlingException;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.CredentialSource;
import dev.weir.storage.StoreCredentials;
import dev.weir.storage.StoreRejectedException;
import dev.weir.storage.StoreUnreachableException;
import dev.weir.storage.remote.RenewedCredentials;
import dev.weir.storage.s3.TokenFiles;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import okhttp3.OkHttpClient;

/** Exchanges a federated token for access tokens of Microsoft Entra ID. Thread-safe. */
final class WorkloadIdentity implements CredentialSource {
  private static final String SCOPE = "https://storage.azure.com/.default";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MESSAGE_LENGTH_MAX = 300;

  private final String authority;
  private final String tenantId;
  private final String clientId;
  private final String tokenFile;
  private final HttpPipeline pipeline;
  private final RenewedCredentials<AccessToken> token =
      new RenewedCredentials<>(
          this::exchange, issued -> issued.getExpiresAt().toInstant(), InstantSource.system());

  /**
   * @param authority the URL of Entra ID; empty for the public cloud
   */
  WorkloadIdentity(
      String authority, String tenantId, String clientId, String tokenFile, OkHttpClient http) {
    this.authority = authority.isEmpty() ? AzureAuthorityHosts.AZURE_PUBLIC_CLOUD : authority;
    if (!this.authority.startsWith("https://")) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "the authority host of the workload identity is not an https URL",
          "Specify a URL such as " + AzureAuthorityHosts.AZURE_PUBLIC_CLOUD);
    }
    this.tenantId = tenantId;
    this.clientId = clientId;
    this.tokenFile = tokenFile;
    this.pipeline =
        new HttpPipelineBuilder()
            .httpClient(
                new OkHttpAsyncHttpClientBuilder(http)
                    .configuration(ContainerClients.NO_ENVIRONMENT)
                    .callTimeout(TIMEOUT)
                    // A redirect would send the token to a server that was not configured.
                    .followRedirects(false)
                    .build())
            .build();
  }

  @Override
  public StoreCredentials load() throws IOException {
    token.prepare();
    return new StoreCredentials.BearerToken(token.fetch().getToken());
  }

  /** Uses a new credential, because an old one would return its cached token. */
  AccessToken exchange() throws IOException {
    String assertion = TokenFiles.read(tokenFile, "federated");
    try {
      return new ClientAssertionCredentialBuilder()
          .configuration(ContainerClients.NO_ENVIRONMENT)
          .pipeline(pipeline)
          .authorityHost(authority)
          // Discovery calls the public cloud, whatever the authority.
          .disableInstanceDiscovery()
          .tenantId(tenantId)
          .clientId(clientId)
          .clientAssertion(() -> assertion)
          .build()
          .getTokenSync(new TokenRequestContext().addScopes(SCOPE));
    } catch (RuntimeException failure) {
      throw translate(failure, assertion);
    }
  }

  /** The message of an unknown cause is omitted, because it may quote a token. */
  private IOException translate(RuntimeException failure, String assertion) {
    String problem = "check the tenant ID and the authority host";
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof MsalServiceException error) {
        if (error instanceof MsalThrottlingException
            || (error.statusCode() instanceof Integer status && (status >= 500 || status == 429))) {
          return new StoreUnreachableException("Microsoft Entra ID is unavailable", null);
        }
        problem = String.valueOf(error.getMessage()).replace(assertion, "[token]");
        break;
      }
      if (cause instanceof IOException) {
        return new StoreUnreachableException(
            "Microsoft Entra ID did not respond: " + cause.getClass().getSimpleName(), null);
      }
    }
    return new StoreRejectedException(
        "Microsoft Entra ID issued no token for client %s: %s"
            .formatted(clientId, Excerpts.of(problem, MESSAGE_LENGTH_MAX)),
        "Check that the identity has a federated credential for the cluster's issuer and the pod's ServiceAccount.",
        null);
  }
}
