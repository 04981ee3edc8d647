package dev.weir.storage.s3;

import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.StoreCredentials.AccessKey;
import io.minio.credentials.Credentials;
import io.minio.credentials.Provider;
import java.io.IOException;
import java.util.Map;

/** The credentials of the process's environment, for AWS services other than S3. Thread-safe. */
public final class AwsIdentity {
  private final Provider provider;

  /**
   * Selects a source as {@link AwsCredentialChain} does, without sending a request.
   *
   * @param region the region of the STS endpoint for a web identity
   * @throws WeirException INVALID_CONFIGURATION if the environment has no source
   */
  public AwsIdentity(Map<String, String> environment, String region) {
    String endpoint =
        "https://s3." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : "");
    provider =
        S3Credentials.open(
            StorageConfig.S3.of(endpoint, region, "", "", false, "env:AWS"), environment);
  }

  /** Returns the current key, which is renewed before it expires. */
  public AccessKey load() throws IOException {
    S3Credentials.prepare(provider);
    Credentials current = provider.fetch();
    return new AccessKey(current.accessKey(), current.secretKey(), current.sessionToken());
  }
}
