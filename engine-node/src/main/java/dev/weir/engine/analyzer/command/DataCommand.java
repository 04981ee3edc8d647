package dev.weir.engine.analyzer.command;

import java.util.List;
import java.util.Map;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Statements that change the rows of a table. */
public sealed interface DataCommand extends Command {

  /** Returns the target table. */
  TableIdentifier table();

  /**
   * A parsed {@code INSERT INTO} statement.
   *
   * @param alias table alias for use in the ON CONFLICT clause; null if absent
   * @param columns target columns; empty for all columns in table order
   * @param orReplace whether existing rows with the same key are replaced
   * @param conflict action for a row whose key already exists; if null, such a row fails the
   *     statement
   */
  record Insert(
      TableIdentifier table,
      @Nullable String alias,
      List<String> columns,
      boolean orReplace,
      SqlSlice query,
      @Nullable Conflict conflict)
      implements DataCommand {
    @Override
    public String kind() {
      return "INSERT";
    }
  }

  /**
   * An {@code ON CONFLICT} clause.
   *
   * @param offset position of the column list in the statement
   * @param key conflict target columns; empty for the primary key
   * @param assignments the DO UPDATE assignments; empty for DO NOTHING
   * @param where selects the existing rows to update; null for all
   */
  record Conflict(
      int offset, List<String> key, List<Assignment> assignments, @Nullable SqlSlice where) {}

  /**
   * A parsed {@code COPY … FROM} statement with one or more files.
   *
   * @param columns target columns; empty to use the file's column names
   * @param options keyed by lowercase name; a flag without a value is {@code true}
   */
  record Copy(
      TableIdentifier table, List<String> columns, List<String> files, Map<String, String> options)
      implements DataCommand {
    @Override
    public String kind() {
      return "COPY";
    }
  }

  /**
   * A parsed {@code DELETE FROM} statement.
   *
   * @param alias table alias; null if absent
   * @param where row filter; null for all rows
   */
  record Delete(TableIdentifier table, @Nullable String alias, @Nullable SqlSlice where)
      implements DataCommand {
    @Override
    public String kind() {
      return "DELETE";
    }
  }

  /** A {@code column = value} assignment of an UPDATE. */
  record Assignment(String column, int offset, SqlSlice value) {}

  /**
   * A parsed {@code UPDATE} statement.
   *
   * @param alias table alias; null if absent
   * @param where row filter; null for all rows
   */
  record Update(
      TableIdentifier table,
      @Nullable String alias,
      List<Assignment> assignments,
      @Nullable SqlSlice where)
      implements DataCommand {
    @Override
    public String kind() {
      return "UPDATE";
    }
  }

  /** A parsed {@code TRUNCATE} statement, which deletes all rows but not the table. */
  record Truncate(TableIdentifier table) implements DataCommand {
    @Override
    public String kind() {
      return "TRUNCATE";
    }
  }
}
