package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The type of a filter control. */
public enum FilterType {
  /** A selection of any number of the column's distinct values. */
  @JsonProperty("Values")
  VALUES,
  /** An inclusive range of numbers. */
  @JsonProperty("Range")
  RANGE,
  /** An inclusive range of days. */
  @JsonProperty("DateRange")
  DATE_RANGE
}
