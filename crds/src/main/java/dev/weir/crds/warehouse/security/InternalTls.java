package dev.weir.crds.warehouse.security;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/**
 * The issuer of the certificates with which a warehouse's components authenticate to each other.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record InternalTls(
    @Required
        @JsonPropertyDescription(
            "The cert-manager issuer that signs the components' certificates. It must "
                + "have its own CA, as CA and Vault issuers do.")
        IssuerRef issuerRef) {}
