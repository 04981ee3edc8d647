package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The visualization that a chart uses for the rows of its query. */
public enum ChartType {
  /** A single value, optionally with a comparison value and a sparkline. */
  @JsonProperty("BigNumber")
  BIG_NUMBER,
  /**
   * Time on the x axis. With several y columns, the first is shown as bars and the others as lines.
   */
  @JsonProperty("TimeSeries")
  TIME_SERIES,
  @JsonProperty("Line")
  LINE,
  @JsonProperty("Area")
  AREA,
  @JsonProperty("Bar")
  BAR,
  /**
   * A grid with one cell for each pair of {@code x} and {@code y} values, colored by the {@code
   * value} column.
   */
  @JsonProperty("HeatMap")
  HEAT_MAP,
  /** Adjacent bars: x is the lower bound of a bin and y its count. */
  @JsonProperty("Histogram")
  HISTOGRAM,
  @JsonProperty("Scatter")
  SCATTER,
  @JsonProperty("Pie")
  PIE,
  @JsonProperty("Table")
  TABLE,
  /**
   * A calendar with one square for each date in the {@code x} column, colored by the {@code value}
   * column.
   */
  @JsonProperty("Calendar")
  CALENDAR,
  /**
   * A box for each x. The five y columns are minimum, first quartile, median, third quartile and
   * maximum.
   */
  @JsonProperty("BoxPlot")
  BOX_PLOT,
  /**
   * Funnel stages, largest first. The {@code x} column names the stage and the {@code value} column
   * holds its count.
   */
  @JsonProperty("Funnel")
  FUNNEL,
  /**
   * Rectangles sized by the {@code value} column, labeled by the {@code x} column and grouped by
   * the {@code series} column.
   */
  @JsonProperty("Treemap")
  TREEMAP,
  /**
   * A flow diagram. The {@code x} column is the source of a flow, the first {@code y} column its
   * target, and the {@code value} column its width.
   */
  @JsonProperty("Sankey")
  SANKEY,
  /** Points on a world map: x is the longitude and the first y column the latitude. */
  @JsonProperty("PointMap")
  POINT_MAP,
  /**
   * A map of countries, states or provinces, colored by the {@code value} column. The {@code x}
   * column holds their names or ISO codes.
   */
  @JsonProperty("RegionMap")
  REGION_MAP,
  /** A table with {@code x} and {@code columns} as column headers and {@code y} as row headers. */
  @JsonProperty("PivotTable")
  PIVOT_TABLE,
  /** Static Markdown from the chart's {@code text} field. It has no query. */
  @JsonProperty("Text")
  TEXT,
  /**
   * The progress of the {@code value} column toward a target, which is the {@code compare} column
   * or a constant. With {@code x}, each row is a bar.
   */
  @JsonProperty("Gauge")
  GAUGE
}
