package dev.weir.web.api.dashboard;

import dev.weir.crds.calendar.CalendarSettings;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.query.StructuredQuery;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The query of a chart that belongs to no dashboard.
 *
 * @param query null to read the rows of {@code sourceSql} as they are
 * @param namespace resolves an unqualified table name; null for {@code default}
 * @param cluster name of the ComputeCluster; null for the default cluster
 * @param rowsMax row limit; null for 10,000, or for all rows in a file
 * @param calendar replaces these fields of the warehouse's calendar
 * @param sourceSql a SELECT whose result is the source; the query's {@code table} is then its alias
 * @param markIncomplete null or true; incomplete periods are always marked
 * @param chartType the type of the chart; one with a time axis gets rows for empty periods
 */
public record StructuredQueryRequest(
    @Schema(ref = "#/components/schemas/StructuredQuery") @Nullable StructuredQuery query,
    @Nullable String namespace,
    @Nullable String cluster,
    @Nullable Integer rowsMax,
    @Nullable CalendarSettings calendar,
    @Nullable String sourceSql,
    @Nullable Boolean markIncomplete,
    @Nullable ChartType chartType) {

  /** Creates a request on a table or model, in the warehouse's calendar. */
  public StructuredQueryRequest(
      StructuredQuery query,
      @Nullable String namespace,
      @Nullable String cluster,
      @Nullable Integer rowsMax) {
    this(query, namespace, cluster, rowsMax, null, null, null, null);
  }

  /** Returns a request for the plain result of another query on the same source. */
  public StructuredQueryRequest withQuery(StructuredQuery other) {
    return new StructuredQueryRequest(
        other, namespace, cluster, null, calendar, sourceSql, null, null);
  }
}
