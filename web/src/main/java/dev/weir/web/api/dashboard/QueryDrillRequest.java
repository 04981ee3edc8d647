package dev.weir.web.api.dashboard;

import dev.weir.content.dashboard.DrillStep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A drill-down into a chart that belongs to no dashboard.
 *
 * @param steps the steps, in order; none for the chart itself
 * @param rows true for the rows behind the last step instead of its groups
 */
public record QueryDrillRequest(
    StructuredQueryRequest chart, @Nullable List<DrillStep> steps, @Nullable Boolean rows) {}
