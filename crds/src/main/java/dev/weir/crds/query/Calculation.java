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
  PERCENT_CHANGE;

  /** Returns whether the calculation reads an earlier period. */
  public boolean comparesPeriods() {
    return this != SHARE && this != RUNNING_TOTAL;
  }
}
