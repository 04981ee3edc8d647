package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A link from the marks of a chart to another dashboard. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ChartLink(
    @Required @Size(min = 1, max = 317) @JsonPropertyDescription("Name of the dashboard to open.")
        String dashboard) {}
