package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A page of a dashboard. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Tab(
    @Required
        @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the tab, unique within the dashboard.")
        String name,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Label of the tab. Defaults to the name.")
        @Nullable String title) {}
