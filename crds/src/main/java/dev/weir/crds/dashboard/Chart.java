package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.chart.ChartColumn;
import dev.weir.crds.chart.ChartDisplay;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.chart.Encoding;
import dev.weir.crds.chart.ValueFormat;
import dev.weir.crds.query.StructuredQuery;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One chart of a dashboard. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "self.type == 'Text' || (has(self.query) ? 1 : 0) + (has(self.sql) ? 1 : 0)"
            + " + (has(self.structuredQuery) ? 1 : 0) == 1",
    message = "exactly one of query, sql and structuredQuery must be given")
@ValidationRule(
    value = "(self.type == 'Text') == has(self.text)",
    message = "text is required for a chart of type Text and not allowed for other types")
@ValidationRule(
    value =
        "self.type != 'Text' || (!has(self.query) && !has(self.sql) && !has(self.structuredQuery))",
    message = "a chart of type Text must not have query, sql or structuredQuery")
public record Chart(
    @Required
        @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the chart, unique within the dashboard.")
        String name,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Title of the chart. Defaults to the name.")
        @Nullable String title,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Secondary text shown next to the title.")
        @Nullable String subtitle,
    @Required @JsonPropertyDescription("Type of visualization.") ChartType type,
    @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription(
            "Name of the entry in `queries` that provides the chart's data. Mutually "
                + "exclusive with `sql`.")
        @Nullable String query,
    @Size(min = 1, max = Patterns.SQL_MAX)
        @JsonPropertyDescription(
            "Inline SQL query that provides the chart's data. Mutually exclusive with "
                + "`query`.")
        @Nullable String sql,
    @JsonPropertyDescription(
            "Structured query that provides the chart's data. Mutually exclusive with `query` and `sql`.")
        @Nullable StructuredQuery structuredQuery,
    @JsonPropertyDescription(
            "Maps result columns to the chart's axes and other visual channels. Required for "
                + "all types except Table and Text.")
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
            "The dashboard filter to set when a user clicks a mark. If omitted, clicks have no "
                + "effect.")
        @Nullable CrossFilter crossFilter,
    @Size(max = 30)
        @JsonPropertyDescription("Names of dashboard filters that do not apply to this chart.")
        List<@Size(min = 1, max = Patterns.ELEMENT_NAME_MAX) String> ignoreFilters,
    @Size(min = 1, max = 10000) @JsonPropertyDescription("Markdown content of a Text chart.")
        @Nullable String text,
    @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the tab that shows the chart. Defaults to the first tab.")
        @Nullable String tab,
    @JsonPropertyDescription(
            "Display options, such as axes, colors and labels. An option that does not apply to "
                + "the chart is rejected.")
        @Nullable ChartDisplay display,
    @Size(max = 10)
        @JsonPropertyDescription("Links to other dashboards, which the menu of a mark offers.")
        List<ChartLink> links,
    @Size(max = 30)
        @JsonPropertyDescription(
            "How filters apply to a table that the chart's query joins in an ambiguous way.")
        List<FilterJoin> filterJoins) {

  public Chart {
    encoding = SpecDefaults.orElse(encoding, Encoding.EMPTY);
    columns = SpecDefaults.copyOf(columns);
    ignoreFilters = SpecDefaults.copyOf(ignoreFilters);
    links = SpecDefaults.copyOf(links);
    filterJoins = SpecDefaults.copyOf(filterJoins);
  }
}
