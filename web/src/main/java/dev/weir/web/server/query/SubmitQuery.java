package dev.weir.web.server.query;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.weir.contracts.query.ParameterDeserializer;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A request to run a statement.
 *
 * @param sql a single statement
 * @param parameters values of the {@code ?} placeholders in order, or of the {@code $name}
 *     placeholders in the order of their first occurrence: strings, numbers, booleans or null; null
 *     for none
 * @param namespace the namespace of unqualified names; null for {@code default}
 * @param cluster name of the ComputeCluster; null for the default cluster
 * @param asOf ISO 8601 instant to which every table is pinned; null for now
 * @param timeoutMillis statement timeout; null for the cluster's limit
 * @param rowsMax row count at which the result is truncated; null for the server's limit
 * @param cache false to neither read nor populate the result cache; defaults to true
 * @param origin CONSOLE, CLI, REST, or PREVIEW to omit the query from the history list; defaults to
 *     REST
 * @param async true to run as a background job that survives server restarts, may run for up to a
 *     day and retains its result for a week; defaults to false
 * @param session a random ID that the client generates, which scopes temporary tables; required for
 *     BEGIN
 * @param transaction the ID that BEGIN returned; null to commit the statement on its own
 * @param timeZone the session time zone, such as {@code Europe/Oslo}; null for UTC
 * @param onlyIfRunning true to fail a SELECT whose result is not cached with UNAVAILABLE instead of
 *     resuming its cluster; defaults to false
 */
@Schema(description = "A statement to run")
public record SubmitQuery(
    String sql,
    @JsonDeserialize(contentUsing = ParameterDeserializer.class)
        @Nullable List<@Nullable Object> parameters,
    @Nullable String namespace,
    @Nullable String cluster,
    @Schema(format = "date-time") @Nullable String asOf,
    @Nullable Long timeoutMillis,
    @Nullable Long rowsMax,
    @Nullable Boolean cache,
    @Schema(enumeration = {"CONSOLE", "CLI", "REST", "PREVIEW"}) @Nullable String origin,
    @Nullable Boolean async,
    @Nullable String session,
    @Nullable String transaction,
    @Nullable String timeZone,
    @Schema(description = "Whether a SELECT fails with UNAVAILABLE instead of resuming its cluster")
        @Nullable Boolean onlyIfRunning) {}
