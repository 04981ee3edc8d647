package dev.weir.web.api.notebook;

import com.fasterxml.jackson.databind.JsonNode;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A notebook with its metadata.
 *
 * @param slug identifier used in URLs
 * @param resource the {@code Notebook} resource, including its status
 * @param favourite whether the caller starred the notebook
 * @param version see {@code DashboardResponse.version()}
 * @param owner the user who created the notebook
 * @param editable see {@code DashboardResponse.editable()}
 */
public record NotebookResponse(
    String slug,
    @Schema(ref = "#/components/schemas/Notebook") JsonNode resource,
    boolean favourite,
    long version,
    String owner,
    boolean editable) {}
