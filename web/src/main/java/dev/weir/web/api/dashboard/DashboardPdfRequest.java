package dev.weir.web.api.dashboard;

import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.content.dashboard.ChartMark;
import dev.weir.content.dashboard.FilterValue;
import dev.weir.crds.query.Grain;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A request to render a dashboard as PDF.
 *
 * @param filters filter values, as in {@link ChartDataRequest}
 * @param asOf ISO 8601 instant at which to read the tables; null for now
 * @param crossFilters selected marks, as in {@link ChartDataRequest}
 * @param grain the calendar grain, as in {@link ChartDataRequest}
 * @param locale BCP 47 language tag for dates and numbers; null for the default
 */
public record DashboardPdfRequest(
    @Nullable Map<String, FilterValue> filters,
    @Nullable String asOf,
    @Nullable List<ChartMark> crossFilters,
    @Schema(ref = "#/components/schemas/PeriodGrain") @Nullable Grain grain,
    @Nullable String locale) {

  /** Returns the request of each chart, with the marks that the page shows, at a fixed instant. */
  public ChartDataRequest toChartRequest(Instant instant) {
    return new ChartDataRequest(
        Objects.requireNonNullElse(filters, Map.of()),
        instant.toString(),
        null,
        null,
        Objects.requireNonNullElse(crossFilters, List.of()),
        grain,
        null);
  }
}
