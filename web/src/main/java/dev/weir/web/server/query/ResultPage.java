package dev.weir.web.server.query;

import dev.weir.contracts.query.ResultColumn;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A page of result rows. Only defines the response schema: the endpoint writes rows directly,
 * without creating instances.
 *
 * @param columns the result's columns; empty until known
 * @param offset index of the first row
 * @param rows values in column order
 * @param rowCount number of result rows so far
 * @param complete whether the query has succeeded, so that {@code rowCount} is final
 */
@Schema(description = "A page of result rows")
public record ResultPage(
    List<ResultColumn> columns,
    long offset,
    List<List<@Nullable Object>> rows,
    long rowCount,
    boolean complete) {}
