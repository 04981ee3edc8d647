package dev.weir.web.api;

import dev.weir.content.dashboard.FilterValue;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request for the PDF of a dashboard.
 *
 * @param filters as in {@link ChartDataRequest}
 * @param asOf ISO 8601 instant to read the tables at; null: now
 */
public record DashboardPdfRequest(
    @Nullable Map<String, FilterValue> filters, @Nullable String asOf) {}
