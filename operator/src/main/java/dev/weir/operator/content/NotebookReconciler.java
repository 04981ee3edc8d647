package dev.weir.operator.content;

import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.notebook.NotebookStatus;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.metrics.FailedRuns;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reconciles Notebooks. */
@ControllerConfiguration(
    name = "notebook",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class NotebookReconciler
    extends ContentReconciler<Notebook, NotebookSpec, NotebookStatus> {

  private final FailedRuns failedRuns;

  /**
   * @param apis provides the REST clients of Warehouses
   * @param failedRuns the metric that reports Notebooks whose last run failed
   */
  public NotebookReconciler(WarehouseApis apis, FailedRuns failedRuns) {
    super(apis, NotebookStatus.class, Notebook::new);
    this.failedRuns = failedRuns;
  }

  @Override
  public UpdateControl<Notebook> reconcile(Notebook resource, Context<Notebook> context) {
    failedRuns.track(resource.getKind(), context.getPrimaryCache()::list);
    return super.reconcile(resource, context);
  }

  @Override
  @Nullable Duration pollDelay(Notebook resource, NotebookStatus status, Instant now) {
    return resource.getSpec().runsAutomatically()
        ? RunDelay.after(status.nextRunTime(), now)
        : null;
  }
}
