package dev.weir.engine.gateway;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import org.jspecify.annotations.Nullable;

/**
 * The limits in force on one cluster, with the names of the settings that they come from.
 *
 * @param name of the cluster
 * @param definition from its ComputeCluster; null if there is none, so that {@code defaults} apply
 * @param defaults the configuration of this process
 */
public record ClusterLimits(
    String name, @Nullable ClusterDefinition definition, EngineConfig.Admission defaults) {

  /** Queries that one node runs at once. */
  public int concurrentQueriesMax() {
    return definition == null ? defaults.runningMax() : definition.getConcurrentQueriesMax();
  }

  int queueMax() {
    return definition == null ? defaults.queuedMax() : definition.getQueueMax();
  }

  /** 0: unlimited. */
  long resultRowsMax() {
    return definition == null ? 0 : definition.getResultRowsMax();
  }

  long timeoutMillis() {
    return definition != null && isTimeoutOfCluster(definition)
        ? definition.getStatementTimeoutMillis()
        : defaults.timeoutMillisMax();
  }

  /** The setting that {@link #timeoutMillis} comes from. */
  String timeoutSetting() {
    return definition != null && isTimeoutOfCluster(definition)
        ? field("statementTimeout")
        : "the server's setting " + PodEnvironment.STATEMENT_TIMEOUT;
  }

  /**
   * The API server fills in the field's default, so a default value must not override the variable.
   * If both differ from the default, the shorter timeout applies.
   */
  private boolean isTimeoutOfCluster(ClusterDefinition cluster) {
    long field = cluster.getStatementTimeoutMillis();
    long variable = defaults.timeoutMillisMax();
    long unset = EngineConfig.Admission.TIMEOUT_MILLIS_DEFAULT;
    return field > 0 && (variable == unset || (field != unset && field <= variable));
  }

  /** A field of {@code spec.limits}, as error messages name it. */
  String field(String field) {
    return "spec.limits." + field + " of ComputeCluster " + name;
  }
}
