package dev.weir.web.api.search;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The kind of a search result. JSON names are lowercase, like other object kinds. */
public enum HitKind {
  @JsonProperty("dashboard")
  DASHBOARD,
  @JsonProperty("notebook")
  NOTEBOOK,
  @JsonProperty("table")
  TABLE,
  @JsonProperty("column")
  COLUMN,
  /** A chart of a dashboard. */
  @JsonProperty("chart")
  CHART,
  /** A cell of a notebook. */
  @JsonProperty("cell")
  CELL,
  /** The owner of a visible object. */
  @JsonProperty("person")
  PERSON,
  @JsonProperty("model")
  MODEL,
  /** A saved query of the SQL console. */
  @JsonProperty("query")
  QUERY
}
