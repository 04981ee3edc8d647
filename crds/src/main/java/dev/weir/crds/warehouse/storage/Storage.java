package dev.weir.crds.warehouse.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The object store that holds a warehouse's tables. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "(has(self.s3) ? 1 : 0) + (has(self.azure) ? 1 : 0) + (has(self.managed) ? 1 : 0) == 1",
    message = "exactly one of s3, azure and managed must be given")
@ValidationRule(
    value = "!has(self.azure) || !has(self.credentialVending)",
    message = "credentialVending requires s3 or managed, because Azure Blob Storage has no STS")
@ValidationRule(
    value =
        "!has(self.credentialVending) || has(self.credentialVending.roleArn) || !has(self.s3) || !self.s3.endpoint.contains('.amazonaws.com')",
    message = "credentialVending.roleArn is required for Amazon S3")
public record Storage(
    @JsonPropertyDescription(
            "Uses an existing S3 bucket, whose name and prefix are immutable. Mutually exclusive "
                + "with `azure` and `managed`.")
        @Nullable S3Storage s3,
    @JsonPropertyDescription(
            "Uses an existing container in Azure Blob Storage, whose account, name and prefix are immutable.")
        @Nullable AzureStorage azure,
    @JsonPropertyDescription(
            "Lets the operator run a MinIO object store. Standalone mode uses a local "
                + "directory instead. Mutually exclusive with `s3` and `azure`.")
        @Nullable ManagedStorage managed,
    @JsonPropertyDescription(
            "Lets the Iceberg catalog give its clients temporary credentials for a table's directory.")
        @Nullable StorageVending credentialVending) {

  /** Returns the bucket or container that the user provides; empty for the managed store. */
  public Optional<BackupBucket> external() {
    return s3 == null && azure == null
        ? Optional.empty()
        : Optional.of(new BackupBucket(s3, azure));
  }
}
