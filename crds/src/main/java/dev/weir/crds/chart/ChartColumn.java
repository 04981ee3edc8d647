package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** One column of a chart of type Table. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ChartColumn(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of a column in the query result.")
        String name,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Column header. Defaults to a label derived from the column name.")
        @Nullable String title,
    @JsonPropertyDescription("Display format of the column's values.") @Nullable ValueFormat format,
    @Default("false")
        @JsonPropertyDescription(
            "Whether to show a bar behind each value, proportional to its size.")
        boolean bar) {}
