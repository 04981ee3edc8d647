package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The rows that a filter on a joined table restricts; see {@link FilterJoin#effect}. */
public enum FilterEffect {
  @JsonProperty("Rows")
  ROWS,
  @JsonProperty("Matches")
  MATCHES,
  @JsonProperty("None")
  NONE
}
