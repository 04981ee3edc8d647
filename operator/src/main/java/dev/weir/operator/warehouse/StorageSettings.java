package dev.weir.operator.warehouse;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.S3Storage;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.Map;

/**
 * The object store settings for a Warehouse's pods. Immutable.
 *
 * @param endpoint the URL, including the scheme
 * @param region the region that requests are signed for
 * @param bucket the bucket name
 * @param prefix the prefix of every key; may be empty
 * @param pathStyle whether to use path-style requests
 * @param secret the Secret with the credentials
 * @param accessKeyKey the Secret key that holds the access key ID
 * @param secretKeyKey the Secret key that holds the secret access key
 */
public record StorageSettings(
    String endpoint,
    String region,
    String bucket,
    String prefix,
    boolean pathStyle,
    String secret,
    String accessKeyKey,
    String secretKeyKey) {
  static final String ACCESS_KEY_ID = "access-key-id";
  static final String SECRET_ACCESS_KEY = "secret-access-key";
  private static final String REGION = "us-east-1";

  /** Returns the settings of the specified bucket, or of the managed object store. */
  public static StorageSettings of(Warehouse warehouse) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    var storage = warehouse.getSpec().storage();
    S3Storage s3 = storage == null ? null : storage.s3();
    if (s3 == null) {
      return new StorageSettings(
          "http://" + names.host(names.storage()) + ":" + WarehouseNames.STORAGE_PORT,
          REGION,
          WarehouseNames.MANAGED_NAME,
          "",
          true,
          names.storage(),
          ACCESS_KEY_ID,
          SECRET_ACCESS_KEY);
    }
    return new StorageSettings(
        s3.endpoint(),
        s3.region(),
        s3.bucket(),
        s3.prefix() == null ? "" : s3.prefix(),
        s3.pathStyle(),
        s3.secretRef().name(),
        "accessKey",
        "secretKey");
  }

  /** Adds the settings to a pod. */
  public ComponentPodBuilder addTo(ComponentPodBuilder pod) {
    return pod.environment(PodEnvironment.STORAGE_ENDPOINT, endpoint)
        .environment(PodEnvironment.STORAGE_REGION, region)
        .environment(PodEnvironment.STORAGE_BUCKET, bucket)
        .environment(PodEnvironment.STORAGE_PREFIX, prefix)
        .environment(PodEnvironment.STORAGE_PATH_STYLE, Boolean.toString(pathStyle))
        .secretVolume(
            "storage-credentials",
            PodEnvironment.STORAGE_FOLDER,
            secret,
            Map.of(accessKeyKey, ACCESS_KEY_ID, secretKeyKey, SECRET_ACCESS_KEY));
  }
}
