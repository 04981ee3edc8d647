package dev.weir.engine.analyzer.command;

/**
 * A parsed statement that is not a query. Immutable. There is one record for each kind of
 * statement.
 */
public interface Command {

  /**
   * Returns the statement kind shown to clients and in the query history, such as {@code INSERT},
   * {@code CREATE TABLE} or {@code SHOW TABLES}.
   */
  String kind();
}
