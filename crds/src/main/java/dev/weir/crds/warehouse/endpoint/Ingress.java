package dev.weir.crds.warehouse.endpoint;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The Ingress that exposes the web app and the REST APIs outside the Kubernetes cluster. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Ingress(
    @Required
        @Size(min = 1, max = 253)
        @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
        @JsonPropertyDescription("Public host name of the web app.")
        String host,
    @JsonPropertyDescription(
            "Secret of type kubernetes.io/tls with the host's certificate. If omitted, the "
                + "Ingress serves plain HTTP.")
        @Nullable ObjectRef tlsSecretRef,
    @Size(max = 253)
        @JsonPropertyDescription(
            "Name of the IngressClass. Defaults to the cluster's default class.")
        @Nullable String className,
    @JsonPropertyDescription("Annotations added to the Ingress, for example for cert-manager.")
        Map<String, String> annotations) {

  public Ingress {
    annotations = SpecDefaults.copyOf(annotations);
  }
}
