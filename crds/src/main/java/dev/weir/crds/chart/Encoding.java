package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maps the columns of a query result to the visual channels of a chart. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Encoding(
    @JsonPropertyDescription(
            "Column for the horizontal axis. Histogram: the lower bound of a bin. "
                + "BigNumber: the time axis of the sparkline. PointMap: the longitude. "
                + "RegionMap: the name or ISO code of a country, state or province. "
                + "PivotTable: the outermost column header. Gauge: the label of each bar.")
        @Nullable String x,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Columns for the vertical axis, one series each. HeatMap: the first labels "
                + "the rows. Histogram: the first is the count. TimeSeries: with several "
                + "columns, the first is shown as bars and the others as lines. BigNumber: "
                + "the first is the sparkline. PointMap: the first is the latitude. "
                + "PivotTable: the row headers, outermost first.")
        List<String> y,
    @JsonPropertyDescription("Column whose values split the rows into series.")
        @Nullable String series,
    @JsonPropertyDescription("Column whose values determine the color of each mark.")
        @Nullable String color,
    @JsonPropertyDescription(
            "Column with the measure: the displayed number (BigNumber, Gauge), the "
                + "color scale (HeatMap, PointMap, RegionMap) or the slice size (Pie).")
        @Nullable String value,
    @JsonPropertyDescription(
            "Column whose values determine the size of each mark (Scatter, PointMap).")
        @Nullable String size,
    @JsonPropertyDescription("Column that labels each mark instead of `x`.") @Nullable String label,
    @JsonPropertyDescription(
            "Column with a comparison value. BigNumber shows its first row after the "
                + "subtitle, Bar shows its first row as a dashed line, and TimeSeries shows "
                + "it as a dashed series. Gauge: the target.")
        @Nullable String compare,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Additional measure columns. A PivotTable shows them next to `value`; other"
                + " chart types list them as not shown.")
        List<String> values,
    @Size(max = 5)
        @JsonPropertyDescription(
            "Further column headers of a PivotTable, nested below `x`, outermost first.")
        List<String> columns) {

  public Encoding {
    y = SpecDefaults.copyOf(y);
    values = SpecDefaults.copyOf(values);
    columns = SpecDefaults.copyOf(columns);
  }

  /** An encoding that maps no columns, as for a table that shows all columns. */
  public static final Encoding EMPTY =
      new Encoding(null, List.of(), null, null, null, null, null, null, List.of(), List.of());
}
