package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Copies;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which column of the result means what in the chart. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Encoding(
    @JsonPropertyDescription(
            "Column along the horizontal axis; where a bin starts (Histogram); time of the"
                + " sparkline (BigNumber); longitude (PointMap); English name or ISO code of a"
                + " country (RegionMap).")
        @Nullable String x,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Columns along the vertical axis: one series each. HeatMap: the first names the row."
                + " Histogram: the first is the count. TimeSeries with several: the first is drawn"
                + " as bars, the others as lines. BigNumber: the first is the sparkline. PointMap:"
                + " the first is the latitude. PivotTable: each is a row header.")
        List<String> y,
    @JsonPropertyDescription("Column whose values split the rows into series.")
        @Nullable String series,
    @JsonPropertyDescription("Column whose values choose the colour of a mark.")
        @Nullable String color,
    @JsonPropertyDescription(
            "Column of the figure (BigNumber, first row), of the colour (HeatMap, PointMap,"
                + " RegionMap) or of the slice (Pie).")
        @Nullable String value,
    @JsonPropertyDescription("Column whose values choose the size of a mark (Scatter, PointMap).")
        @Nullable String size,
    @JsonPropertyDescription("Column that is written beside a mark in place of `x`.")
        @Nullable String label,
    @JsonPropertyDescription(
            "Column that the figure is compared with: BigNumber shows it small behind the subtitle"
                + " (first row), Bar as a dashed line (first row), TimeSeries as a dashed line.")
        @Nullable String compare,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Additional measures: a PivotTable shows them beside `value`, other types"
                + " report them as not shown.")
        List<String> values) {

  public Encoding {
    y = Copies.of(y);
    values = Copies.of(values);
  }

  /** An encoding that says nothing, as of a table that shows every column. */
  public static final Encoding EMPTY =
      new Encoding(null, List.of(), null, null, null, null, null, null, List.of());
}
