package dev.weir.engine.analyzer.parse;

/** Parses SQL with DuckDB's own parser. Thread-safe. */
@FunctionalInterface
public interface SyntaxReader {

  /**
   * Returns the syntax tree of {@code sql} as JSON: {@code {"error":false,"statements":[…]}}, or
   * {@code {"error":true,"error_type":…,"error_message":…,"position":…}}.
   */
  String read(String sql);
}
