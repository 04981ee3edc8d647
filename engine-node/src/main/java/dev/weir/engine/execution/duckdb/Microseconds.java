package dev.weir.engine.execution.duckdb;

/**
 * Expressions that cut timestamps with nanoseconds to microseconds, which tables have. The SQL
 * engine rounds them: the last nanosecond of a year would be in the next one. Each is a format for
 * the value.
 */
public final class Microseconds {
  /** For a timestamp without a time zone. */
  public static final String TIMESTAMP =
      "make_timestamp((epoch_ns(%1$s) - (epoch_ns(%1$s) %% 1000 + 1000) %% 1000) // 1000)";

  /** For one with a time zone. */
  public static final String TIMESTAMPTZ = TIMESTAMP + " AT TIME ZONE 'UTC'";

  private Microseconds() {}
}
