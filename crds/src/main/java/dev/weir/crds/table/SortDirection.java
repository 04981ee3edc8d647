package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The direction of a sort field. */
public enum SortDirection {
  @JsonProperty("Ascending")
  ASCENDING,
  @JsonProperty("Descending")
  DESCENDING
}
