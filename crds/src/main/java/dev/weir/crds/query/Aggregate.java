package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonProperty;

/** An aggregate function. Percentiles interpolate between values. */
public enum Aggregate {
  @JsonProperty("Count")
  COUNT,
  @JsonProperty("CountDistinct")
  COUNT_DISTINCT,
  @JsonProperty("Sum")
  SUM,
  @JsonProperty("Average")
  AVERAGE,
  @JsonProperty("Median")
  MEDIAN,
  @JsonProperty("Min")
  MIN,
  @JsonProperty("Max")
  MAX,
  @JsonProperty("P25")
  P25,
  @JsonProperty("P75")
  P75,
  @JsonProperty("P90")
  P90;

  /** Returns whether repeating a value leaves the result unchanged. */
  public boolean ignoresDuplicates() {
    return this == COUNT_DISTINCT || this == MIN || this == MAX;
  }
}
