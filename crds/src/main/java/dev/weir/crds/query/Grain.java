package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A way to group dates and timestamps: by calendar period, or by position in a cycle. */
public enum Grain {
  @JsonProperty("Year")
  YEAR,
  @JsonProperty("Quarter")
  QUARTER,
  @JsonProperty("Month")
  MONTH,
  @JsonProperty("Week")
  WEEK,
  @JsonProperty("Day")
  DAY,
  @JsonProperty("Hour")
  HOUR,
  @JsonProperty("HourOfDay")
  HOUR_OF_DAY,
  @JsonProperty("Weekday")
  WEEKDAY,
  @JsonProperty("MonthOfYear")
  MONTH_OF_YEAR;

  /** Returns whether the groups are consecutive calendar periods. */
  public boolean isPeriod() {
    return this != HOUR_OF_DAY && this != WEEKDAY && this != MONTH_OF_YEAR;
  }
}
