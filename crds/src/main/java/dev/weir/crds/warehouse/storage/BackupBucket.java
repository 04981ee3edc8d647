package dev.weir.crds.warehouse.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A prefix in an S3 bucket or an Azure container, such as the location of backups. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "has(self.s3) != has(self.azure)",
    message = "exactly one of s3 and azure must be given")
public record BackupBucket(
    @JsonPropertyDescription("A prefix in an existing S3 bucket.") @Nullable S3Storage s3,
    @JsonPropertyDescription("A prefix in an existing container of Azure Blob Storage.")
        @Nullable AzureStorage azure) {

  /** Returns the location as an {@code s3://} or {@code abfss://} URL without a trailing slash. */
  public String url() {
    return s3 != null ? url(s3.bucket(), s3.prefix()) : container().location().url();
  }

  /** Returns the name of the field that is set. */
  public String field() {
    return s3 != null ? "s3" : "azure";
  }

  public Optional<ObjectRef> findSecret() {
    return Optional.ofNullable(s3 != null ? s3.secretRef() : container().secretRef());
  }

  /** Returns the ServiceAccount that the web identity or workload identity names. */
  public Optional<String> findServiceAccount() {
    return s3 != null
        ? Optional.ofNullable(s3.webIdentity()).map(S3WebIdentity::serviceAccountName)
        : Optional.ofNullable(container().workloadIdentity())
            .map(AzureWorkloadIdentity::serviceAccountName);
  }

  /**
   * Returns why no request to the location can succeed.
   *
   * @param path the path of the field that holds this object
   */
  public Optional<String> findProblem(String path) {
    return s3 != null
        ? s3.findProblem(path + ".s3")
        : container().location().problems().stream()
            .findFirst()
            .map(problem -> path + ".azure: " + problem);
  }

  private AzureStorage container() {
    return Objects.requireNonNull(azure);
  }

  /** Returns whether this location contains another, or is inside it. */
  public boolean overlaps(BackupBucket other, String namespace) {
    return other.s3() instanceof S3Storage bucket
        ? overlaps(bucket.endpoint(), bucket.bucket(), bucket.prefix(), namespace)
        : overlaps(other.container().location());
  }

  /** Returns whether this location contains the root of a store, or is inside it. */
  public boolean overlaps(StorageConfig store, String namespace) {
    return store.s3() instanceof StorageConfig.S3 bucket
        ? overlaps(bucket.endpoint(), bucket.bucket(), bucket.prefix(), namespace)
        : store.azure() instanceof StorageConfig.Azure other && overlaps(other.location());
  }

  private boolean overlaps(AzureLocation other) {
    return azure != null && azure.location().overlaps(other);
  }

  /**
   * Returns whether this location contains a prefix of a bucket, or is inside it. Endpoints are
   * compared by host and port; the DNS names of a Service in {@code namespace} are equivalent.
   */
  public boolean overlaps(
      String endpoint, String bucket, @Nullable String prefix, String namespace) {
    String own = url() + "/";
    String other = url(bucket, prefix) + "/";
    return s3 != null
        && authority(endpoint, namespace).equals(authority(s3.endpoint(), namespace))
        && (own.startsWith(other) || other.startsWith(own));
  }

  private static String url(String bucket, @Nullable String prefix) {
    return Stream.concat(Stream.of(bucket), Stream.ofNullable(prefix))
        .flatMap(path -> Arrays.stream(path.split("/", -1)))
        .filter(segment -> !segment.isEmpty())
        .collect(Collectors.joining("/", "s3://", ""));
  }

  private static String authority(String endpoint, String namespace) {
    return endpoint
        .toLowerCase(Locale.ROOT)
        .replaceFirst("^https?://", "")
        .replaceFirst("/.*", "")
        .replaceFirst(":(80|443)$", "")
        .replaceFirst(Pattern.quote("." + namespace) + "(\\.svc(\\.cluster\\.local)?)?(?=:|$)", "");
  }
}
