package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A bucket in Amazon S3 or an S3-compatible store. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record S3Storage(
    @Required
        @Size(min = 1, max = 2000)
        @Pattern("^https?://.+")
        @JsonPropertyDescription(
            "S3 endpoint URL, such as `https://s3.eu-central-1.amazonaws.com` or"
                + " `http://minio:9000`.")
        String endpoint,
    @Required
        @Size(min = 3, max = 63)
        @Pattern("^[a-z0-9][a-z0-9.-]*[a-z0-9]$")
        @JsonPropertyDescription("Name of an existing bucket. Immutable.")
        String bucket,
    @Size(max = 1000)
        @JsonPropertyDescription(
            "Key prefix for all objects of the warehouse. If omitted, the whole bucket is used."
                + " Immutable.")
        @Nullable String prefix,
    @Default("us-east-1")
        @Size(min = 1, max = 64)
        @JsonPropertyDescription("Region used to sign requests.")
        String region,
    @Default("true")
        @JsonPropertyDescription(
            "Whether to use path-style addressing, as MinIO requires, instead of "
                + "virtual-hosted-style.")
        Boolean pathStyle,
    @Required @JsonPropertyDescription("Secret with the keys `accessKey` and `secretKey`.")
        ObjectRef secretRef) {

  public S3Storage {
    region = SpecDefaults.orElse(region, "us-east-1");
    pathStyle = SpecDefaults.orElse(pathStyle, true);
  }
}
