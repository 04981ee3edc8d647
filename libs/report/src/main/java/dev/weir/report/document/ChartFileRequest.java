package dev.weir.report.document;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.access.GuestColumns;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.crds.report.ReportFormat;
import dev.weir.report.rows.ChartRows;
import dev.weir.report.rows.FilterNotices;
import dev.weir.report.rows.ReportRows;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request to write a finished chart query as a file, which is also the payload of a job.
 *
 * @param chart the chart's name
 * @param format CSV or EXCEL
 * @param truncated see {@link ChartRows#truncated}
 * @param totalRows see {@link ChartRows#totalRows}
 * @param notices the chart's caveats; null in a job of an earlier version
 */
public record ChartFileRequest(
    String queryId,
    String chart,
    @Nullable String title,
    ReportFormat format,
    String timeZone,
    boolean truncated,
    @Nullable Long totalRows,
    @Nullable List<String> notices) {

  public static final String JOB_KIND = "chart-file";

  /** Returns the input of {@link DocumentWriter}, given the query's result. */
  public ReportRows toRows(QueryHandle result) {
    return toRows(result, GuestColumns.UNCHANGED);
  }

  /** Like {@link #toRows(QueryHandle)}, with the column names replaced by {@code names}. */
  public ReportRows toRows(QueryHandle result, GuestColumns names) {
    // The writer names a sheet after its chart's title.
    ObjectNode spec = JsonNodeFactory.instance.objectNode();
    ObjectNode described =
        spec.putArray("charts").addObject().put("name", chart).put("title", title);
    FilterNotices.add(described, Objects.requireNonNullElse(notices, List.of()));
    ChartRows rows =
        new ChartRows(result.status().columns(), "[]", truncated, totalRows, null, result)
            .renamed(names);
    return new ReportRows(
        Objects.requireNonNullElse(title, chart),
        "",
        "",
        spec,
        true,
        Map.of(chart, rows),
        List.of(),
        ZoneId.of(timeZone));
  }
}
