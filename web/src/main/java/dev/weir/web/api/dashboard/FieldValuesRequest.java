package dev.weir.web.api.dashboard;

import dev.weir.crds.calendar.CalendarSettings;
import dev.weir.crds.query.StructuredQuery;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A request for the most frequent values of a field.
 *
 * @param query the source, and the filters on other fields that the values must satisfy
 * @param namespace resolves an unqualified table name; null for {@code default}
 * @param cluster name of the ComputeCluster; null for the default cluster
 * @param search case-insensitive substring that the values must contain
 * @param limit maximum number of values; null for 100
 * @param calendar replaces these fields of the warehouse's calendar
 * @param sourceSql a SELECT whose result is the source; the query's {@code table} is then its alias
 */
public record FieldValuesRequest(
    @Schema(ref = "#/components/schemas/StructuredQuery") StructuredQuery query,
    @Nullable String namespace,
    @Nullable String cluster,
    String field,
    @Nullable String search,
    @Nullable Integer limit,
    @Nullable CalendarSettings calendar,
    @Nullable String sourceSql) {}
