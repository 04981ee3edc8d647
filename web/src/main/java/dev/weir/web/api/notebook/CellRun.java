package dev.weir.web.api.notebook;

import dev.weir.contracts.query.QueryStatus;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a notebook cell's most recent run.
 *
 * @param name the cell name
 * @param sql the cell's SQL at the time of the run; for a chart, a JSON object with its {@code
 *     type}, its {@code structuredQuery}, the {@code calendar} and the {@code sql} of its query
 *     cell
 * @param reads SQL of the other cells that this cell references, by cell name; null if an older
 *     Weir version recorded the run
 * @param values values of the referenced parameters, by name; null if an older Weir version
 *     recorded the run
 * @param status the query status, including when it ran and which snapshots it read
 * @param rows the first result rows, at most 2,000 of a query cell; null if the query failed or the
 *     rows were too large to store
 */
public record CellRun(
    String name,
    String sql,
    @Nullable Map<String, String> reads,
    @Nullable Map<String, @Nullable String> values,
    QueryStatus status,
    @Nullable List<List<@Nullable Object>> rows) {}
