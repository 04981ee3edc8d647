package dev.weir.storage.s3;

import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.config.WebIdentity;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import io.minio.credentials.Credentials;
import io.minio.credentials.Provider;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Callable;
import okhttp3.HttpUrl;

/**
 * Selects the credentials of the process's environment, in the order of the AWS SDK for Java: an
 * access key, a web identity, a profile, the container's role, and the instance's role.
 *
 * <p>The first configured source is final. If it fails, a later one is not tried, because that
 * would silently change the identity. The AWS SDK is loaded only for a source that needs it.
 */
final class AwsCredentialChain {
  private static final String IMDS_IPV4 = "http://169.254.169.254";
  private static final String IMDS_IPV6 = "http://[fd00:ec2::254]";

  private final AwsVariables variables;
  private final StorageConfig.S3 bucket;

  AwsCredentialChain(AwsVariables variables, StorageConfig.S3 bucket) {
    this.variables = variables;
    this.bucket = bucket;
  }

  /**
   * Returns the provider without sending a request.
   *
   * @throws WeirException INVALID_CONFIGURATION if no source is configured, or only incompletely
   */
  Provider open() {
    return findAccessKey()
        .or(this::findWebIdentity)
        .or(() -> AwsProfile.find(variables).map(this::ofProfile))
        .or(() -> ContainerRole.find(variables).map(role -> renewing(role::load)))
        .or(() -> findInstanceUrl(variables).map(AwsCredentialChain::ofInstance))
        .orElseThrow(this::missing);
  }

  private Optional<Provider> findAccessKey() {
    return variables
        .find("ACCESS_KEY_ID")
        .map(
            id ->
                new Fixed(
                    new Credentials(
                        id,
                        variables.require("SECRET_ACCESS_KEY"),
                        variables.find("SESSION_TOKEN").orElse(null),
                        null)));
  }

  private Optional<Provider> findWebIdentity() {
    return variables
        .find("WEB_IDENTITY_TOKEN_FILE")
        .map(tokenFile -> assuming(variables.require("ROLE_ARN"), tokenFile));
  }

  private Provider ofProfile(AwsProfile profile) {
    return switch (profile.source()) {
      case AwsProfile.Role(String arn, String tokenFile) -> assuming(arn, tokenFile);
      case AwsProfile.Command(String line) ->
          renewing(
              () -> CredentialProcess.run(line, profile.toString(), CredentialProcess.TIMEOUT));
      case AwsProfile.Key(Credentials key) -> new Fixed(key);
    };
  }

  private Provider assuming(String role, String tokenFile) {
    String sts =
        variables.find("ENDPOINT_URL_STS").or(() -> variables.find("ENDPOINT_URL")).orElse(null);
    return assuming(new WebIdentity(role, tokenFile, sts), bucket);
  }

  /**
   * Returns the provider of a web identity without sending a request.
   *
   * @throws WeirException INVALID_CONFIGURATION if the STS endpoint is missing or invalid
   */
  static Provider assuming(WebIdentity identity, StorageConfig.S3 bucket) {
    StsEndpoint sts = new StsEndpoint(StsEndpoint.urlOf(identity, bucket), bucket.region());
    return renewing(() -> sts.assumeRole(identity));
  }

  /**
   * Returns the instance metadata service. Unlike in the AWS SDKs it must be enabled, so that a
   * forgotten credential never selects the role that all processes of a node share.
   */
  static Optional<HttpUrl> findInstanceUrl(AwsVariables variables) {
    String endpoint = "EC2_METADATA_SERVICE_ENDPOINT";
    Optional<String> configured = variables.find(endpoint);
    boolean enabled =
        variables
            .find("EC2_METADATA_DISABLED")
            .map("false"::equalsIgnoreCase)
            .orElse(configured.isPresent());
    if (!enabled) {
      return Optional.empty();
    }
    boolean ipv6 = variables.find(endpoint + "_MODE").filter("IPv6"::equalsIgnoreCase).isPresent();
    return Optional.of(
        variables.parseUrl(endpoint, configured.orElse(ipv6 ? IMDS_IPV6 : IMDS_IPV4)));
  }

  private static Provider ofInstance(HttpUrl endpoint) {
    return renewing(() -> SdkCredentials.loadInstanceRole(endpoint));
  }

  private static Provider renewing(Callable<Credentials> source) {
    return new TemporaryCredentials(source, Clock.systemUTC());
  }

  private WeirException missing() {
    return new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        "the S3 credential %s is missing, and no web identity, profile or container role is configured"
            .formatted(variables.name("ACCESS_KEY_ID")),
        "In a cluster, set secretRef, webIdentity or instanceRole of the bucket, or run the pods as a "
            + "ServiceAccount that has a role. Otherwise set an access key or %s, or set %s=false to use the EC2 instance's role."
                .formatted(variables.name("PROFILE"), variables.name("EC2_METADATA_DISABLED")));
  }

  private record Fixed(Credentials credentials) implements Provider {
    @Override
    public Credentials fetch() {
      return credentials;
    }

    @Override
    public String toString() {
      return "an access key";
    }
  }
}
