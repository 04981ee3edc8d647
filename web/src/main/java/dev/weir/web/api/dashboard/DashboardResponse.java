package dev.weir.web.api.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.calendar.EffectiveCalendar;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A dashboard with its metadata.
 *
 * @param slug identifier used in URLs
 * @param resource the {@code Dashboard} resource, including its status
 * @param favourite whether the caller starred the dashboard
 * @param version increases with every change; send it as {@code If-Match} to avoid overwriting
 *     concurrent edits
 * @param owner the user who created the dashboard
 * @param editable whether the caller may save changes; false for a dashboard managed by a file, Git
 *     or the Kubernetes API, where changes would be reverted
 * @param compiled the compiled queries by chart name; omitted if no chart has a structured query
 * @param marks the actions that the marks of each chart with SQL support, by chart name
 * @param calendar the calendar in which the charts run
 */
public record DashboardResponse(
    String slug,
    @Schema(ref = "#/components/schemas/Dashboard") JsonNode resource,
    boolean favourite,
    long version,
    String owner,
    boolean editable,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, CompiledChart> compiled,
    @Nullable Map<String, ChartMarks> marks,
    EffectiveCalendar calendar) {}
