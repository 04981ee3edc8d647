package dev.weir.crds.warehouse.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.contracts.config.S3Endpoints;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A bucket in Amazon S3 or an S3-compatible store. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!has(self.secretRef) || !has(self.webIdentity)",
    message = "at most one of secretRef and webIdentity may be given")
@ValidationRule(
    value =
        "!has(self.instanceRole) || !self.instanceRole || !(has(self.secretRef) || has(self.webIdentity))",
    message = "instanceRole cannot be combined with secretRef or webIdentity")
@ValidationRule(
    value =
        "!has(self.webIdentity) || has(self.webIdentity.stsEndpoint) || self.endpoint.contains('.amazonaws.com')",
    message =
        "webIdentity.stsEndpoint is required unless the endpoint is Amazon S3; MinIO and Ceph "
            + "serve STS at their S3 endpoint")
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
        @JsonPropertyDescription("Name of an existing bucket.")
        String bucket,
    @Size(max = 1000)
        @JsonPropertyDescription(
            "Key prefix for all objects. If omitted, the whole bucket is used.")
        @Nullable String prefix,
    @Default("us-east-1")
        @Size(min = 1, max = 64)
        @JsonPropertyDescription(
            "Region of the bucket. The region in an Amazon S3 endpoint replaces the default.")
        String region,
    @Default("true")
        @JsonPropertyDescription(
            "Whether to use path-style addressing, as MinIO requires, instead of "
                + "virtual-hosted-style.")
        Boolean pathStyle,
    @JsonPropertyDescription(
            "Secret with the keys `accessKey` and `secretKey`. Without it and `webIdentity`, the pods "
                + "use the role of their ServiceAccount, through EKS Pod Identity or IRSA.")
        @Nullable ObjectRef secretRef,
    @JsonPropertyDescription(
            "Assumes a role with a ServiceAccount token. Mutually exclusive with `secretRef`.")
        @Nullable S3WebIdentity webIdentity,
    @JsonPropertyDescription(
            "Whether pods without a role of their own use the role of their EC2 node, through IMDSv2.")
        @Nullable Boolean instanceRole,
    @JsonPropertyDescription(
            "Server-side encryption of every object that is written from now on. If omitted, the "
                + "bucket's default applies.")
        @Nullable S3Encryption encryption) {

  public S3Storage {
    region = SpecDefaults.orElse(region, "us-east-1");
    pathStyle = SpecDefaults.orElse(pathStyle, true);
  }

  public boolean usesInstanceRole() {
    return Boolean.TRUE.equals(instanceRole);
  }

  /** Returns the region that signs requests. */
  public String signingRegion() {
    return S3Endpoints.signingRegion(endpoint, region);
  }

  /**
   * Returns why no request to the bucket can succeed.
   *
   * @param path the path of the field that holds this object
   */
  public Optional<String> findProblem(String path) {
    return S3Endpoints.findProblem(endpoint).map(problem -> path + ".endpoint: " + problem);
  }
}
