package dev.weir.web.api;

import dev.weir.contracts.query.QueryStatus;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A notebook cell whose query has started.
 *
 * @param query the initial status, which clients follow like that of any other query
 * @param reads SQL of the referenced cells, by cell name
 * @param values values of the referenced parameters, by name
 * @param lettersAhead number of characters inserted before the cell's first word, or after its WITH
 *     keyword
 */
public record StartedCell(
    QueryStatus query,
    Map<String, String> reads,
    Map<String, @Nullable String> values,
    int lettersAhead) {}
