package dev.weir.content.dashboard;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request for the data of one chart.
 *
 * @param filters values by filter name; an absent filter uses its default, and an empty value
 *     disables it
 * @param asOf ISO 8601 instant at which to read the tables; null for now
 * @param refresh true to bypass the result cache for both reads and writes
 * @param rowsMax row limit; null for the chart's limit
 * @param crossFilters the marks selected on charts; each filters all charts but its own
 */
public record ChartDataRequest(
    @Nullable Map<String, FilterValue> filters,
    @Nullable String asOf,
    @Nullable Boolean refresh,
    @Nullable Integer rowsMax,
    @Nullable List<ChartMark> crossFilters) {}
