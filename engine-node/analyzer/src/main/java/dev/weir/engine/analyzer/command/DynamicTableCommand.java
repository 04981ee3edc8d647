package dev.weir.engine.analyzer.command;

import dev.weir.sql.SqlText;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Statements on dynamic tables. */
public sealed interface DynamicTableCommand extends Command {
  /** A statement that writes a dynamic table's data files. */
  sealed interface Write extends DynamicTableCommand {}

  /**
   * A parsed {@code CREATE DYNAMIC TABLE} statement.
   *
   * @param targetLag the text of the TARGET_LAG clause
   * @param cluster null for the default cluster
   */
  record Create(
      TableIdentifier table,
      boolean ifNotExists,
      boolean orReplace,
      String targetLag,
      @Nullable String cluster,
      TableCommand.TableClauses clauses,
      SqlSlice query)
      implements Write {
    @Override
    public String kind() {
      return "CREATE DYNAMIC TABLE";
    }
  }

  /**
   * A parsed {@code ALTER DYNAMIC TABLE} with SET, SUSPEND or RESUME. A null component is not
   * changed.
   *
   * @param cluster empty for the default cluster
   */
  record Alter(
      TableIdentifier table,
      @Nullable String targetLag,
      @Nullable String cluster,
      @Nullable Boolean suspended)
      implements DynamicTableCommand {
    @Override
    public String kind() {
      return "ALTER DYNAMIC TABLE";
    }
  }

  /** A parsed {@code ALTER DYNAMIC TABLE … REFRESH} statement. */
  record Refresh(TableIdentifier table) implements Write {
    @Override
    public String kind() {
      return "ALTER DYNAMIC TABLE";
    }
  }

  /** A parsed {@code DROP DYNAMIC TABLE} statement. */
  record Drop(TableCommand.DropRelation drop) implements DynamicTableCommand {
    @Override
    public String kind() {
      return drop.kind();
    }
  }

  /**
   * A parsed {@code SHOW DYNAMIC TABLES} statement.
   *
   * @param namespace null for all namespaces
   * @param like LIKE pattern for table names; null for all tables
   */
  record Show(@Nullable Namespace namespace, @Nullable String like) implements DynamicTableCommand {
    @Override
    public String kind() {
      return "SHOW DYNAMIC TABLES";
    }
  }

  /**
   * One refresh, as a gateway sends it to a compute node. Users cannot run it.
   *
   * @param task the JSON of a {@code RefreshTask}
   */
  record RunRefresh(String task) implements DynamicTableCommand {
    /** Returns the text that parses to this command. */
    public String sql() {
      return "ALTER DYNAMIC REFRESH " + SqlText.string(task);
    }

    @Override
    public String kind() {
      return "DYNAMIC TABLE REFRESH";
    }
  }
}
