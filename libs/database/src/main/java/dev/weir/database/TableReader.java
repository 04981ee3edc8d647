package dev.weir.database;

import dev.weir.contracts.query.Origin;

/**
 * Who or what reads a table.
 *
 * @param principal the id of the user
 * @param origin what it was for
 * @param object name of the dashboard, notebook or report, {@code namespace/name}; empty for a
 *     person
 * @param sql the statement, cut; empty where all of them are counted together
 * @param uses how often
 * @param lastEpochMillis the last time
 */
public record TableReader(
    String principal,
    Origin.Kind origin,
    String object,
    String sql,
    long uses,
    long lastEpochMillis) {}
