package dev.weir.operator.warehouse;

import dev.weir.apply.backup.AttemptHistory;
import dev.weir.contracts.backup.BackupEnvironment;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.attempt.AttemptFailure;
import dev.weir.crds.attempt.BackupSummary;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.validation.UnimplementedField;
import dev.weir.crds.warehouse.Restore;
import dev.weir.crds.warehouse.RestoreStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.crds.warehouse.storage.BackupBucket;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.job.AttemptJobs;
import dev.weir.operator.pod.ComponentPodBuilder;
import dev.weir.operator.warehouse.desired.BackupPods;
import dev.weir.operator.warehouse.desired.IngressObjects;
import dev.weir.operator.warehouse.desired.WarehouseModel;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The restore of a Warehouse during one reconcile. Meta and the managed services start first, then
 * a Job restores the backup, and only then are the components created that serve requests. The Job
 * changes nothing if it has succeeded before, so a lost status cannot cause a second restore. Not
 * thread-safe.
 */
public final class WarehouseRestore {
  private final KubernetesClient client;
  private final Warehouse warehouse;
  private final Instant now;

  /** Null if there is nothing to restore and no Job to clean up. */
  private final @Nullable AttemptJobs jobs;

  /** Reads the progress of the restore. */
  WarehouseRestore(KubernetesClient client, Warehouse warehouse, Instant now) {
    this.client = client;
    this.warehouse = warehouse;
    this.now = now;
    this.jobs =
        warehouse.getSpec().restore() == null
            ? null
            : AttemptJobs.sync(
                client,
                warehouse,
                WarehouseNames.of(warehouse).labels(),
                WarehouseNames.RESTORE,
                AttemptHistory.of(warehouse),
                now);
  }

  /** Builds the pod that restores the backup of a Warehouse with {@code spec.restore}. */
  public static PodTemplateSpec pod(WarehouseModel model) {
    Restore restore = Objects.requireNonNull(model.spec().restore());
    ComponentPodBuilder pod =
        BackupPods.of(
                WarehouseNames.RESTORE,
                model.warehouse(),
                model.config(),
                restore.source(),
                restore.pod())
            .environment(BackupEnvironment.OWNER, BackupPods.identity(model.warehouse()))
            .environment(BackupEnvironment.ID, restore.backupId())
            .environment(PodEnvironment.PUBLIC_URL, IngressObjects.publicUrl(model.warehouse()));
    return BackupPods.template(pod, model.labels().of(WarehouseNames.RESTORE));
  }

  /** Returns whether the restore has not succeeded yet. */
  private boolean isPending() {
    return jobs != null && jobs.history().lastSuccess() == null;
  }

  /** Returns whether the Warehouse must be reconciled again soon to observe the Job. */
  boolean needsPolling() {
    return jobs != null
        && (jobs.needsPolling() || (isPending() && jobs.history().lastAttempt() == null));
  }

  /** Removes the Deployments and their autoscalers, unless they exist or the restore is done. */
  List<HasMetadata> withoutServers(List<HasMetadata> desired, ObservedObjects observed) {
    if (!isPending()) {
      return desired;
    }
    return desired.stream()
        .filter(
            object ->
                !(object instanceof Deployment || object instanceof HorizontalPodAutoscaler)
                    || observed.find(Deployment.class, object.getMetadata().getName()).isPresent())
        .toList();
  }

  /**
   * Starts an attempt if one is due, and returns the status with the state of the restore.
   *
   * @param applied the status of the components that exist; ready once the Job can reach them
   */
  WarehouseStatus advance(WarehouseModel model, WarehouseStatus applied) {
    if (jobs == null) {
      // Without the field, only a successful restore remains in the status.
      return AttemptHistory.of(warehouse).lastSuccess() == null
          ? applied.withRestore(null, applied.conditions())
          : applied;
    }
    List<Condition> before =
        warehouse.getStatus() == null ? List.of() : warehouse.getStatus().conditions();
    Conditions conditions = new Conditions(before, warehouse.getMetadata().getGeneration(), now);
    boolean reachable = Conditions.isTrue(applied.conditions(), ConditionType.READY);
    // Until the first attempt, the cause of a component that is not ready is the better message.
    boolean reported = isPending() && (reachable || jobs.history().lastAttempt() != null);
    if (reported) {
      List<String> missing = reachable ? startIfDue(jobs, model) : List.of();
      report(jobs, missing, conditions);
    }
    AttemptHistory history = jobs.history();
    List<Condition> result = reported ? conditions.toList() : applied.conditions();
    if (history.lastSuccess() instanceof BackupSummary restored) {
      result = Condition.withReadyNote(result, "restored from " + restored.describe());
    }
    return applied.withRestore(
        history.lastAttempt() == null
            ? null
            : new RestoreStatus(
                history.lastAttempt(), history.lastSuccess(), history.lastFailure()),
        result);
  }

  /** Returns the missing Secrets that prevent an attempt that is due. */
  private List<String> startIfDue(AttemptJobs attempts, WarehouseModel model) {
    AttemptHistory history = attempts.history();
    PodTemplateSpec pod = pod(model);
    boolean due =
        history.lastAttempt() == null
            || retryTime(history).filter(time -> !time.isAfter(now)).isPresent()
            || attempts.isSupersededBy(pod);
    if (!due) {
      return List.of();
    }
    List<String> missing =
        BackupPods.missingSecrets(
            client, warehouse.namespaceOrDefault(), RestoreRules.SOURCE, source());
    if (missing.isEmpty()) {
      attempts.start(pod, source().url(), now);
    }
    return missing;
  }

  private void report(AttemptJobs attempts, List<String> missingSecrets, Conditions conditions) {
    AttemptHistory history = attempts.history();
    AttemptFailure failure = history.lastFailure();
    conditions.setTrue(
        ConditionType.ACCEPTED, Reason.VALID, UnimplementedField.acceptedMessage(warehouse));
    if (!missingSecrets.isEmpty()) {
      String text = String.join("\n", missingSecrets);
      conditions
          .setFalse(ConditionType.RESOLVED_REFS, Reason.SECRET_NOT_FOUND, text)
          .setFalse(
              ConditionType.RECONCILING, Reason.SECRET_NOT_FOUND, "no changes are in progress")
          .setFalse(ConditionType.READY, Reason.SECRET_NOT_FOUND, text);
      return;
    }
    conditions.setTrue(
        ConditionType.RESOLVED_REFS, Reason.RESOLVED, "all referenced Secrets exist");
    if (failure == null || history.running().isPresent()) {
      String text =
          "restoring from " + source().url() + ": " + attempts.progress("spec.restore.pod");
      conditions
          .setTrue(ConditionType.RECONCILING, Reason.RESTORING, text)
          .setFalse(ConditionType.READY, Reason.RESTORING, text);
      return;
    }
    String text =
        "the restore from %s failed with %s: %s; %s"
            .formatted(source().url(), failure.code(), failure.message(), nextStep(history));
    conditions
        .setFalse(ConditionType.RECONCILING, Reason.RESTORE_FAILED, "no changes are in progress")
        .setFalse(ConditionType.READY, Reason.RESTORE_FAILED, text);
    if (failure.permanent()) {
      conditions.markPermanent();
    }
  }

  private String nextStep(AttemptHistory history) {
    if (RestoreRules.foundExistingData(history)) {
      return "to serve the existing data instead, remove spec.restore";
    }
    return retryTime(history)
        .map(time -> "next attempt at " + AttemptHistory.timestamp(time))
        .orElse("change spec.restore, for example its backupId, to try again");
  }

  private Optional<Instant> retryTime(AttemptHistory history) {
    return history.retryTime(warehouse.getMetadata().getGeneration());
  }

  private BackupBucket source() {
    return Objects.requireNonNull(warehouse.getSpec().restore()).source();
  }
}
