package dev.weir.crds.condition;

/** The reasons of Weir's conditions. A released reason keeps its name and meaning. */
public enum Reason {
  /** The actual state matches the spec. */
  AS_SPECIFIED("AsSpecified"),
  /** The spec passed validation. */
  VALID("Valid"),
  /** The spec is invalid; the message lists every problem. */
  INVALID_SPEC("InvalidSpec"),
  /** All references are resolved. */
  RESOLVED("Resolved"),
  /** A referenced object does not exist. */
  REFERENCE_NOT_FOUND("ReferenceNotFound"),
  /** A referenced object exists, but its status lags behind its spec. */
  REFERENCE_NOT_READY("ReferenceNotReady"),
  /** The Warehouse does not list the resource's namespace or kind in {@code spec.teams}. */
  NOT_ALLOWED("NotAllowed"),
  /** The resource is valid, but uses a feature that this version does not implement. */
  NOT_YET_SUPPORTED("NotYetSupported"),
  /** The requested change cannot be applied without losing data. */
  INCOMPATIBLE_CHANGE("IncompatibleChange"),
  /**
   * A query of the resource is invalid because of a syntax error, an unknown name or a type
   * mismatch.
   */
  QUERY_INVALID("QueryInvalid"),
  /** The only problem is that queries reference tables that do not exist yet. */
  TABLE_NOT_FOUND("TableNotFound"),
  /**
   * A row filter or mask of a role does not fit the columns of a table, so its members cannot read
   * it.
   */
  TABLE_CLOSED("TableClosed"),
  /** The principal that applies the resource lacks a required privilege. */
  PERMISSION_DENIED("PermissionDenied"),
  /** A Weir component did not respond. The operation is retried. */
  UNAVAILABLE("Unavailable"),
  /** A component rejected the change; the message is that component's error. */
  APPLY_FAILED("ApplyFailed"),
  /** A concurrent change was committed first. The operation is retried. */
  CONFLICT("Conflict"),
  /** Another resource manages the same object, which is adopted when that resource is deleted. */
  ALREADY_OWNED("AlreadyOwned"),
  /** The table of a Table resource was dropped or renamed manually. */
  TABLE_MISSING("TableMissing"),
  /** Data is being loaded into the table. */
  LOADING("Loading"),
  /** Data could not be loaded. */
  LOAD_FAILED("LoadFailed"),
  /** Pods are being created or are not ready yet. */
  PROGRESSING("Progressing"),
  /** Pods are being replaced one by one with a new version or configuration. */
  ROLLING_UPDATE("RollingUpdate"),
  /** The autoscaler is adding or removing nodes of a cluster that accepts queries. */
  SCALING("Scaling"),
  /** The cluster has been idle for longer than {@code standby.after}, and still serves. */
  STANDBY("Standby"),
  /** The kubelet has not applied a change to a pod's requests yet. */
  RESIZE_PENDING("ResizePending"),
  /** Kubernetes cannot change a running pod's requests, or refuses to. */
  RESIZE_UNAVAILABLE("ResizeUnavailable"),
  /** The cluster has been idle for longer than {@code suspendAfter}. */
  IDLE("Idle"),
  /** Reconciliation is paused until the annotation {@code weir.dev/paused} is removed. */
  PAUSED("Paused"),
  /** The spec sets {@code suspend: true}. */
  SUSPENDED_BY_USER("SuspendedByUser"),
  /** Some replicas are missing. */
  REPLICAS_MISSING("ReplicasMissing"),
  /** A ResourceQuota has no room for a pod or its volume. */
  QUOTA_EXCEEDED("QuotaExceeded"),
  /** An admission rule of the Kubernetes cluster refuses a pod or its volume claim. */
  POD_REJECTED("PodRejected"),
  /** A volume claim has no volume. */
  VOLUME_PENDING("VolumePending"),
  /** No Kubernetes node fits a pod. */
  UNSCHEDULABLE("Unschedulable"),
  /** A container image cannot be pulled. */
  IMAGE_PULL_FAILED("ImagePullFailed"),
  /** A pod's volume cannot be mounted, or its container cannot be created. */
  POD_SETUP_FAILED("PodSetupFailed"),
  /** A container exited and has not started successfully since. */
  CRASH_LOOP("CrashLoop"),
  /** A container exited because it ran out of memory. */
  OUT_OF_MEMORY("OutOfMemory"),
  /** A HorizontalPodAutoscaler gets no metrics. */
  METRICS_UNAVAILABLE("MetricsUnavailable"),
  /** The Warehouse sets {@code hibernate: true}, and pods are still stopping. */
  HIBERNATING("Hibernating"),
  /** The Warehouse sets {@code hibernate: true}, and all pods have stopped. */
  HIBERNATED("Hibernated"),
  /** A referenced Secret does not exist or lacks a key. */
  SECRET_NOT_FOUND("SecretNotFound"),
  /** The object store, the database or another external service is unreachable. */
  DEPENDENCY_UNREACHABLE("DependencyUnreachable"),
  /** The object store lacks an operation that some features need. */
  STORE_LIMITED("StoreLimited"),
  /** The Warehouse runs without a cache, so dashboards are slower and have no thumbnails. */
  CACHE_DISABLED("CacheDisabled"),
  /** The last run of a report or a scheduled notebook failed. */
  RUN_FAILED("RunFailed"),
  /** A role has used most or all of its monthly budget, or the budget cannot be evaluated. */
  BUDGET_ALERT("BudgetAlert"),
  /** A Stream has stopped, and only a user can remove the cause. */
  STREAM_FAILED("StreamFailed"),
  /** The first backup is being taken. */
  BACKING_UP("BackingUp"),
  /** The last attempt to take a backup failed. */
  BACKUP_FAILED("BackupFailed"),
  /** A backup is being restored into the Warehouse. */
  RESTORING("Restoring"),
  /** The last attempt to restore a backup failed. */
  RESTORE_FAILED("RestoreFailed"),
  /** The object is being deleted. */
  DELETING("Deleting");

  private final String text;

  Reason(String text) {
    this.text = text;
  }

  /** Returns the reason as it appears in a condition, in CamelCase. */
  public String text() {
    return text;
  }
}
