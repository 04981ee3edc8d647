package dev.weir.storage.s3;

import dev.weir.storage.StoreRejectedException;
import dev.weir.storage.StoreUnreachableException;
import io.minio.credentials.Credentials;
import java.io.IOException;
import java.time.Instant;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.profiles.ProfileFile;

/**
 * Loads credentials through single providers of the AWS SDK. Each call has a new provider, because
 * the SDK's cache returns expired credentials for minutes after an outage; {@link
 * TemporaryCredentials} caches them instead.
 */
final class SdkCredentials {
  /** Replaces the user's profile files, which could redirect the provider. */
  private static final String INSTANCE_SETTINGS =
      """
      [default]
      ec2_metadata_v1_disabled = true
      metadata_service_timeout = 5
      """;

  private SdkCredentials() {}

  static AwsCredentials of(String id, String secret, @Nullable String sessionToken) {
    return sessionToken == null
        ? AwsBasicCredentials.create(id, secret)
        : AwsSessionCredentials.create(id, secret, sessionToken);
  }

  /** Loads the role of an EC2 instance with IMDSv2. */
  static Credentials loadInstanceRole(HttpUrl endpoint) throws IOException {
    try (InstanceProfileCredentialsProvider provider =
        InstanceProfileCredentialsProvider.builder()
            .endpoint(endpoint.toString().replaceFirst("/$", ""))
            .profileName("default")
            .profileFile(
                ProfileFile.builder()
                    .type(ProfileFile.Type.CONFIGURATION)
                    .content(INSTANCE_SETTINGS)
                    .build())
            .build()) {
      return convert(provider.resolveCredentials());
    } catch (SdkException failure) {
      throw instanceFailure(
          "the instance metadata service at " + endpoint.host() + ":" + endpoint.port(), failure);
    }
  }

  private static IOException instanceFailure(String service, SdkException failure) {
    String problem = "";
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException) {
        return new StoreUnreachableException(
            "%s did not respond: %s; from a container, the instance's metadata hop limit must be at least 2"
                .formatted(service, cause.getMessage()),
            cause);
      }
      if (cause instanceof SdkServiceException error) {
        problem = "HTTP status " + error.statusCode();
        if (error.statusCode() >= 500 || error.statusCode() == 429) {
          return new StoreUnreachableException(service + " is unavailable: " + problem, null);
        }
      } else if (cause instanceof SdkException) {
        // The message of another cause, such as the parser's, may quote a credential.
        problem = cause.getMessage();
      }
    }
    return new StoreRejectedException(
        service + " issued no credentials: " + problem,
        "Check that the instance has a role and allows IMDSv2.",
        null);
  }

  private static Credentials convert(AwsCredentials issued) {
    return TemporaryCredentials.of(
        issued.accessKeyId(),
        issued.secretAccessKey(),
        issued instanceof AwsSessionCredentials session ? session.sessionToken() : null,
        issued.expirationTime().filter(Instant.MAX::isAfter).orElse(null));
  }
}
