package dev.weir.web.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a connection, named as in the Connection resource. A null field has its default.
 *
 * @param type {@code PostgreSQL}, {@code MySQL} or {@code Trino}
 * @param properties JDBC driver properties
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ConnectionProperties(
    String type,
    String host,
    @Nullable Integer port,
    String database,
    @Nullable List<String> schemas,
    @Nullable Map<String, String> properties,
    @Nullable Boolean requireTls,
    @Nullable Integer connectionsMax,
    @Nullable Long rowsMax,
    @Nullable Integer timeoutSeconds) {}
