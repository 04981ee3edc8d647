package dev.weir.database.lineage;

import dev.weir.contracts.query.Origin;

/**
 * The aggregated reads of a table by one user from one origin.
 *
 * @param principal ID of the user
 * @param origin the {@linkplain Origin.Kind#general general kind} of origin
 * @param object {@code namespace/name} of the dashboard, notebook or report; empty for ad hoc
 *     queries
 * @param sql the truncated statement; empty if the count covers all statements
 * @param uses number of reads
 * @param lastEpochMillis time of the last read
 */
public record TableReader(
    String principal,
    Origin.Kind origin,
    String object,
    String sql,
    long uses,
    long lastEpochMillis) {}
