package dev.weir.engine.execution.scan;

/**
 * SQL expressions that truncate nanosecond timestamps to the microsecond precision of tables.
 * DuckDB's cast rounds, which would move the last nanosecond of a year into the next year. Each
 * constant is a format string that takes the value expression.
 */
public final class Microseconds {
  /** Truncates a timestamp without time zone. */
  public static final String TIMESTAMP =
      "make_timestamp((epoch_ns(%1$s) - (epoch_ns(%1$s) %% 1000 + 1000) %% 1000) // 1000)";

  /** Truncates a timestamp with time zone. */
  public static final String TIMESTAMPTZ = TIMESTAMP + " AT TIME ZONE 'UTC'";

  private Microseconds() {}
}
