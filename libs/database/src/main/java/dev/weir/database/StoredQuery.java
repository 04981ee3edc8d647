package dev.weir.database;

import org.jspecify.annotations.Nullable;

/**
 * A query that a user saved in the SQL console.
 *
 * @param tenant the owning tenant
 * @param id unique within the tenant
 * @param title the display title
 * @param statement one or more SQL statements
 * @param parameters the inputs of its named parameters as JSON; null if there are none
 * @param owner ID of the user who first saved it
 * @param shared whether all users can see it
 * @param updatedEpochMillis time of the last change
 */
public record StoredQuery(
    String tenant,
    String id,
    String title,
    String statement,
    @Nullable String parameters,
    String owner,
    boolean shared,
    long updatedEpochMillis) {}
