package dev.weir.web.api.notebook;

import dev.weir.contracts.query.QueryStatus;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A notebook cell whose query has started.
 *
 * @param query the query's initial status; clients poll it through the regular query API
 * @param reads SQL of the referenced cells, by cell name
 * @param values values of the referenced parameters, by name
 * @param lettersAhead number of characters that Weir inserted before the cell's first word, or
 *     after its WITH keyword; clients subtract it from the column of an error position
 */
public record StartedCell(
    QueryStatus query,
    Map<String, String> reads,
    Map<String, @Nullable String> values,
    int lettersAhead) {}
