package dev.weir.crds.warehouse.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** An identity in Microsoft Entra ID with a federated credential for a ServiceAccount. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AzureWorkloadIdentity(
    @Required
        @Size(min = 1, max = 253)
        @Pattern("^[A-Za-z0-9][-A-Za-z0-9.]*$")
        @JsonPropertyDescription("ID of the tenant.")
        String tenantId,
    @Required
        @Size(min = 1, max = 64)
        @Pattern("^[-A-Za-z0-9]+$")
        @JsonPropertyDescription("Client ID of the managed identity or application.")
        String clientId,
    @Default("api://AzureADTokenExchange")
        @Size(min = 1, max = 253)
        @JsonPropertyDescription("Audience of the federated credential.")
        String audience,
    @Size(min = 1, max = 2000)
        @Pattern("^https://[^@]+$")
        @JsonPropertyDescription(
            "URL of Entra ID. Defaults to `https://login.microsoftonline.com`.")
        @Nullable String authorityHost,
    @Size(min = 1, max = 253)
        @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
        @JsonPropertyDescription(
            "Existing ServiceAccount of the pods that access the container. A `podTemplate` takes precedence. Defaults to the namespace's default ServiceAccount.")
        @Nullable String serviceAccountName) {

  public AzureWorkloadIdentity {
    audience = SpecDefaults.orElse(audience, "api://AzureADTokenExchange");
  }
}
