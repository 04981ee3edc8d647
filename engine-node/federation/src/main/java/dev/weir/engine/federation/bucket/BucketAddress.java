package dev.weir.engine.federation.bucket;

import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.config.StoreLocation;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.lake.StoreSettings;
import java.net.URI;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A directory in an external object store, and the server that holds it. */
public record BucketAddress(StoreLocation root, StoreSettings store) {

  /**
   * @param endpoint null for Amazon S3 or the Azure account's own host
   * @param region null for the default region
   */
  public BucketAddress(
      String location, @Nullable String endpoint, @Nullable String region, boolean pathStyle) {
    this(StoreLocation.parse(location), new StoreSettings(endpoint, region, pathStyle));
  }

  /** Returns the host that requests are sent to. */
  String host() {
    String host = URI.create(store.endpointOf(root)).getHost();
    if (host == null) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "the endpoint of " + root + " has no valid host",
          "Set store.endpoint to a URL such as https://s3.example.com.");
    }
    boolean virtual = root.kind() == StoreLocation.Kind.S3 && !store.pathStyle();
    return virtual ? root.bucket() + "." + host : host;
  }

  StorageConfig toConfig() {
    String endpoint = store.endpointOf(root);
    return switch (root.kind()) {
      case S3 ->
          StorageConfig.s3(
              StorageConfig.S3.of(
                  endpoint,
                  store.region(),
                  root.bucket(),
                  root.prefix(),
                  store.pathStyle(),
                  StorageConfig.SUPPLIED));
      case AZURE ->
          StorageConfig.azure(
              AzureLocation.of(
                  Objects.requireNonNull(root.account()), root.bucket(), root.prefix(), endpoint),
              StorageConfig.SUPPLIED);
    };
  }
}
