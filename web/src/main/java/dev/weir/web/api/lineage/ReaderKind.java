package dev.weir.web.api.lineage;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The kind of a saved object that reads tables. */
public enum ReaderKind {
  @JsonProperty("dashboard")
  DASHBOARD,
  @JsonProperty("notebook")
  NOTEBOOK,
  @JsonProperty("report")
  REPORT,
  /** A saved query of the console. */
  @JsonProperty("query")
  QUERY
}
