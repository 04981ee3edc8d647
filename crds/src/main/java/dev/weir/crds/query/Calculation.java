package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A calculation that relates a measure to its values for other rows. */
public enum Calculation {
  @JsonProperty("Share")
  SHARE,
  @JsonProperty("RunningTotal")
  RUNNING_TOTAL,
  @JsonProperty("PreviousPeriod")
  PREVIOUS_PERIOD,
  @JsonProperty("Change")
  CHANGE,
  @JsonProperty("PercentChange")
  PERCENT_CHANGE,
  @JsonProperty("MovingAverage")
  MOVING_AVERAGE;

  /** Returns whether the calculation compares with an earlier period or date range. */
  public boolean comparesPeriods() {
    return this == PREVIOUS_PERIOD || this == CHANGE || this == PERCENT_CHANGE;
  }

  /** Returns whether the calculation reads rows that precede the query's date filter. */
  public boolean looksBack() {
    return comparesPeriods() || this == MOVING_AVERAGE;
  }
}
