package dev.weir.crds.notebook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.chart.ChartColumn;
import dev.weir.crds.chart.ChartDisplay;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.chart.Encoding;
import dev.weir.crds.chart.ValueFormat;
import dev.weir.crds.dashboard.Chart;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A chart of the result of a query cell. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "self.type != 'Text'",
    message = "chart type Text is not allowed in a notebook; use a cell of type Text")
public record CellChart(
    @Required
        @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the earlier Query cell that provides the chart's data.")
        String query,
    @JsonPropertyDescription(
            "Groups, filters and aggregates all rows of that cell on the server. If omitted, the"
                + " chart shows the cell's first 2,000 rows as they are.")
        @Nullable CellQuery structuredQuery,
    @Size(max = Patterns.TITLE_MAX) @JsonPropertyDescription("Optional title of the chart.")
        @Nullable String title,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Secondary text shown next to the title.")
        @Nullable String subtitle,
    @Required @JsonPropertyDescription("Type of visualization.") ChartType type,
    @JsonPropertyDescription(
            "Maps result columns to the chart's axes and other visual channels. Required for "
                + "all types except Table.")
        Encoding encoding,
    @Size(max = 100)
        @JsonPropertyDescription(
            "Columns that a Table chart shows, in order. Defaults to all columns.")
        List<ChartColumn> columns,
    @JsonPropertyDescription("Display format of the chart's values.") @Nullable ValueFormat format,
    @Default("false")
        @JsonPropertyDescription("Whether to stack the series (Area, Bar, TimeSeries).")
        boolean stacked,
    @Default("false") @JsonPropertyDescription("Whether bars are horizontal.") boolean horizontal,
    @Min(1)
        @Max(100000)
        @JsonPropertyDescription(
            "Maximum number of `x` values (Bar, Line, Area, TimeSeries, HeatMap, "
                + "PivotTable), slices (Pie) or rows (other types) to show. The chart "
                + "indicates when data is omitted.")
        @Nullable Integer limit,
    @JsonPropertyDescription(
            "Marks at or above this value are highlighted in the warning color. Applies"
                + " to `x` for a Histogram and to `y` otherwise.")
        @Nullable Double threshold,
    @JsonPropertyDescription(
            "Display options, such as axes, colors and labels. An option that does not apply to "
                + "the chart is rejected.")
        @Nullable ChartDisplay display) {

  public CellChart {
    encoding = SpecDefaults.orElse(encoding, Encoding.EMPTY);
    columns = SpecDefaults.copyOf(columns);
  }

  /** Converts this chart to a dashboard chart, so that both use the same renderer. */
  public Chart toChart(String name) {
    return new Chart(
        name,
        title,
        subtitle,
        type,
        structuredQuery == null ? query : null,
        null,
        structuredQuery == null ? null : structuredQuery.on(query),
        encoding,
        columns,
        format,
        stacked,
        horizontal,
        limit,
        threshold,
        null,
        List.of(),
        null,
        null,
        display,
        List.of(),
        List.of());
  }
}
