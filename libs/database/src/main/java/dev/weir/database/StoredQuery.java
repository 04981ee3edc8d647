package dev.weir.database;

/**
 * A query that somebody keeps under a name.
 *
 * @param tenant whose it is
 * @param id unique in the tenant
 * @param title for people
 * @param statement SQL, one statement or several
 * @param owner id of the user who saved it first
 * @param shared everybody may find it
 * @param updatedEpochMillis when it last changed
 */
public record StoredQuery(
    String tenant,
    String id,
    String title,
    String statement,
    String owner,
    boolean shared,
    long updatedEpochMillis) {}
