package dev.weir.operator.content;

import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportSpec;
import dev.weir.crds.report.ReportStatus;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.metrics.FailedRuns;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reconciles Reports. */
@ControllerConfiguration(
    name = "report",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class ReportReconciler extends ContentReconciler<Report, ReportSpec, ReportStatus> {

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
    return super.reconcile(resource, context);
  }

  @Override
  @Nullable Duration pollDelay(Report resource, ReportStatus status, Instant now) {
    return RunDelay.after(status.nextRunTime(), now);
  }
}
