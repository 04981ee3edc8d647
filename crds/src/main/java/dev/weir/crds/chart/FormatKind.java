package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The meaning of a value, which determines how it is displayed. */
public enum FormatKind {
  @JsonProperty("Number")
  NUMBER,
  /** A fraction, displayed as a percentage: 0.255 is 25.5%. */
  @JsonProperty("Percent")
  PERCENT,
  @JsonProperty("Bytes")
  BYTES,
  /** Seconds, displayed in a suitable unit. */
  @JsonProperty("Duration")
  DURATION,
  @JsonProperty("Date")
  DATE,
  /** An amount of money. The format's unit is the currency. */
  @JsonProperty("Money")
  MONEY,
  /**
   * A number that identifies rather than measures, such as an ID or a year. Displayed as plain
   * digits.
   */
  @JsonProperty("Identifier")
  IDENTIFIER
}
