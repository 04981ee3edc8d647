package dev.weir.crds.notebook;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The type of a notebook cell's content. */
public enum CellType {
  /** Markdown in {@code text}. */
  @JsonProperty("Text")
  TEXT,
  /** One statement in {@code sql}. */
  @JsonProperty("Query")
  QUERY,
  /** A chart of an earlier query cell, in {@code chart}. */
  @JsonProperty("Chart")
  CHART
}
