package dev.weir.operator.content;

import dev.weir.apply.ContentAppliers;
import dev.weir.crds.attachment.WarehouseKey;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportSpec;
import dev.weir.crds.report.ReportStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.apply.StatusPatch;
import dev.weir.operator.metrics.FailedRuns;
import dev.weir.operator.warehouse.WarehouseWatch;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reconciles Reports. */
@ControllerConfiguration(
    name = "report",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class ReportReconciler extends ContentReconciler<Report, ReportSpec, ReportStatus> {

  /** How often a team's Secrets are read again. The operator watches only its own Secrets. */
  private static final Duration SECRET_POLL = Duration.ofMinutes(1);

  private final TeamSecrets secrets = new TeamSecrets();
  private final FailedRuns failedRuns;

  /**
   * @param apis provides the REST clients of Warehouses
   * @param failedRuns the metric that reports Reports whose last run failed
   */
  public ReportReconciler(WarehouseApis apis, FailedRuns failedRuns) {
    super(apis, ReportStatus.class, Report::new);
    this.failedRuns = failedRuns;
  }

  @Override
  public UpdateControl<Report> reconcile(Report resource, Context<Report> context) {
    failedRuns.track(resource.getKind(), context.getPrimaryCache()::list);
    Map<SecretKeyRef, String> problems = syncSecrets(resource, context);
    for (SecretKeyRef reference : TeamSecrets.references(resource)) {
      // A missing Secret must not prevent a Report from being suspended.
      if (problems.containsKey(reference) && !resource.getSpec().suspend()) {
        String message =
            "spec.recipients: key \"%s\" of Secret \"%s\" %s"
                .formatted(reference.key(), reference.name(), problems.get(reference));
        Instant now = Instant.now();
        var status =
            (ReportStatus)
                ContentAppliers.postpone(
                        withUserMetadata(resource), Reason.SECRET_NOT_FOUND, message, now)
                    .status();
        return StatusPatch.of(
            context, resource, status, Report::new, RetryDelay.after(status, now));
      }
    }
    return super.reconcile(resource, context);
  }

  @Override
  public DeleteControl cleanup(Report resource, Context<Report> context) {
    DeleteControl control = super.cleanup(resource, context);
    if (control.isRemoveFinalizer()) {
      var unused = syncSecrets(resource, context);
    }
    return control;
  }

  private Map<SecretKeyRef, String> syncSecrets(Report resource, Context<Report> context) {
    if (mayHaveMoved(resource)) {
      removeFormerCopies(resource, context);
    }
    return context
        .getSecondaryResource(Warehouse.class)
        .filter(warehouse -> TeamSecrets.applyTo(resource) && !warehouse.isMarkedForDeletion())
        .map(
            warehouse ->
                secrets.sync(
                    context.getClient(),
                    warehouse,
                    resource.namespaceOrDefault(),
                    () -> listPeers(context)))
        .orElse(Map.of());
  }

  private static boolean mayHaveMoved(Report resource) {
    Long generation = resource.getMetadata().getGeneration();
    ReportStatus status = resource.getStatus();
    return generation > 1 && (status == null || !generation.equals(status.observedGeneration()));
  }

  /** Checks all other Warehouses, because a Report does not record its previous reference. */
  private void removeFormerCopies(Report resource, Context<Report> context) {
    String namespace = resource.namespaceOrDefault();
    for (Warehouse warehouse : WarehouseWatch.listAll(context)) {
      WarehouseKey key = WarehouseKey.of(warehouse);
      if (!key.equals(WarehouseKey.of(resource))
          && !key.namespace().equals(namespace)
          && !warehouse.isMarkedForDeletion()) {
        var unused =
            secrets.sync(
                context.getClient(), warehouse, namespace, () -> listReferencing(context, key));
      }
    }
  }

  @Override
  @Nullable Duration pollDelay(Report resource, ReportStatus status, Instant now) {
    Duration run = RunDelay.after(status.nextRunTime(), now);
    boolean copies = TeamSecrets.applyTo(resource) && !TeamSecrets.references(resource).isEmpty();
    return copies && (run == null || run.compareTo(SECRET_POLL) > 0) ? SECRET_POLL : run;
  }
}
