package dev.weir.operator.compute;

import dev.weir.apply.WarehouseSettingsFactory;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterStatus;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.validation.UnimplementedField;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.apply.PauseAnnotation;
import dev.weir.operator.apply.Rollout;
import dev.weir.operator.diagnosis.Finding;
import dev.weir.operator.scaling.AggregateDemand;
import dev.weir.operator.scaling.ScalingResult;
import dev.weir.operator.scaling.StandbyState;
import dev.weir.operator.warehouse.Hibernation;
import dev.weir.operator.warehouse.UpgradeHold;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the status of a ComputeCluster from the observed state. Performs no I/O. */
final class ComputeClusterStatusFactory {
  private static final Duration TIME_TOLERANCE = Duration.ofSeconds(20);

  /** How long an autoscaled cluster stays ready while a new node waits to start. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final ComputeCluster cluster;
  private final Instant now;
  private final @Nullable ComputeClusterStatus before;
  private final Conditions conditions;
  private @Nullable UpgradeHold hold;

  ComputeClusterStatusFactory(ComputeCluster cluster, Instant now) {
    this.cluster = cluster;
    this.now = now;
    this.before = cluster.getStatus();
    this.conditions =
        new Conditions(
            before == null ? List.of() : before.conditions(),
            cluster.getMetadata().getGeneration(),
            now);
  }

  /** Sets the reason why the cluster keeps nodes of another version; null if it keeps none. */
  ComputeClusterStatusFactory reporting(@Nullable UpgradeHold reason) {
    hold = reason;
    return this;
  }

  /** Returns the status for a spec that is rejected. */
  ComputeClusterStatus rejected(Reason reason, String message) {
    conditions.setFalse(ConditionType.ACCEPTED, reason, message);
    return stopped(reason, message);
  }

  /** Returns the status for a cluster whose Warehouse does not exist. */
  ComputeClusterStatus unresolved(Reason reason, String message) {
    accept();
    conditions.setFalse(ConditionType.RESOLVED_REFS, reason, message);
    return stopped(reason, message);
  }

  /** Returns the status of a paused cluster, whose pods keep running. */
  ComputeClusterStatus paused() {
    PauseAnnotation.setConditions(
        cluster, before == null ? List.of() : before.conditions(), conditions);
    return withPreviousCounts(null);
  }

  /** Returns the status after a failure to write the objects. */
  ComputeClusterStatus failed(String message) {
    return stopped(Reason.APPLY_FAILED, message);
  }

  private ComputeClusterStatus stopped(Reason reason, String message) {
    conditions
        .setFalse(ConditionType.RECONCILING, reason, "no changes are in progress")
        .setFalse(ConditionType.READY, reason, message);
    return withPreviousCounts(message);
  }

  /** Returns a status with the previous replica counts. */
  private ComputeClusterStatus withPreviousCounts(@Nullable String error) {
    return status(
        before == null ? null : before.replicas(),
        before == null ? null : before.readyReplicas(),
        before == null ? null : before.desiredReplicas(),
        null,
        null,
        error);
  }

  /**
   * Returns the status after all objects were applied, based on the rollout progress.
   *
   * @param observed the objects before they were applied
   * @param scaling null if the spec sets the node count
   * @param demand the query counts to report
   * @param cause why nodes are missing or not ready; null if they are merely starting
   * @param standby null if the spec has no standby
   */
  ComputeClusterStatus applied(
      ComputeWorkloads workloads,
      ObservedObjects observed,
      Warehouse warehouse,
      @Nullable ScalingResult scaling,
      AggregateDemand demand,
      @Nullable Finding cause,
      @Nullable StandbyState standby) {
    Rollout nodes = workloads.nodes().orElseThrow();
    Optional<Rollout> coordinator = workloads.coordinator().filter(rollout -> !rollout.complete());
    accept(warnings(warehouse));
    conditions.setTrue(ConditionType.RESOLVED_REFS, Reason.RESOLVED, "the Warehouse was found");
    Reason suspension = suspensionReason(nodes, scaling);
    boolean suspended = suspension != null;
    String text =
        message(nodes, scaling, demand)
            + coordinator.map(ComputeClusterStatusFactory::coordinatorMessage).orElse("");
    if (suspension == Reason.SUSPENDED_BY_USER) {
      conditions.setTrue(
          ConditionType.SUSPENDED,
          suspension,
          "spec.suspend is set; unset it to resume the cluster");
    } else if (suspension != null) {
      conditions.setTrue(
          ConditionType.SUSPENDED, suspension, "the cluster is idle; the next query resumes it");
    } else {
      conditions.setFalse(
          ConditionType.SUSPENDED, Reason.AS_SPECIFIED, "the cluster accepts queries");
    }
    if (standby != null) {
      setStandby(standby);
    }
    if (hold != null) {
      String upgrade = text + "; " + hold.describe("the cluster");
      conditions
          .setTrue(ConditionType.RECONCILING, Reason.ROLLING_UPDATE, upgrade)
          .setFalse(
              ConditionType.READY,
              cause == null ? Reason.ROLLING_UPDATE : cause.reason(),
              cause == null ? upgrade : cause.message());
    } else if (workloads.complete() && standby != null && standby.active()) {
      conditions
          .setFalse(ConditionType.RECONCILING, Reason.AS_SPECIFIED, "no changes are in progress")
          .setTrue(ConditionType.READY, Reason.STANDBY, text + "; " + standbyMessage(standby));
    } else if (workloads.complete()) {
      conditions
          .setFalse(ConditionType.RECONCILING, Reason.AS_SPECIFIED, "no changes are in progress")
          .setTrue(ConditionType.READY, suspended ? suspension : Reason.AS_SPECIFIED, text);
    } else if (scaling != null
        && isScalingStep(nodes)
        && !workloads.rollsOut(observed)
        && isAvailable(workloads, suspended, cause)) {
      // Reconciling stays false, because kstatus would report the cluster as in progress.
      conditions
          .setFalse(ConditionType.RECONCILING, Reason.SCALING, "only the node count is changing")
          .setTrue(ConditionType.READY, Reason.SCALING, text);
    } else {
      Reason reason =
          nodes.updated() && coordinator.map(Rollout::updated).orElse(true)
              ? Reason.PROGRESSING
              : Reason.ROLLING_UPDATE;
      conditions
          .setTrue(ConditionType.RECONCILING, reason, text)
          .setFalse(
              ConditionType.READY,
              cause == null ? reason : cause.reason(),
              cause == null ? text : cause.message());
    }
    if (nodes.ready() > 0 && nodes.ready() < nodes.desired()) {
      conditions.setTrue(ConditionType.DEGRADED, Reason.REPLICAS_MISSING, text);
    } else if (standby != null
        && !standby.active()
        && standby.problem() != null
        && !standby.problem().temporary()) {
      conditions.setTrue(
          ConditionType.DEGRADED, standby.problem().reason(), standbyMessage(standby));
    } else {
      conditions.setFalse(
          ConditionType.DEGRADED,
          Reason.AS_SPECIFIED,
          "the cluster is not running below its desired node count");
    }
    return status(
        nodes.existing(),
        nodes.ready(),
        nodes.desired(),
        scaling,
        demand,
        cause == null ? null : cause.message());
  }

  private void setStandby(StandbyState standby) {
    Reason settled = standby.active() ? Reason.STANDBY : Reason.AS_SPECIFIED;
    Reason reason = standby.problem() == null ? settled : standby.problem().reason();
    if (standby.active()) {
      conditions.setTrue(ConditionType.STANDBY, reason, standbyMessage(standby));
    } else {
      conditions.setFalse(ConditionType.STANDBY, reason, standbyMessage(standby));
    }
  }

  private static String standbyMessage(StandbyState standby) {
    if (standby.problem() == null) {
      return standby.active()
          ? "the node has released its memory, and its requests are lowered"
          : "no node is in standby";
    }
    return (standby.active()
            ? "the node has released its memory, but its requests are not lowered: "
            : "the node has left standby, but its requests are not restored: ")
        + standby.problem().message();
  }

  /**
   * Returns the status of a cluster whose Warehouse has {@code spec.hibernate}.
   *
   * @param progress null if all nodes have stopped
   */
  ComputeClusterStatus hibernating(Rollout nodes, @Nullable String progress) {
    accept();
    conditions.setTrue(ConditionType.RESOLVED_REFS, Reason.RESOLVED, "the Warehouse was found");
    Hibernation.setConditions(conditions, progress);
    if (findPrevious(ConditionType.STANDBY).isPresent()) {
      setStandby(StandbyState.INACTIVE);
    }
    return status(nodes.existing(), nodes.ready(), nodes.desired(), null, null, null);
  }

  /**
   * Returns whether the current generation was rolled out, and has stayed ready while its node
   * count changed. A new generation is unready until it is complete, which clients wait for.
   */
  private boolean isScalingStep(Rollout nodes) {
    String reason =
        findPrevious(ConditionType.READY)
            .filter(ready -> ready.status().equals(Condition.TRUE))
            .map(Condition::reason)
            .orElse("");
    boolean settled =
        Stream.of(Reason.AS_SPECIFIED, Reason.STANDBY, Reason.IDLE)
            .anyMatch(each -> each.text().equals(reason));
    return reason.equals(Reason.SCALING.text())
        || (settled
            && before != null
            && !Objects.equals(before.desiredReplicas(), nodes.desired()));
  }

  /**
   * Returns whether the cluster serves, can be resumed, or has been resuming for less than {@link
   * #START_TIMEOUT}. A cause that occurs in a normal start is tolerated for the same time.
   */
  private boolean isAvailable(
      ComputeWorkloads workloads, boolean suspended, @Nullable Finding cause) {
    // A pod is unschedulable until a cluster autoscaler has added a Kubernetes node for it.
    if (cause != null && !cause.temporary() && cause.reason() != Reason.UNSCHEDULABLE) {
      return false;
    }
    if (workloads.serves()) {
      return cause == null || heldRecently(ConditionType.DEGRADED, Condition.FALSE);
    }
    return suspended || heldRecently(ConditionType.SUSPENDED, Condition.TRUE);
  }

  /** Returns whether a stored condition had this status within the last {@link #START_TIMEOUT}. */
  private boolean heldRecently(ConditionType type, String status) {
    return findPrevious(type)
        .filter(
            condition ->
                condition.status().equals(status)
                    || Instant.parse(condition.lastTransitionTime())
                        .plus(START_TIMEOUT)
                        .isAfter(now))
        .isPresent();
  }

  /** Finds a stored condition of the current generation. */
  private Optional<Condition> findPrevious(ConditionType type) {
    Long generation = cluster.getMetadata().getGeneration();
    return Stream.ofNullable(before)
        .flatMap(status -> status.conditions().stream())
        .filter(condition -> condition.type().equals(type.text()))
        .filter(condition -> Objects.equals(condition.observedGeneration(), generation))
        .findFirst();
  }

  /** Returns why the cluster is suspended, or null if it is not. */
  private @Nullable Reason suspensionReason(Rollout nodes, @Nullable ScalingResult scaling) {
    if (cluster.getSpec().suspend()) {
      return Reason.SUSPENDED_BY_USER;
    }
    return scaling != null && nodes.desired() == 0 ? Reason.IDLE : null;
  }

  private static String message(
      Rollout nodes, @Nullable ScalingResult scaling, AggregateDemand demand) {
    String text = "%d of %d nodes ready".formatted(nodes.ready(), nodes.desired());
    if (scaling == null) {
      return text;
    }
    if (!demand.complete()) {
      text += "; scale-down is blocked because not every gateway reports its demand";
    }
    return scaling.blockedBy() == null ? text : text + "; " + scaling.blockedBy();
  }

  private static String coordinatorMessage(Rollout coordinator) {
    return coordinator.desired() == 0
        ? "; the coordinator is stopping"
        : "; the coordinator is not ready";
  }

  private List<String> warnings(Warehouse warehouse) {
    ObjectRef named = warehouse.getSpec().defaultComputeClusterRef();
    List<String> warnings = new ArrayList<>(ComputeProblems.warnings(cluster.getSpec()));
    if (cluster.getSpec().runsTrino()
        && named != null
        && named.name().equals(cluster.getMetadata().getName())) {
      warnings.add(WarehouseSettingsFactory.TRINO_AS_DEFAULT);
    }
    return warnings;
  }

  private void accept() {
    accept(List.of());
  }

  private void accept(List<String> warnings) {
    conditions.setTrue(
        ConditionType.ACCEPTED,
        Reason.VALID,
        UnimplementedField.acceptedMessage(cluster, warnings));
  }

  private ComputeClusterStatus status(
      @Nullable Integer replicas,
      @Nullable Integer ready,
      @Nullable Integer desired,
      @Nullable ScalingResult scaling,
      @Nullable AggregateDemand demand,
      @Nullable String error) {
    return new ComputeClusterStatus(
        conditions.toList(),
        cluster.getMetadata().getGeneration(),
        replicas,
        selector(),
        ready,
        desired,
        demand == null ? null : demand.running(),
        demand == null ? null : demand.queued(),
        lastQueryTime(demand),
        lastScaleReason(scaling),
        error,
        before == null ? null : before.usage());
  }

  private @Nullable String lastScaleReason(@Nullable ScalingResult scaling) {
    if (scaling != null && scaling.reason() != null) {
      return scaling.reason();
    }
    return before == null ? null : before.lastScaleReason();
  }

  /**
   * Returns the time of the cluster's last query. The time is computed from unsynchronized clocks
   * and varies slightly between reconciles, so the stored value is kept if the new value is close
   * to it. It is also kept if it is later, because a restarted gateway has forgotten its queries.
   */
  private @Nullable String lastQueryTime(@Nullable AggregateDemand demand) {
    String known = before == null ? null : before.lastQueryTime();
    Duration since = demand == null ? null : demand.sinceQuery();
    if (since == null) {
      return known;
    }
    Instant last = now.minus(since).truncatedTo(ChronoUnit.SECONDS);
    boolean same =
        known != null
            && Duration.between(Instant.parse(known), last).compareTo(TIME_TOLERANCE) <= 0;
    return same ? known : last.toString();
  }

  private String selector() {
    return ComputeModel.selectorOf(cluster).entrySet().stream()
        .map(Map.Entry::toString)
        .collect(Collectors.joining(","));
  }
}
