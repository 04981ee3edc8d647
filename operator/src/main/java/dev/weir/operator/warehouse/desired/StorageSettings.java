package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.config.BucketVariables;
import dev.weir.contracts.config.CredentialVending;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.config.StorageEncryption;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.storage.AzureStorage;
import dev.weir.crds.warehouse.storage.AzureWorkloadIdentity;
import dev.weir.crds.warehouse.storage.BackupBucket;
import dev.weir.crds.warehouse.storage.S3Encryption;
import dev.weir.crds.warehouse.storage.S3Storage;
import dev.weir.crds.warehouse.storage.S3WebIdentity;
import dev.weir.crds.warehouse.storage.StorageVending;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjectionBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.Map;
import java.util.Objects;

/**
 * The settings with which pods access a bucket. Immutable.
 *
 * @param bucket the S3 bucket or Azure container
 * @param accessKeyKey the key of the bucket's Secret that holds the access key ID
 * @param secretKeyKey the key of the bucket's Secret that holds the secret access key
 */
public record StorageSettings(BackupBucket bucket, String accessKeyKey, String secretKeyKey) {
  static final String ACCESS_KEY_ID = "access-key-id";
  static final String SECRET_ACCESS_KEY = "secret-access-key";
  private static final String REGION = "us-east-1";

  /** The lifetime of a projected token. The kubelet replaces it after 80% of this time. */
  private static final long TOKEN_SECONDS = 3600;

  /** Returns the settings of the specified bucket, or of the managed object store. */
  public static StorageSettings of(Warehouse warehouse) {
    var storage = warehouse.getSpec().storage();
    if (storage != null && storage.external().isPresent()) {
      return of(storage.external().get());
    }
    WarehouseNames names = WarehouseNames.of(warehouse);
    return new StorageSettings(
        new BackupBucket(
            new S3Storage(
                "http://" + names.host(names.storage()) + ":" + WarehouseNames.STORAGE_PORT,
                WarehouseNames.MANAGED_NAME,
                null,
                REGION,
                true,
                new ObjectRef(names.storage()),
                null,
                null,
                null),
            null),
        ACCESS_KEY_ID,
        SECRET_ACCESS_KEY);
  }

  /** Returns the settings of a bucket that a user specified. */
  public static StorageSettings of(BackupBucket bucket) {
    return new StorageSettings(bucket, "accessKey", "secretKey");
  }

  /** Returns the bucket, which must not be an Azure container. */
  public S3Storage s3() {
    return Objects.requireNonNull(bucket.s3());
  }

  /** Configures the credential vending of a meta pod. */
  static void addVending(Warehouse warehouse, ComponentPodBuilder pod) {
    var storage = warehouse.getSpec().storage();
    if (storage != null && storage.credentialVending() instanceof StorageVending vending) {
      String prefix = CredentialVending.VARIABLE_PREFIX;
      pod.environment(prefix + "ENABLED", "true")
          .environment(prefix + "ROLE_ARN", vending.roleArn())
          .environment(prefix + "STS_ENDPOINT", vending.stsEndpoint())
          .environment(prefix + "CLIENT_ENDPOINT", vending.clientEndpoint())
          .environment(prefix + "LIFETIME_SECONDS", vending.lifetimeSeconds().toString());
    }
  }

  /** Adds the bucket to a pod as the store of table data. */
  public ComponentPodBuilder addTo(ComponentPodBuilder pod) {
    return addTo(pod, BucketVariables.TABLES);
  }

  /** Adds the bucket to a pod under the given names. */
  public ComponentPodBuilder addTo(ComponentPodBuilder pod, BucketVariables variables) {
    if (bucket.azure() instanceof AzureStorage azure) {
      return addContainer(azure, pod, variables);
    }
    S3Storage s3 = s3();
    pod.environment(variables.endpoint(), s3.endpoint())
        .environment(variables.region(), s3.signingRegion())
        .environment(variables.bucket(), s3.bucket())
        .environment(variables.keyPrefix(), s3.prefix() == null ? "" : s3.prefix())
        .environment(variables.pathStyle(), Boolean.toString(s3.pathStyle()));
    if (s3.encryption() instanceof S3Encryption encryption) {
      boolean kms = encryption.type() == S3Encryption.Type.SSE_KMS;
      pod.environment(
              variables.encryption(), kms ? StorageEncryption.SSE_KMS : StorageEncryption.SSE_S3)
          .environment(variables.kmsKeyId(), encryption.kmsKeyId());
    }
    return addCredentials(pod, variables);
  }

  private ComponentPodBuilder addCredentials(ComponentPodBuilder pod, BucketVariables variables) {
    String folder = variables.folder();
    String volume = volumeName(folder);
    S3Storage s3 = s3();
    if (s3.webIdentity() instanceof S3WebIdentity identity) {
      return pod.environment(variables.roleArn(), identity.roleArn())
          .environment(variables.tokenFile(), folder + "/" + BucketVariables.TOKEN_FILE)
          .environment(variables.stsEndpoint(), identity.stsEndpoint())
          .serviceAccount(identity.serviceAccountName())
          .volume(tokenVolume(volume, identity.audience()), folder);
    }
    if (s3.secretRef() instanceof ObjectRef secret) {
      return pod.secretVolume(
          volume,
          folder,
          secret.name(),
          // The generated Secret is mounted whole, because a rotation adds a key to it.
          secretKeyKey.equals(SECRET_ACCESS_KEY)
              ? Map.of()
              : Map.of(accessKeyKey, ACCESS_KEY_ID, secretKeyKey, SECRET_ACCESS_KEY));
    }
    if (s3.usesInstanceRole()) {
      pod.environment("AWS_EC2_METADATA_DISABLED", "false");
    }
    return pod.environment(variables.credentials(), BucketVariables.AWS_ENVIRONMENT);
  }

  private static ComponentPodBuilder addContainer(
      AzureStorage azure, ComponentPodBuilder pod, BucketVariables variables) {
    AzureLocation location = azure.location();
    pod.environment(variables.azureAccount(), location.account())
        .environment(variables.endpoint(), location.endpoint())
        .environment(variables.bucket(), location.container())
        .environment(variables.keyPrefix(), location.prefix());
    String folder = variables.folder();
    if (azure.workloadIdentity() instanceof AzureWorkloadIdentity identity) {
      // Each container has its own variables, because a backup pod may use two identities.
      String prefix = variables.prefix().replace("WEIR_", "") + "AZURE";
      return pod.environment(variables.credentials(), "env:" + prefix)
          .environment(prefix + "_TENANT_ID", identity.tenantId())
          .environment(prefix + "_CLIENT_ID", identity.clientId())
          .environment(prefix + "_AUTHORITY_HOST", identity.authorityHost())
          .environment(prefix + "_FEDERATED_TOKEN_FILE", folder + "/" + BucketVariables.TOKEN_FILE)
          .serviceAccount(identity.serviceAccountName())
          .volume(tokenVolume(volumeName(folder), identity.audience()), folder);
    }
    // The Secret is mounted whole, because it has only one of two keys.
    return azure.secretRef() instanceof ObjectRef secret
        ? pod.secretVolume(volumeName(folder), folder, secret.name(), Map.of())
        : pod.environment(variables.credentials(), StorageConfig.Azure.ENVIRONMENT);
  }

  private static String volumeName(String folder) {
    return folder.substring(folder.lastIndexOf('/') + 1) + "-credentials";
  }

  private static Volume tokenVolume(String name, String audience) {
    return new VolumeBuilder()
        .withName(name)
        .withNewProjected()
        .addNewSource()
        .withServiceAccountToken(
            new ServiceAccountTokenProjectionBuilder()
                .withAudience(audience)
                .withExpirationSeconds(TOKEN_SECONDS)
                .withPath(BucketVariables.TOKEN_FILE)
                .build())
        .endSource()
        .endProjected()
        .build();
  }
}
