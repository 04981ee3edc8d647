package dev.weir.engine.task;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import org.jspecify.annotations.Nullable;

/**
 * The effective limits of one cluster, with the names of the settings that they come from.
 *
 * @param name the cluster's name
 * @param definition the settings of its ComputeCluster; null if there is none, in which case {@code
 *     defaults} apply
 * @param defaults this process's configuration
 */
public record ClusterLimits(
    String name, @Nullable ClusterDefinition definition, EngineConfig.Admission defaults) {

  /** Returns whether the cluster's engine, and therefore its SQL dialect, is Trino. */
  public boolean isTrino() {
    return definition != null && definition.hasTrino();
  }

  /** Returns the number of queries that one node may run concurrently. */
  public int concurrentQueriesMax() {
    return definition == null ? defaults.runningMax() : definition.getConcurrentQueriesMax();
  }

  int queueMax() {
    return definition == null ? defaults.queuedMax() : definition.getQueueMax();
  }

  /** Returns the maximum number of result rows, or 0 if unlimited. */
  public long resultRowsMax() {
    return definition == null ? 0 : definition.getResultRowsMax();
  }

  public long timeoutMillis() {
    return definition != null && isTimeoutOfCluster(definition)
        ? definition.getStatementTimeoutMillis()
        : defaults.timeoutMillisMax();
  }

  /** Returns the name of the setting that {@link #timeoutMillis} comes from. */
  public String timeoutSetting() {
    return definition != null && isTimeoutOfCluster(definition)
        ? field("statementTimeout")
        : "the server's setting " + PodEnvironment.STATEMENT_TIMEOUT;
  }

  /**
   * Returns whether the ComputeCluster's statement timeout applies rather than
   * WEIR_STATEMENT_TIMEOUT. A ComputeCluster timeout equal to the default counts as unset, because
   * the Kubernetes API server fills that default in. If both timeouts differ from the default, the
   * shorter one applies.
   */
  private boolean isTimeoutOfCluster(ClusterDefinition cluster) {
    long field = cluster.getStatementTimeoutMillis();
    long variable = defaults.timeoutMillisMax();
    long unset = EngineConfig.Admission.TIMEOUT_MILLIS_DEFAULT;
    return field > 0 && (variable == unset || (field != unset && field <= variable));
  }

  /** Returns how error messages refer to a field of {@code spec.limits}. */
  public String field(String field) {
    return "spec.limits." + field + " of ComputeCluster " + name;
  }
}
