package dev.weir.crds.warehouse.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A container in Azure Blob Storage. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!has(self.secretRef) || !has(self.workloadIdentity)",
    message = "at most one of secretRef and workloadIdentity may be given")
public record AzureStorage(
    @Required
        @Size(min = 3, max = 24)
        @Pattern(AzureLocation.ACCOUNT_PATTERN)
        @JsonPropertyDescription("Name of the storage account.")
        String account,
    @Required
        @Size(min = 3, max = 63)
        @Pattern(AzureLocation.CONTAINER_PATTERN)
        @JsonPropertyDescription("Name of an existing container.")
        String container,
    @Size(max = 1000)
        @JsonPropertyDescription(
            "Prefix of all blob names. If omitted, the whole container is used.")
        @Nullable String prefix,
    @Size(min = 1, max = 2000)
        @Pattern(AzureLocation.ENDPOINT_PATTERN)
        @JsonPropertyDescription(
            "URL of the Blob service. Defaults to `https://ACCOUNT.blob.core.windows.net`.")
        @Nullable String endpoint,
    @JsonPropertyDescription(
            "Secret with either `accountKey` or `sasToken`. Without it and `workloadIdentity`, the `AZURE_*` variables of the process apply.")
        @Nullable ObjectRef secretRef,
    @JsonPropertyDescription(
            "Signs in to Microsoft Entra ID with a ServiceAccount token. Mutually exclusive with `secretRef`.")
        @Nullable AzureWorkloadIdentity workloadIdentity) {

  public AzureLocation location() {
    return AzureLocation.of(account, container, prefix, endpoint);
  }
}
