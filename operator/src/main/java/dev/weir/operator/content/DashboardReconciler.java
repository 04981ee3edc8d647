package dev.weir.operator.content;

import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.DashboardStatus;
import dev.weir.operator.apply.Labels;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;

/** Reconciles Dashboards. */
@ControllerConfiguration(
    name = "dashboard",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class DashboardReconciler
    extends ContentReconciler<Dashboard, DashboardSpec, DashboardStatus> {

  public DashboardReconciler(WarehouseApis apis) {
    super(apis, DashboardStatus.class, Dashboard::new);
  }
}
