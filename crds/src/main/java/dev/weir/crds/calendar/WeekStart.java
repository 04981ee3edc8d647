package dev.weir.crds.calendar;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.DayOfWeek;

/** The first day of a week. */
public enum WeekStart {
  @JsonProperty("Monday")
  MONDAY,
  @JsonProperty("Tuesday")
  TUESDAY,
  @JsonProperty("Wednesday")
  WEDNESDAY,
  @JsonProperty("Thursday")
  THURSDAY,
  @JsonProperty("Friday")
  FRIDAY,
  @JsonProperty("Saturday")
  SATURDAY,
  @JsonProperty("Sunday")
  SUNDAY;

  public DayOfWeek day() {
    return DayOfWeek.valueOf(name());
  }
}
