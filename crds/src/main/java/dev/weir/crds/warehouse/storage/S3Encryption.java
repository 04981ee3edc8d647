package dev.weir.crds.warehouse.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The server-side encryption of the objects in a bucket. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!has(self.kmsKeyId) || self.type == 'SSE-KMS'",
    message = "kmsKeyId requires type SSE-KMS")
public record S3Encryption(
    @Required
        @JsonPropertyDescription(
            "SSE-S3 uses keys that the object store manages; SSE-KMS uses a key in a key "
                + "management service.")
        Type type,
    @Size(min = 1, max = 2048)
        @Pattern("^[!-~]+$")
        @JsonPropertyDescription(
            "ID, ARN or alias of the KMS key. Defaults to the store's default key.")
        @Nullable String kmsKeyId) {

  /** The kinds of server-side encryption. */
  public enum Type {
    @JsonProperty("SSE-S3")
    SSE_S3,
    @JsonProperty("SSE-KMS")
    SSE_KMS
  }
}
