package dev.weir.crds.warehouse.endpoint;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/** The Service that exposes Flight SQL over TLS. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "!has(self.loadBalancerSourceRanges) || (has(self.type) && self.type == 'LoadBalancer')",
    message = "loadBalancerSourceRanges requires type: LoadBalancer")
public record FlightService(
    @Default("ClusterIP") @JsonPropertyDescription("Type of the Service.") Type type,
    @JsonPropertyDescription("Annotations of the Service, for example for a cloud load balancer.")
        Map<String, String> annotations,
    @Size(max = 100)
        @JsonPropertyDescription(
            "Networks in CIDR notation that may connect to the load balancer. Defaults to all.")
        List<String> loadBalancerSourceRanges) {

  public FlightService {
    type = SpecDefaults.orElse(type, Type.CLUSTER_IP);
    annotations = SpecDefaults.copyOf(annotations);
    loadBalancerSourceRanges = SpecDefaults.copyOf(loadBalancerSourceRanges);
  }

  /** A type of Kubernetes Service. */
  public enum Type {
    @JsonProperty("ClusterIP")
    CLUSTER_IP,
    @JsonProperty("NodePort")
    NODE_PORT,
    @JsonProperty("LoadBalancer")
    LOAD_BALANCER
  }
}
