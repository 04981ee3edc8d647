package dev.weir.web.api.lineage;

import java.util.List;

/**
 * The users, objects and queries that read a table.
 *
 * @param days length of the reporting period
 * @param reads number of statements that read the table in that period
 * @param users readers, most frequent first
 * @param objects reading objects visible to the caller, most frequent first
 * @param queries the most frequent queries; only administrators see those of other users, because
 *     SQL may contain data
 */
public record TableReadersResponse(
    int days,
    long reads,
    List<ReadingUser> users,
    List<ReadingObject> objects,
    List<FrequentQuery> queries) {}
