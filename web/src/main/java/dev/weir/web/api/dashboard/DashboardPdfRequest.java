package dev.weir.web.api.dashboard;

import dev.weir.content.dashboard.ChartMark;
import dev.weir.content.dashboard.FilterValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request to render a dashboard as PDF.
 *
 * @param filters filter values, as in {@link ChartDataRequest}
 * @param asOf ISO 8601 instant at which to read the tables; null for now
 * @param crossFilters selected marks, as in {@link ChartDataRequest}
 */
public record DashboardPdfRequest(
    @Nullable Map<String, FilterValue> filters,
    @Nullable String asOf,
    @Nullable List<ChartMark> crossFilters) {}
