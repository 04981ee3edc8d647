package dev.weir.crds.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.chart.ValueFormat;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The presentation of a field of a model. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ModelField(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Column of the base table, `JOIN.COLUMN` or a calculated column.")
        String name,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Label of the field. Derived from the name if omitted.")
        @Nullable String title,
    @Size(max = 2000)
        @JsonPropertyDescription("Description of the field. Defaults to that of the column.")
        @Nullable String description,
    @JsonPropertyDescription(
            "Display format of the field and of its sums, averages and other aggregates, unless a chart specifies another.")
        @Nullable ValueFormat format,
    @JsonPropertyDescription(
            "Whether the chart builder omits the field. Queries can still use it. Defaults to true for generated `row_id` keys and BLOB columns.")
        @Nullable Boolean hidden) {}
