package dev.weir.web.api.job;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.weir.contracts.job.ExportFormat;
import dev.weir.contracts.query.ParameterDeserializer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to export a query result to a file.
 *
 * @param sql a single query
 * @param name file name without the extension; null for {@code result}
 * @param namespace namespace for unqualified table names; null for {@code default}
 * @param cluster name of the ComputeCluster; null for the default cluster
 * @param parameters values of the query's parameters, as in a submitted query; null for none
 * @param timeZone the session time zone, such as {@code Europe/Oslo}; null for UTC
 */
public record ExportRequest(
    @Nullable String sql,
    @Nullable ExportFormat format,
    @Nullable String name,
    @Nullable String namespace,
    @Nullable String cluster,
    @JsonDeserialize(contentUsing = ParameterDeserializer.class)
        @Nullable List<@Nullable Object> parameters,
    @Nullable String timeZone) {}
