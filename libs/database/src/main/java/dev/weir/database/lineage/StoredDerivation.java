package dev.weir.database.lineage;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A lineage edge: one table or view is derived from another.
 *
 * @param target the derived {@code namespace.table}
 * @param source the {@code namespace.table} that it is derived from
 * @param columns the source columns of each target column; null if unknown
 * @param statement the last statement that wrote the target, truncated; empty if the edge was
 *     discovered by reading a view
 * @param principal ID of the user who ran the statement; empty if {@code statement} is empty
 * @param epochMillis when the edge was recorded
 */
public record StoredDerivation(
    String target,
    String source,
    @Nullable Map<String, List<String>> columns,
    String statement,
    String principal,
    long epochMillis) {}
