package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The calendar in which a report reads a dashboard. */
public enum ReportCalendar {
  /** The calendar of the dashboard's page. */
  @JsonProperty("Dashboard")
  DASHBOARD,
  /** The schedule's time zone, with weeks from Monday and years from January. */
  @JsonProperty("Schedule")
  SCHEDULE
}
