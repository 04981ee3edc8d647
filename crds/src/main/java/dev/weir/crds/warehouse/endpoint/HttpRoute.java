package dev.weir.crds.warehouse.endpoint;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;

/** The Gateway API HTTPRoute that exposes the web app and the REST APIs outside the cluster. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record HttpRoute(
    @Required
        @Size(min = 1, max = 253)
        @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
        @JsonPropertyDescription("Public host name of the web app.")
        String host,
    @Required
        @Size(min = 1, max = 32)
        @JsonPropertyDescription("The Gateways that the route attaches to.")
        List<GatewayRef> parentRefs,
    @Default("true")
        @JsonPropertyDescription(
            "Whether the Gateway serves the host over HTTPS. Determines the scheme of Weir's public URL.")
        Boolean https,
    @JsonPropertyDescription("Annotations added to the HTTPRoute, for example for ExternalDNS.")
        Map<String, String> annotations) {

  public HttpRoute {
    parentRefs = SpecDefaults.copyOf(parentRefs);
    https = SpecDefaults.orElse(https, true);
    annotations = SpecDefaults.copyOf(annotations);
  }
}
