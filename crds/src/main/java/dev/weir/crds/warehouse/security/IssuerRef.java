package dev.weir.crds.warehouse.security;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A reference to a cert-manager issuer. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record IssuerRef(
    @Required
        @Size(min = 1, max = Patterns.OBJECT_NAME_MAX)
        @Pattern(Patterns.OBJECT_NAME)
        @JsonPropertyDescription("Name of the issuer.")
        String name,
    @Default("Issuer")
        @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Kind of the issuer: Issuer (in the same namespace) or ClusterIssuer.")
        String kind,
    @Default("cert-manager.io")
        @Size(min = 1, max = 253)
        @JsonPropertyDescription("API group of the issuer. Change it only for external issuers.")
        String group) {

  public IssuerRef {
    kind = SpecDefaults.orElse(kind, "Issuer");
    group = SpecDefaults.orElse(group, "cert-manager.io");
  }
}
