package dev.weir.crds.notebook;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The data type of a notebook parameter. */
public enum ParameterType {
  @JsonProperty("Text")
  TEXT,
  @JsonProperty("Number")
  NUMBER,
  @JsonProperty("Date")
  DATE,
  @JsonProperty("Timestamp")
  TIMESTAMP,
  @JsonProperty("Boolean")
  BOOLEAN
}
