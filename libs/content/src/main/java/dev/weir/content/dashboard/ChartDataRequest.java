package dev.weir.content.dashboard;

import dev.weir.crds.query.Grain;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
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
 * @param grain replaces the calendar grain of a structured chart; null for the chart's own
 * @param markIncomplete null or true; incomplete periods are always marked
 */
public record ChartDataRequest(
    @Nullable Map<String, FilterValue> filters,
    @Nullable String asOf,
    @Nullable Boolean refresh,
    @Nullable Integer rowsMax,
    @Nullable List<ChartMark> crossFilters,
    @Schema(ref = "#/components/schemas/PeriodGrain") @Nullable Grain grain,
    @Nullable Boolean markIncomplete) {

  /** Creates a request with each chart's own grain. */
  public ChartDataRequest(
      @Nullable Map<String, FilterValue> filters,
      @Nullable String asOf,
      @Nullable Boolean refresh,
      @Nullable Integer rowsMax,
      @Nullable List<ChartMark> crossFilters) {
    this(filters, asOf, refresh, rowsMax, crossFilters, null, null);
  }

  /** The request for the defaults. */
  static final ChartDataRequest DEFAULTS = new ChartDataRequest(null, null, null, null, null);

  ChartDataRequest withFilters(Map<String, FilterValue> values) {
    return new ChartDataRequest(
        values, asOf, refresh, rowsMax, crossFilters, grain, markIncomplete);
  }
}
