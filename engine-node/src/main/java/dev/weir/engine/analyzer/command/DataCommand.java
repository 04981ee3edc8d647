package dev.weir.engine.analyzer.command;

import java.util.List;
import java.util.Map;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Statements that change the rows of a table. */
public sealed interface DataCommand extends Command {

  /** The table whose rows change. */
  TableIdentifier table();

  /**
   * INSERT INTO.
   *
   * @param alias of the table in what is done on a conflict; null when the statement gives none
   * @param columns empty: all, in the order of the table
   * @param orReplace rows of the same key are replaced
   * @param conflict what is done with a row whose key is there; null: the statement fails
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
   * ON CONFLICT.
   *
   * @param offset of the columns in the statement
   * @param key names of the columns that conflict; empty: those of the primary key
   * @param assignments of DO UPDATE; empty: DO NOTHING
   * @param where which of the rows that are there change; null: all
   */
  record Conflict(
      int offset, List<String> key, List<Assignment> assignments, @Nullable SqlSlice where) {}

  /**
   * COPY … FROM one or more files.
   *
   * @param columns empty: as the file names them
   * @param options names in lower case; a flag without a value is {@code true}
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
   * DELETE FROM.
   *
   * @param alias null when the statement gives none
   * @param where null: every row
   */
  record Delete(TableIdentifier table, @Nullable String alias, @Nullable SqlSlice where)
      implements DataCommand {
    @Override
    public String kind() {
      return "DELETE";
    }
  }

  /** {@code column = value} of an UPDATE. */
  record Assignment(String column, int offset, SqlSlice value) {}

  /**
   * UPDATE.
   *
   * @param alias null when the statement gives none
   * @param where null: every row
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

  /** TRUNCATE: every row goes, the table stays. */
  record Truncate(TableIdentifier table) implements DataCommand {
    @Override
    public String kind() {
      return "TRUNCATE";
    }
  }
}
