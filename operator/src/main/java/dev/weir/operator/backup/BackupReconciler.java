package dev.weir.operator.backup;

import dev.weir.apply.backup.AttemptHistory;
import dev.weir.apply.backup.BackupStatusFactory;
import dev.weir.apply.backup.BackupTimes;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.backup.BackupStatus;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.crds.warehouse.storage.BackupBucket;
import dev.weir.operator.apply.FailureMessages;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.apply.PauseAnnotation;
import dev.weir.operator.apply.StatusPatch;
import dev.weir.operator.apply.TransitionRecorder;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.job.AttemptJobs;
import dev.weir.operator.metrics.BackupMetrics;
import dev.weir.operator.pod.PodProblems;
import dev.weir.operator.warehouse.RestoreRules;
import dev.weir.operator.warehouse.WarehouseAvailability;
import dev.weir.operator.warehouse.WarehouseWatch;
import dev.weir.operator.warehouse.desired.BackupPods;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles Backups: records the results of their Jobs, starts a Job when a backup is due, and
 * writes the status. The operator never accesses the bucket, so deleting a Backup deletes no
 * backup.
 */
@ControllerConfiguration(name = "backup", fieldManager = Labels.OPERATOR)
public final class BackupReconciler implements Reconciler<Backup> {
  /** The polling interval for missing Secrets, which are not watched. */
  private static final Duration MISSING_SECRETS_POLL = Duration.ofSeconds(10);

  private static final String POD = "spec.pod";

  private final OperatorConfig config;
  private final BackupMetrics metrics;
  private final TransitionRecorder transitions;
  private final InstantSource clock;

  /**
   * @param clock determines when backups are due
   */
  public BackupReconciler(
      OperatorConfig config,
      BackupMetrics metrics,
      TransitionRecorder transitions,
      InstantSource clock) {
    this.config = config;
    this.metrics = metrics;
    this.transitions = transitions;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, Backup>> prepareEventSources(EventSourceContext<Backup> context) {
    return List.of(
        WarehouseWatch.of(
            context,
            backup -> backup.getSpec().warehouseRef().name(),
            (now, before) ->
                WarehouseWatch.specChanged(now, before)
                    || isAvailable(now) != isAvailable(before)));
  }

  @Override
  public UpdateControl<Backup> reconcile(Backup backup, Context<Backup> context) {
    metrics.track(context.getPrimaryCache()::list);
    Instant now = clock.instant();
    if (PauseAnnotation.isSet(backup)) {
      BackupStatus paused =
          new BackupStatusFactory(backup, AttemptHistory.of(backup), now)
              .blocked(
                  Reason.PAUSED,
                  "annotation "
                      + PauseAnnotation.ANNOTATION
                      + " is set; remove it to resume backups");
      return store(context, paused, null);
    }
    AttemptJobs jobs =
        AttemptJobs.sync(
            context.getClient(),
            backup,
            BackupJobPod.labels(backup),
            WarehouseNames.BACKUP,
            AttemptHistory.of(backup),
            now);
    BackupStatus status = advance(backup, context, jobs, now);
    return store(context, status, requeueDelay(status, jobs, now));
  }

  private BackupStatus advance(
      Backup backup, Context<Backup> context, AttemptJobs jobs, Instant now) {
    AttemptHistory history = jobs.history();
    BackupStatusFactory status = new BackupStatusFactory(backup, history, now);
    Optional<Warehouse> referenced = context.getSecondaryResource(Warehouse.class);
    Optional<String> problems = BackupProblems.find(backup, referenced, context.getClient());
    if (problems.isPresent()) {
      return status.rejected(problems.get());
    }
    boolean done = history.running().isEmpty() && BackupTimes.next(backup, history).isEmpty();
    if (done || backup.getSpec().suspend()) {
      return status.active(jobs.progress(POD));
    }
    String name = "Warehouse \"" + backup.getSpec().warehouseRef().name() + "\"";
    if (referenced.isEmpty()) {
      return status.unresolved(
          Reason.REFERENCE_NOT_FOUND, "spec.warehouseRef: " + name + " does not exist");
    }
    Warehouse warehouse = referenced.get();
    if (warehouse.getSpec().hibernates()) {
      return status.suspended(Reason.HIBERNATED, name + " hibernates, so no backup starts");
    }
    BackupBucket destination = backup.getSpec().destination();
    List<String> missing =
        BackupPods.missingSecrets(
            context.getClient(),
            backup.namespaceOrDefault(),
            BackupProblems.DESTINATION,
            destination);
    if (!missing.isEmpty()) {
      return status.unresolved(Reason.SECRET_NOT_FOUND, String.join("\n", missing));
    }
    if (PodProblems.findShared(warehouse, context.getClient()).isPresent()) {
      return status.unresolved(
          Reason.REFERENCE_NOT_READY, "spec.warehouseRef: " + name + " has an invalid podTemplate");
    }
    PodTemplateSpec pod = BackupJobPod.of(backup, warehouse, config);
    if (BackupTimes.isDue(backup, history, now) || jobs.isSupersededBy(pod)) {
      if (!isAvailable(warehouse)) {
        return status.unresolved(
            Reason.REFERENCE_NOT_READY,
            "spec.warehouseRef: " + name + " is not ready; the backup starts when it is");
      }
      jobs.start(pod, destination.url(), now);
    }
    return new BackupStatusFactory(backup, jobs.history(), now).active(jobs.progress(POD));
  }

  /**
   * Returns whether a Warehouse's state is complete and readable. Once it has served, an outage of
   * its gateways or web servers does not prevent backups.
   */
  private static boolean isAvailable(Warehouse warehouse) {
    WarehouseStatus status = warehouse.getStatus();
    return status != null
        && !RestoreRules.isPending(warehouse)
        && (status.version() != null || WarehouseAvailability.isServing(warehouse))
        && status.parts().stream()
            .anyMatch(part -> part.name().equals(WarehouseNames.META) && part.readyReplicas() > 0);
  }

  private static @Nullable Duration requeueDelay(
      BackupStatus status, AttemptJobs jobs, Instant now) {
    if (jobs.needsPolling()) {
      return AttemptJobs.POLL;
    }
    if (status.conditions().stream()
        .anyMatch(condition -> condition.reason().equals(Reason.SECRET_NOT_FOUND.text()))) {
      return MISSING_SECRETS_POLL;
    }
    // Rounded up, so that the next reconcile is not early.
    return status.nextRunTime() == null
        ? null
        : Duration.between(now, Instant.parse(status.nextRunTime())).plusMillis(1);
  }

  @Override
  public ErrorStatusUpdateControl<Backup> updateErrorStatus(
      Backup backup, Context<Backup> context, Exception failure) {
    BackupStatus status =
        new BackupStatusFactory(backup, AttemptHistory.of(backup), clock.instant())
            .blocked(Reason.APPLY_FAILED, FailureMessages.text(failure));
    transitions.record(backup, status);
    return StatusPatch.ofFailure(context, backup, status, Backup::new, failure);
  }

  private UpdateControl<Backup> store(
      Context<Backup> context, BackupStatus status, @Nullable Duration requeueAfter) {
    Backup backup = context.getPrimaryResource();
    transitions.record(backup, status);
    return StatusPatch.of(context, backup, status, Backup::new, requeueAfter);
  }
}
