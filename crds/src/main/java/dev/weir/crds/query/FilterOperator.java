package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The comparison of a {@link QueryFilter}. */
public enum FilterOperator {
  @JsonProperty("In")
  IN,
  @JsonProperty("NotIn")
  NOT_IN,
  @JsonProperty("Range")
  RANGE,
  @JsonProperty("GreaterThan")
  GREATER_THAN,
  @JsonProperty("LessThan")
  LESS_THAN,
  @JsonProperty("DateRange")
  DATE_RANGE,
  @JsonProperty("Contains")
  CONTAINS,
  @JsonProperty("NotContains")
  NOT_CONTAINS,
  @JsonProperty("StartsWith")
  STARTS_WITH,
  @JsonProperty("EndsWith")
  ENDS_WITH,
  @JsonProperty("IsNull")
  IS_NULL,
  @JsonProperty("IsNotNull")
  IS_NOT_NULL
}
