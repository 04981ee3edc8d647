package dev.weir.engine.task;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.ClusterAccess;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.QueryRequest;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names and limits of the warehouse's clusters, from the settings in the meta service. Until
 * settings are stored there, this process's configuration applies. Thread-safe.
 */
public final class ClusterDefinitions {
  private final EngineConfig config;
  private final WarehouseSettingsCache settings;
  private final ClusterAccess access;

  public ClusterDefinitions(EngineConfig config, WarehouseSettingsCache settings) {
    this.config = config;
    this.settings = settings;
    this.access = settings.clusterAccess();
  }

  /**
   * Returns the name of the cluster that runs a statement. May call the meta service.
   *
   * @param requested null or empty for the default cluster, which is valid even before it is
   *     created
   * @throws WeirException BAD_REQUEST, listing the clusters, if the requested cluster does not
   *     exist
   */
  public String resolve(@Nullable String requested) {
    WarehouseSettings stored = settings.load();
    String defaultName = defaultName(stored);
    if (requested == null || requested.isEmpty()) {
      return defaultName;
    }
    if (find(stored, requested) != null) {
      return requested;
    }
    // The cluster name in this process's configuration is accepted even if no such ComputeCluster
    // exists. Map it to the default cluster, so that clients cannot use it to bypass the
    // ComputeClusters' limits.
    if (requested.equals(defaultName) || requested.equals(config.cluster())) {
      return defaultName;
    }
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        "cluster " + requested + " does not exist",
        "Use one of these clusters: "
            + String.join(", ", names(stored))
            + ". The default is "
            + defaultName
            + ".");
  }

  /** Like {@link #resolve}, with the caller's own default cluster. Does not authorize. */
  public String select(Caller caller, @Nullable String requested) {
    return resolve(
        requested == null || requested.isEmpty()
            ? access.findSubstitute(caller).orElse(null)
            : requested);
  }

  /**
   * Selects a cluster that the caller may use. Must precede the cluster's queue, which resumes it.
   *
   * @throws WeirException BAD_REQUEST, PERMISSION_DENIED
   */
  public String authorize(Caller caller, @Nullable String requested) {
    String name = select(caller, requested);
    access.require(caller, name);
    return name;
  }

  public String authorize(QueryRequest request) {
    return authorize(request.caller(), request.cluster());
  }

  public ClusterAccess access() {
    return access;
  }

  /** Returns the names of all clusters, sorted. May call the meta service. */
  public List<String> names() {
    return names(settings.load());
  }

  private List<String> names(WarehouseSettings stored) {
    return Stream.concat(
            Stream.of(defaultName(stored)),
            stored.getClustersList().stream().map(ClusterDefinition::getName))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the last known names of the clusters that run DuckDB, sorted. Never blocks. */
  public List<String> nativeNames() {
    return names(settings.current()).stream().filter(name -> !limits(name).isTrino()).toList();
  }

  /** Returns the last known names of the clusters that run Trino, sorted. Never blocks. */
  public List<String> trinoNames() {
    return names(settings.current()).stream().filter(name -> limits(name).isTrino()).toList();
  }

  /**
   * Returns whether a request's cluster exists and runs Trino. May call the meta service.
   *
   * @param requested null or empty for the default cluster
   */
  public boolean isTrino(@Nullable String requested) {
    WarehouseSettings stored = settings.load();
    ClusterDefinition cluster =
        find(stored, requested == null || requested.isEmpty() ? defaultName(stored) : requested);
    return cluster != null && cluster.hasTrino();
  }

  /** Returns the last known limits of a cluster. Never blocks. */
  public ClusterLimits limits(String name) {
    return new ClusterLimits(name, find(settings.current(), name), config.admission());
  }

  /** Returns the last known size limit of the result cache. Never blocks. */
  public long resultCacheBytesMax() {
    WarehouseSettings stored = settings.current();
    return stored.hasResultCacheBytesMax()
        ? stored.getResultCacheBytesMax()
        : config.caches().resultBytesMax();
  }

  /** Returns whether the cluster is absent from the last known settings. Never blocks. */
  public boolean isDeleted(String name) {
    WarehouseSettings stored = settings.current();
    return isStored(stored)
        && !name.equals(stored.getDefaultCluster())
        && find(stored, name) == null;
  }

  /** Returns whether any ComputeCluster is known. Never blocks. */
  public boolean hasClusters() {
    return settings.current().getClustersCount() > 0;
  }

  /**
   * Reloads the cluster definitions if the warehouse settings have changed. May call the meta
   * service.
   */
  public void refresh() {
    var unused = settings.load();
  }

  private String defaultName(WarehouseSettings stored) {
    return isStored(stored) ? stored.getDefaultCluster() : config.cluster();
  }

  private static boolean isStored(WarehouseSettings stored) {
    return !stored.getDefaultCluster().isEmpty();
  }

  private static @Nullable ClusterDefinition find(WarehouseSettings stored, String name) {
    for (ClusterDefinition cluster : stored.getClustersList()) {
      if (cluster.getName().equals(name)) {
        return cluster;
      }
    }
    return null;
  }
}
