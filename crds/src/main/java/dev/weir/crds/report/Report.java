package dev.weir.crds.report;

import dev.weir.crds.ApiGroup;
import dev.weir.crds.WeirResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/**
 * A dashboard, notebook or query result that is sent on a schedule or after a table changes,
 * optionally only if an alert condition holds.
 */
@Group(ApiGroup.NAME)
@Version(ApiGroup.VERSION)
@ShortNames("rep")
@Categories("weir")
@AdditionalPrinterColumn(name = "Schedule", jsonPath = ".spec.schedule.cron", type = Type.STRING)
@AdditionalPrinterColumn(name = "Last run", jsonPath = ".status.lastRunTime", type = Type.DATE)
@AdditionalPrinterColumn(name = "Result", jsonPath = ".status.lastRunState", type = Type.STRING)
@AdditionalPrinterColumn(
    name = "Error",
    jsonPath = ".status.lastError",
    type = Type.STRING,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Next run",
    jsonPath = ".status.nextRunTime",
    type = Type.STRING,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status",
    type = Type.STRING)
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason",
    type = Type.STRING)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(
    name = "CPU seconds",
    jsonPath = ".status.cost.cpuSeconds",
    type = Type.NUMBER,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Cost",
    jsonPath = ".status.cost.amount",
    type = Type.NUMBER,
    priority = 1)
public final class Report extends WeirResource<ReportSpec, ReportStatus> {
  private static final long serialVersionUID = 1L;
}
