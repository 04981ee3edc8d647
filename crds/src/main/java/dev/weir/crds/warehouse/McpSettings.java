package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Settings of the web service's Model Context Protocol server. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record McpSettings(
    @JsonPropertyDescription(
            "Whether MCP clients may run statements that change data, tables or privileges, as far as their user is authorized. Defaults to false.")
        @Nullable Boolean allowWrites) {}
