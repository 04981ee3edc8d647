package dev.weir.engine.protocol.driver;

import java.util.Set;

/** Distinguishes statements that return rows from updates. */
public final class StatementKind {
  private static final Set<String> ROWS =
      Set.of("SELECT", "VALUES", "FROM", "WITH", "SHOW", "DESCRIBE", "EXPLAIN", "SUMMARIZE");

  private StatementKind() {}

  /**
   * Returns whether statements of a kind return rows.
   *
   * @param kind as reported by the gateway, such as {@code SELECT}, {@code CREATE TABLE} or {@code
   *     SHOW TABLES}
   */
  public static boolean returnsRows(String kind) {
    int space = kind.indexOf(' ');
    return ROWS.contains(space < 0 ? kind : kind.substring(0, space));
  }
}
