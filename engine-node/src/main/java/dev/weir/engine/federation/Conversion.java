package dev.weir.engine.federation;

/**
 * A conversion of fetched values that Weir performs itself, so that it can warn about data loss.
 */
public enum Conversion {
  NONE,
  /** An exact number, fetched as a string, is rounded to the nearest double. */
  ROUND_TO_DOUBLE,
  /**
   * A date or timestamp is fetched as a string, and an instant as epoch seconds. An empty string
   * marks an invalid date, which becomes NULL.
   */
  INVALID_DATE_TO_NULL,
  /** A JSON array whose number of dimensions may vary between values. */
  VARIABLE_DIMENSIONS
}
