package dev.weir.web.api.lineage;

import java.util.List;

/**
 * A statement that frequently reads a table.
 *
 * @param sql the statement, truncated to 1,000 characters
 * @param reads number of executions since the statement was first seen
 * @param lastEpochMillis time of the last execution
 * @param users the users who ran the statement, sorted
 */
public record FrequentQuery(String sql, long reads, long lastEpochMillis, List<String> users) {}
