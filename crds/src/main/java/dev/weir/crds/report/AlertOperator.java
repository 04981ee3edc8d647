package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The comparison between a row's value and the threshold of an alert. */
public enum AlertOperator {
  @JsonProperty("Above")
  ABOVE,
  @JsonProperty("AtLeast")
  AT_LEAST,
  @JsonProperty("Below")
  BELOW,
  @JsonProperty("AtMost")
  AT_MOST,
  @JsonProperty("Equal")
  EQUAL,
  @JsonProperty("NotEqual")
  NOT_EQUAL
}
