package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The display options of a chart. They change its appearance, but never its query. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ChartDisplay(
    @Default("false")
        @JsonPropertyDescription(
            "Whether to scale each stack to 100% (Area, or Bar with `stacked`).")
        boolean percent,
    @Default("false")
        @JsonPropertyDescription(
            "Whether to label each mark with its value (Bar, Line, Area, TimeSeries, "
                + "Histogram, HeatMap, Scatter, RegionMap).")
        boolean labels,
    @JsonPropertyDescription(
            "The axis of `encoding.x`, which is vertical in a horizontal bar chart. It has a "
                + "range only if it is numeric (Scatter, Line, Area, TimeSeries).")
        @Nullable ChartAxis xAxis,
    @JsonPropertyDescription("The axis of `encoding.y`.") @Nullable ChartAxis yAxis,
    @JsonPropertyDescription("The axis of the measures with `axis: Secondary`.")
        @Nullable ChartAxis secondaryAxis,
    @Size(max = 21)
        @JsonPropertyDescription(
            "Options of individual measures, in a chart without `encoding.series`.")
        List<MeasureStyle> measures,
    @Size(max = 100)
        @JsonPropertyDescription(
            "Colors of individual values of `encoding.series`, or of `encoding.x` in a Pie, a "
                + "Sankey or a Bar chart with one series.")
        List<ValueColor> colors,
    @Pattern("^(World|[A-Z]{2})$")
        @JsonPropertyDescription(
            "The map of a RegionMap: `World` for countries, or a country's ISO 3166-1 alpha-2 "
                + "code, such as `US`, for its states or provinces. Detected from the values "
                + "if omitted.")
        @Nullable String map,
    @JsonPropertyDescription("The target and shape of a Gauge.") @Nullable GaugeOptions gauge,
    @Size(max = 50) @JsonPropertyDescription("Conditional colors of a Table or PivotTable.")
        List<CellColors> cellColors) {

  /** A color of the palette, which adapts to the theme, or a fixed RGB color. */
  static final String COLOR = "^(Blue|Orange|Green|Magenta|Sky|Olive|Gray|Brown|#[0-9A-Fa-f]{6})$";

  static final String COLOR_DESCRIPTION =
      "Blue, Orange, Green, Magenta, Sky, Olive, Gray or Brown, which adapt to the theme, or a "
          + "fixed color such as `#2f55d4`.";

  public ChartDisplay {
    measures = SpecDefaults.copyOf(measures);
    colors = SpecDefaults.copyOf(colors);
    cellColors = SpecDefaults.copyOf(cellColors);
  }
}
