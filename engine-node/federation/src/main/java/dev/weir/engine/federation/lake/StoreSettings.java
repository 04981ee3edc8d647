package dev.weir.engine.federation.lake;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weir.contracts.config.S3Endpoints;
import dev.weir.contracts.config.StoreLocation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The object store that holds the files of an Iceberg or Bucket connection.
 *
 * @param endpoint null for Amazon S3 or the Azure account's own host
 * @param pathStyle whether an S3 bucket's name is in the path; by default, only with an endpoint
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record StoreSettings(@Nullable String endpoint, String region, Boolean pathStyle) {
  public static final StoreSettings DEFAULT =
      new StoreSettings(null, S3Endpoints.DEFAULT_REGION, false);

  public StoreSettings {
    endpoint = endpoint == null ? null : endpoint.replaceFirst("/$", "");
    region = region == null ? S3Endpoints.DEFAULT_REGION : region;
    pathStyle = Objects.requireNonNullElse(pathStyle, endpoint != null);
  }

  /** Returns the URL of the server that holds a location. */
  public String endpointOf(StoreLocation location) {
    return endpoint == null ? location.defaultEndpoint(region) : endpoint;
  }
}
