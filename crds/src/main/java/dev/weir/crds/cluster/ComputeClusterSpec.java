package dev.weir.crds.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The desired state of a ComputeCluster. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!(has(self.replicas) && has(self.autoscaling))",
    message = "replicas and autoscaling are mutually exclusive")
@ValidationRule(
    value = "self.engine == 'Trino' || !has(self.trinoProperties)",
    message = "trinoProperties requires engine Trino")
@ValidationRule(
    value = "self.engine == 'Trino' || !has(self.trino)",
    message = "trino requires engine Trino")
@ValidationRule(
    value = "self.engine != 'Trino' || !has(self.autoscaling) || !has(self.autoscaling.standby)",
    message = "autoscaling.standby requires engine Native")
@ValidationRule(
    value = "self.warehouseRef.name == oldSelf.warehouseRef.name",
    message = "warehouseRef cannot be changed; create a new cluster")
public record ComputeClusterSpec(
    @Required @JsonPropertyDescription("The Warehouse whose tables this cluster queries.")
        ObjectRef warehouseRef,
    @Default("Native")
        @JsonPropertyDescription(
            "Query engine of the nodes. Native runs each query in DuckDB on one node. Trino distributes each query over all nodes, which are its workers.")
        Engine engine,
    @JsonPropertyDescription("Resources, scheduling and metadata of the compute pods.")
        PodSettings node,
    @JsonPropertyDescription(
            "Pod template merged into the compute pods, after that of the Warehouse.")
        @Nullable PodTemplate podTemplate,
    @JsonPropertyDescription("Local disk cache of each node.") Cache cache,
    @SpecReplicas
        @Min(0)
        @Max(1000)
        @JsonPropertyDescription(
            "Number of nodes, set manually or by a HorizontalPodAutoscaler. Mutually "
                + "exclusive with `autoscaling`. The operator sets it to 1 if both are "
                + "omitted.")
        @Nullable Integer replicas,
    @JsonPropertyDescription(
            "Lets Weir scale the number of nodes with the query load. Mutually exclusive with "
                + "`replicas`.")
        @Nullable Autoscaling autoscaling,
    @Default("false")
        @JsonPropertyDescription(
            "Whether to scale the cluster to zero. Queries wait until the cluster is "
                + "resumed or their timeout expires.")
        boolean suspend,
    @JsonPropertyDescription("Concurrency, time and resource limits for queries.")
        QueryLimits limits,
    @JsonInclude(JsonInclude.Include.NON_NULL)
        @Size(max = ClusterGrant.GRANTS_MAX)
        @JsonPropertyDescription(
            "Users and roles that may use the cluster, besides administrators. If omitted, every user may; if empty, only administrators.")
        @Nullable List<ClusterGrant> grants,
    @JsonPropertyDescription("Image, coordinator and address of Trino. Requires engine Trino.")
        @Nullable TrinoSettings trino,
    @JsonPropertyDescription(
            "Trino server and Iceberg connector properties that tune queries. Properties that Weir sets or that affect security are refused. Requires engine Trino.")
        Map<String, String> trinoProperties) {

  public ComputeClusterSpec {
    engine = SpecDefaults.orElse(engine, Engine.NATIVE);
    node = SpecDefaults.orElse(node, PodSettings.DEFAULT);
    cache = SpecDefaults.orElse(cache, new Cache(null, null, null));
    limits = SpecDefaults.orElse(limits, new QueryLimits(null, null, null, null, null, null));
    grants = grants == null ? null : SpecDefaults.copyOf(grants);
    trinoProperties = SpecDefaults.copyOf(trinoProperties);
  }

  public boolean runsTrino() {
    return engine == Engine.TRINO;
  }

  /** Returns {@link #trino}, or the defaults if it is omitted. */
  public TrinoSettings trinoOrDefault() {
    return SpecDefaults.orElse(trino, TrinoSettings.DEFAULT);
  }
}
