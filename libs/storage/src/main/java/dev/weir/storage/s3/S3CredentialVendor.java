package dev.weir.storage.s3;

import dev.weir.contracts.config.CredentialVending;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.CredentialVendor;
import dev.weir.storage.StoreRejectedException;
import io.minio.credentials.Credentials;
import io.minio.credentials.Provider;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import okhttp3.HttpUrl;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;

/** Vends credentials through STS {@code AssumeRole} with a {@link SessionPolicy}. Thread-safe. */
final class S3CredentialVendor implements CredentialVendor {
  private static final int SESSION_NAME_LENGTH_MAX = 64;

  private final StorageConfig.S3 store;
  private final CredentialVending settings;
  private final Provider identity;
  private final StsEndpoint sts;

  private S3CredentialVendor(
      StorageConfig.S3 store, CredentialVending settings, Provider identity) {
    Optional<String> amazon = StsEndpoint.findAmazonUrl(store);
    if (amazon.isPresent() && settings.roleArn() == null) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "credential vending on Amazon S3 requires a role",
          "Set credentialVending.roleArn to a role that can access the bucket and that Weir may assume.");
    }
    if (settings.clientEndpoint() != null) {
      HttpUrl unused = requireUrl("clientEndpoint", settings.clientEndpoint());
    }
    this.store = store;
    this.settings = settings;
    this.identity = identity;
    this.sts =
        new StsEndpoint(
            requireUrl(
                "stsEndpoint",
                Objects.requireNonNullElse(
                    settings.stsEndpoint(), amazon.orElse(store.endpoint()))),
            store.region());
  }

  /**
   * Returns the vendor of a store, or empty if vending is off. Sends no request.
   *
   * @throws WeirException INVALID_CONFIGURATION
   */
  static Optional<CredentialVendor> of(StorageConfig.S3 store, Provider identity) {
    return Optional.ofNullable(store.credentialVending())
        .map(settings -> new S3CredentialVendor(store, settings, identity));
  }

  @Override
  public Vended vend(CredentialVendor.Access access, String user) throws IOException {
    Credentials session =
        assumeRole(
            AssumeRoleRequest.builder()
                .policy(SessionPolicy.of(store, access))
                .durationSeconds(settings.lifetimeSeconds())
                .roleSessionName(sessionName(user))
                .roleArn(settings.roleArn())
                .build());
    Instant expiration = session.expiration().toInstant();
    return new Vended(
        Map.of(
            "s3.access-key-id", session.accessKey(),
            "s3.secret-access-key", session.secretKey(),
            "s3.session-token", session.sessionToken(),
            "s3.session-token-expires-at-ms", Long.toString(expiration.toEpochMilli()),
            "s3.endpoint", Objects.requireNonNullElse(settings.clientEndpoint(), store.endpoint()),
            "s3.path-style-access", Boolean.toString(store.pathStyle()),
            "s3.region", store.region(),
            "client.region", store.region()),
        expiration);
  }

  private Credentials assumeRole(AssumeRoleRequest request) throws IOException {
    BooleanSupplier replaceKey = S3Credentials.prepare(identity);
    try {
      return sts.assumeRole(request, identity.fetch());
    } catch (StoreRejectedException rejected) {
      // During a rotation, the server may just have switched to the Secret's other key.
      if (!replaceKey.getAsBoolean()) {
        throw rejected;
      }
      return sts.assumeRole(request, identity.fetch());
    }
  }

  private static String sessionName(String user) {
    String name = "weir-" + user.replaceAll("[^\\w+=,.@-]", "_");
    return name.substring(0, Math.min(name.length(), SESSION_NAME_LENGTH_MAX));
  }

  private static HttpUrl requireUrl(String field, String value) {
    HttpUrl url = HttpUrl.parse(value);
    if (url == null || !url.username().isEmpty()) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "credentialVending." + field + " is not an http or https URL without credentials",
          "Correct the URL, or omit it to use the store's endpoint.");
    }
    return url;
  }
}
