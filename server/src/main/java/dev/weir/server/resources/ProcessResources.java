package dev.weir.server.resources;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.meta.v1.GetStatusRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.crds.WeirResource;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterStatus;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.validation.UnimplementedField;
import dev.weir.crds.warehouse.DisabledComponent;
import dev.weir.crds.warehouse.OptionalComponent;
import dev.weir.crds.warehouse.Profile;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.crds.warehouse.storage.StoreCapabilityStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles Warehouses and ComputeClusters in standalone mode, where they map to this process
 * instead of pods. Their pod settings have no effect, and their status messages say so.
 */
public final class ProcessResources {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessResources.class);

  /** The optional components of standalone mode, and the variable that enables each. */
  private static final Map<OptionalComponent, String> VARIABLES =
      Map.of(
          OptionalComponent.REDIS, PodEnvironment.REDIS_URL,
          OptionalComponent.CACHE, PodEnvironment.SHARED_CACHE_BACKEND,
          OptionalComponent.SEARCH, PodEnvironment.SEARCH_URL,
          OptionalComponent.MAIL, PodEnvironment.MAIL_SERVER + " and " + PodEnvironment.MAIL_FROM);

  private static final String WAREHOUSE_FIELDS =
      "; of the specification, only defaultComputeClusterRef, pricing, calendar, teams, repositories, gateway.resultCacheBytesMax, the gateway's transaction settings, web.mcp, auth.oidc and auth.sessionLifetime apply in standalone mode";

  private static final String RESTORE_REFUSED =
      "spec.restore requires a Kubernetes cluster, and nothing was restored: run ./weir restore"
          + " s3://BUCKET/PREFIX --data NEW-DIRECTORY, start Weir there, and remove the field";

  private static final String TRINO_FIELDS =
      "; of the specification, only trino.url, grants and the limits other than memory and spill apply in standalone mode";
  private static final String TRINO_URL_MISSING =
      "spec.trino.url is required in standalone mode, which does not run Trino; start Trino as docs/using/trino.md describes, and specify its coordinator";

  private final StandaloneSettings settings;
  private final MetaServiceBlockingStub meta;
  private final String version;
  private final String url;
  private final String flightSqlUrl;
  private final @Nullable String postgresUrl;
  private final List<DisabledComponent> disabled;
  private final Reason readyReason;

  /**
   * @param store holds the resources
   * @param meta receives their settings
   * @param version the version of this process
   * @param url the URL of its HTTP server
   * @param flightSqlUrl the URL of its Flight SQL server
   * @param postgresUrl the URL of its PostgreSQL server; null if it has none
   * @param enabled the optional components that this process is configured with
   */
  public ProcessResources(
      ResourceStore store,
      MetaServiceBlockingStub meta,
      String version,
      String url,
      String flightSqlUrl,
      @Nullable String postgresUrl,
      Set<OptionalComponent> enabled) {
    this.settings = new StandaloneSettings(store, meta);
    this.meta = meta;
    this.disabled =
        VARIABLES.entrySet().stream()
            .filter(component -> !enabled.contains(component.getKey()))
            .sorted(Map.Entry.comparingByKey())
            .map(component -> component.getKey().disabled(component.getValue()))
            .toList();
    this.readyReason =
        enabled.contains(OptionalComponent.CACHE) ? Reason.AS_SPECIFIED : Reason.CACHE_DISABLED;
    this.version = version;
    this.url = url;
    this.flightSqlUrl = flightSqlUrl;
    this.postgresUrl = postgresUrl;
  }

  /** Returns whether the resource is a Warehouse or a ComputeCluster. */
  static boolean covers(WeirResource<?, ?> resource) {
    return resource instanceof Warehouse || resource instanceof ComputeCluster;
  }

  /**
   * Applies the settings of the stored resources, before any resource is reconciled. A restored
   * meta service has at most the settings of clusters, although the restored Warehouse is ready and
   * is therefore reconciled late.
   */
  public void applyStored() {
    try {
      if (settings.needsPublishing()) {
        var unused = settings.publish();
      }
    } catch (RuntimeException e) {
      LOG.warn("cannot apply the stored warehouse settings; reconciliation retries", e);
    }
  }

  /** Applies the settings of a Warehouse or ComputeCluster and returns its status. */
  WeirStatus apply(WeirResource<?, ?> resource, Instant now) {
    boolean effective = settings.publish().contains(resource.getMetadata().getUid());
    return resource instanceof Warehouse warehouse
        ? warehouse(warehouse, effective, now)
        : cluster((ComputeCluster) resource, effective, now);
  }

  /** Returns whether a Warehouse's status differs from the latest probe of the object store. */
  boolean isStale(Warehouse warehouse) {
    WarehouseStatus status = warehouse.getStatus();
    return status == null || !status.storeCapabilities().equals(storeCapabilities());
  }

  private List<StoreCapabilityStatus> storeCapabilities() {
    return StoreCapabilityStatus.of(meta.getStatus(GetStatusRequest.getDefaultInstance()));
  }

  /** Removes the settings of a deleted Warehouse or ComputeCluster from the meta service. */
  void delete(WeirResource<?, ?> resource) {
    settings.remove(resource);
  }

  private WarehouseStatus warehouse(Warehouse warehouse, boolean effective, Instant now) {
    Conditions conditions = conditions(warehouse, now);
    List<StoreCapabilityStatus> capabilities = storeCapabilities();
    String lacking = String.join("\n", StoreCapabilityStatus.problems(capabilities));
    if (lacking.isEmpty()) {
      conditions.setFalse(
          ConditionType.DEGRADED, Reason.AS_SPECIFIED, "no known object store limitations");
    } else {
      conditions.setTrue(ConditionType.DEGRADED, Reason.STORE_LIMITED, lacking);
    }
    if (warehouse.getSpec().profile() == Profile.PRODUCTION) {
      conditions.setFalse(
          ConditionType.READY,
          Reason.INVALID_SPEC,
          "profile Production requires a Kubernetes cluster: standalone mode stores its"
              + " metadata DB on the local disk; apply the Warehouse with kubectl, or use "
              + "profile: Development");
    } else if (warehouse.getSpec().hibernates()) {
      conditions.setFalse(
          ConditionType.READY,
          Reason.INVALID_SPEC,
          "spec.hibernate requires a Kubernetes cluster; remove it, and stop the standalone server"
              + " with weir down, which retains the data");
    } else if (warehouse.getSpec().restore() != null) {
      conditions.setFalse(ConditionType.READY, Reason.INVALID_SPEC, RESTORE_REFUSED);
    } else {
      conditions.setTrue(
          ConditionType.READY,
          lacking.isEmpty() ? readyReason : Reason.STORE_LIMITED,
          "served by this process, at "
              + url
              + disabledSuffix()
              + (effective
                  ? WAREHOUSE_FIELDS
                  : "; its specification has no effect, because another Warehouse configures this"
                      + " process")
              + (lacking.isEmpty() ? "" : "\n" + lacking));
    }
    return new WarehouseStatus(
        conditions.toList(),
        warehouse.getMetadata().getGeneration(),
        version,
        url,
        flightSqlUrl,
        postgresUrl,
        url + "/iceberg",
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        disabled,
        null,
        capabilities);
  }

  private String disabledSuffix() {
    return disabled.isEmpty()
        ? ""
        : disabled.stream()
            .map(DisabledComponent::name)
            .collect(Collectors.joining(", ", "; disabled components: ", ""));
  }

  private ComputeClusterStatus cluster(ComputeCluster cluster, boolean effective, Instant now) {
    Conditions conditions = conditions(cluster, now);
    boolean trino = cluster.getSpec().runsTrino();
    String coordinator = cluster.getSpec().trinoOrDefault().url();
    String runs =
        trino
            ? "sends its queries to the Trino at " + coordinator
            : "runs as a single node inside the standalone server and is never suspended";
    String fields =
        trino
            ? TRINO_FIELDS
            : "; of the specification, only limits and grants apply in standalone mode";
    if (trino && coordinator == null) {
      conditions.setFalse(ConditionType.READY, Reason.INVALID_SPEC, TRINO_URL_MISSING);
    } else {
      conditions.setTrue(
          ConditionType.READY,
          Reason.AS_SPECIFIED,
          runs
              + (effective
                  ? fields
                  : "; its limits and grants have no effect, because a cluster of this name in another namespace takes precedence"));
    }
    return new ComputeClusterStatus(
        conditions.toList(),
        cluster.getMetadata().getGeneration(),
        1,
        null,
        1,
        1,
        null,
        null,
        null,
        null,
        null,
        cluster.getStatus() == null ? null : cluster.getStatus().usage());
  }

  private static Conditions conditions(
      WeirResource<?, ? extends WeirStatus> resource, Instant now) {
    WeirStatus before = resource.getStatus();
    List<Condition> last = before == null ? List.of() : before.conditions();
    return new Conditions(last, resource.getMetadata().getGeneration(), now)
        .setTrue(
            ConditionType.ACCEPTED, Reason.VALID, UnimplementedField.acceptedMessage(resource));
  }
}
