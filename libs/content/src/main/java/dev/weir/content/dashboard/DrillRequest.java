package dev.weir.content.dashboard;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A drill-down into a chart.
 *
 * @param view the dashboard's current filters and options; null for the defaults
 * @param steps the steps, in order; none for the chart itself
 * @param rows true for the rows behind the last step instead of its groups
 */
public record DrillRequest(
    @Nullable ChartDataRequest view, @Nullable List<DrillStep> steps, @Nullable Boolean rows) {}
