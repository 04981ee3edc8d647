package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.crds.warehouse.endpoint.HttpRoute;
import dev.weir.crds.warehouse.endpoint.Ingress;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Settings of the web service, which serves the web app and the REST API. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!has(self.autoscaling) || self.replicas == 1",
    message = "replicas and autoscaling are mutually exclusive; use autoscaling.min instead")
public record WebSettings(
    @Default("1") @Min(1) @Max(50) @JsonPropertyDescription("Number of web pods.") Integer replicas,
    @JsonPropertyDescription(
            "Scales the web pods with their CPU usage, instead of `replicas`. Needs metrics-server.")
        @Nullable ComponentAutoscaling autoscaling,
    @JsonPropertyDescription(
            "Ingress for access from outside the Kubernetes cluster. Without it and without "
                + "`httpRoute`, the web service is reachable only inside the cluster.")
        @Nullable Ingress ingress,
    @JsonPropertyDescription(
            "Gateway API HTTPRoute for access from outside the Kubernetes cluster. If `ingress` "
                + "is also set, both serve requests, and links use the Ingress's host.")
        @Nullable HttpRoute httpRoute,
    @JsonPropertyDescription("Resources, scheduling and metadata of the web pods.") PodSettings pod,
    @JsonPropertyDescription("Pod template merged into the web pods.")
        @Nullable PodTemplate podTemplate,
    @JsonPropertyDescription(
            "The MCP server for AI assistants, at `/mcp`. If omitted, it is read-only.")
        @Nullable McpSettings mcp) {

  public WebSettings {
    replicas = SpecDefaults.orElse(replicas, 1);
    pod = SpecDefaults.orElse(pod, PodSettings.DEFAULT);
  }

  /** Returns whether MCP clients may run statements other than queries. */
  public boolean allowsMcpWrites() {
    return mcp != null && Boolean.TRUE.equals(mcp.allowWrites());
  }
}
