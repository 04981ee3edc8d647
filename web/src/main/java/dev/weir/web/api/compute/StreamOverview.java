package dev.weir.web.api.compute;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Stream, or a table that clients have recently streamed rows to.
 *
 * @param name the name of the Stream or the table
 * @param source as in SHOW STREAMS; null for rows that clients send
 * @param clusters the ComputeClusters that write its rows
 * @param phase as in SHOW STREAMS
 * @param lagSeconds age of the oldest change that is not committed; null if unknown
 * @param backlog number of records or rows that are not committed; null if unknown
 * @param error the current failure; null if there is none
 */
public record StreamOverview(
    String name,
    @Nullable String source,
    List<String> clusters,
    String phase,
    @Nullable Double lagSeconds,
    @Nullable Long backlog,
    @Nullable String error) {}
