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
  /** A cell for each x and y, colored by value. */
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
  /** A square for each day in x, colored by value. */
  @JsonProperty("Calendar")
  CALENDAR,
  /**
   * A box for each x. The five y columns are minimum, first quartile, median, third quartile and
   * maximum.
   */
  @JsonProperty("BoxPlot")
  BOX_PLOT,
  /** Funnel stages, largest first: x names the stage and value is its count. */
  @JsonProperty("Funnel")
  FUNNEL,
  /** Rectangles sized by value: x labels them and series groups them. */
  @JsonProperty("Treemap")
  TREEMAP,
  /** Flows from x to the first y column, with widths proportional to value. */
  @JsonProperty("Sankey")
  SANKEY,
  /** Points on a world map: x is the longitude and the first y column the latitude. */
  @JsonProperty("PointMap")
  POINT_MAP,
  /** Countries colored by value: x holds their English names or ISO codes. */
  @JsonProperty("RegionMap")
  REGION_MAP,
  /** A table with a column for each x and a row for each y. */
  @JsonProperty("PivotTable")
  PIVOT_TABLE,
  /** Markdown from {@code text}, without a query. */
  @JsonProperty("Text")
  TEXT
}
