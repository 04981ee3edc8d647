package dev.weir.engine.federation;

/** A conversion of fetched values that Weir does itself, so that it can warn of a loss. */
public enum Conversion {
  NONE,
  /** The text of an exact number becomes the nearest double. */
  ROUND_TO_DOUBLE,
  /**
   * The text of a date or timestamp, or the epoch seconds of an instant; empty for an invalid date.
   */
  INVALID_DATE_TO_NULL,
  /** A JSON array whose number of dimensions can differ from value to value. */
  VARIABLE_DIMENSIONS
}
