package dev.weir.storage.s3;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.http.BoundedHttpClient;
import dev.weir.contracts.http.BufferedResponse;
import dev.weir.storage.StoreRejectedException;
import dev.weir.storage.StoreUnreachableException;
import io.minio.credentials.Credentials;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import okhttp3.HttpUrl;
import okhttp3.Request;

/**
 * The role of an ECS task or of EKS Pod Identity, which a local agent issues. The AWS SDK's
 * provider is not used, because it reads only variables with the prefix AWS. Thread-safe.
 */
final class ContainerRole {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int RESPONSE_BYTES_MAX = 64 * 1024;
  private static final String HINT =
      "Check that the task has a role, or the ServiceAccount a Pod Identity association.";
  private static final String ECS = "http://169.254.170.2";

  /** The agents of ECS and EKS Pod Identity, which may be called without TLS. */
  private static final List<InetAddress> AGENTS =
      List.of(
          InetAddress.ofLiteral("169.254.170.2"),
          InetAddress.ofLiteral("169.254.170.23"),
          InetAddress.ofLiteral("fd00:ec2::23"));

  // A proxy would receive the token.
  private final BoundedHttpClient http =
      new BoundedHttpClient(TIMEOUT, RESPONSE_BYTES_MAX).withoutProxy();

  private final HttpUrl url;
  private final AwsVariables variables;

  private ContainerRole(HttpUrl url, AwsVariables variables) {
    this.url = url;
    this.variables = variables;
  }

  /**
   * Returns the configured role, without calling the agent.
   *
   * @throws WeirException INVALID_CONFIGURATION
   */
  static Optional<ContainerRole> find(AwsVariables variables) {
    String relative = "CONTAINER_CREDENTIALS_RELATIVE_URI";
    String full = "CONTAINER_CREDENTIALS_FULL_URI";
    return variables
        .find(relative)
        .map(path -> variables.parseUrl(relative, ECS + "/" + path.replaceFirst("^/", "")))
        .or(() -> variables.find(full).map(url -> variables.parseUrl(full, url)))
        .map(
            url -> {
              if (!url.isHttps() && !isLocal(url.host())) {
                throw variables.invalid(
                    full,
                    "must use https, a loopback address, or the address of the ECS or EKS agent");
              }
              return new ContainerRole(url, variables);
            });
  }

  /** Rereads the token file for each call, because the kubelet replaces it. */
  Credentials load() throws IOException {
    Optional<String> file = variables.find("CONTAINER_AUTHORIZATION_TOKEN_FILE");
    Optional<String> token =
        file.isPresent()
            ? Optional.of(TokenFiles.read(file.get(), "container authorization"))
            : variables.find("CONTAINER_AUTHORIZATION_TOKEN");
    Request.Builder request = new Request.Builder().url(url);
    if (token.isPresent()) {
      request.header("Authorization", requireHeaderValue(token.get()));
    }
    return CredentialDocument.parse(send(request.build()), toString());
  }

  private JsonNode send(Request request) throws IOException {
    BufferedResponse response;
    try {
      response = http.send(request);
    } catch (IOException failure) {
      throw new StoreUnreachableException(
          this + " is unavailable: " + BoundedHttpClient.describe(failure), failure);
    }
    String status = "HTTP status " + response.status();
    if (response.isTransient()) {
      throw new StoreUnreachableException(this + " is unavailable: " + status, null);
    }
    if (!response.isSuccessful()) {
      throw new StoreRejectedException(this + " issued no credentials: " + status, HINT, null);
    }
    return response.json();
  }

  /** The HTTP client would quote an invalid value in its exception. */
  private String requireHeaderValue(String token) throws StoreRejectedException {
    if (token.chars().allMatch(c -> c >= ' ' && c <= '~')) {
      return token;
    }
    throw new StoreRejectedException(
        "the token for " + this + " is not one line of ASCII text", HINT, null);
  }

  @Override
  public String toString() {
    return "the container credential service at " + url.host() + ":" + url.port();
  }

  private static boolean isLocal(String host) {
    try {
      InetAddress address = InetAddress.ofLiteral(host);
      return address.isLoopbackAddress() || AGENTS.contains(address);
    } catch (IllegalArgumentException hostName) {
      return host.equals("localhost");
    }
  }
}
