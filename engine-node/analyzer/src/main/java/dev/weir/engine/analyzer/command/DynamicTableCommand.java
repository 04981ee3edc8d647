package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.command.Descriptor.History;
import dev.weir.engine.analyzer.command.Descriptor.InTransaction;
import dev.weir.engine.analyzer.command.Descriptor.Retry;
import dev.weir.engine.analyzer.command.Target.Backlog;
import dev.weir.engine.analyzer.command.Target.Change;
import dev.weir.sql.SqlText;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Statements on dynamic tables. */
public sealed interface DynamicTableCommand extends WarehouseCommand {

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
      implements DynamicTableCommand {
    @Override
    public Descriptor descriptor() {
      return new Descriptor(
          "CREATE DYNAMIC TABLE",
          ResultShape.STATUS,
          StatementEffect.UNREPEATABLE,
          InTransaction.REFUSED,
          Audit.table(table),
          History.FULL,
          Target.created(table, orReplace, Backlog.AS_READ),
          Retry.NEVER,
          Execution.nativeOnly("CREATE DYNAMIC TABLE", Execution.ANY_WRITE, Sources.of(query)));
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
    public Descriptor descriptor() {
      return Descriptor.immediateDdl(
          "ALTER DYNAMIC TABLE",
          Audit.TEXT,
          new Target.Table(table, Change.DEFINITION, Backlog.AS_READ));
    }
  }

  /** A parsed {@code ALTER DYNAMIC TABLE … REFRESH} statement. */
  record Refresh(TableIdentifier table) implements DynamicTableCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.operation(
          "ALTER DYNAMIC TABLE",
          ResultShape.rows("refresh_mode, refresh_reason"),
          StatementEffect.IDEMPOTENT,
          Audit.NONE,
          Execution.WRITE);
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
    public Descriptor descriptor() {
      return Descriptor.listing(
          "SHOW DYNAMIC TABLES",
          Target.NONE,
          "namespace, name, state, target_lag, lag_seconds DOUBLE, last_refresh, "
              + "refresh_mode, refresh_reason, refresh_millis BIGINT, error, cluster, author, "
              + "query");
    }
  }

  /**
   * One refresh, as a gateway sends it to a compute node. Users cannot run it.
   *
   * @param task the JSON of a {@code RefreshTask}
   */
  record RunRefresh(String task) implements DynamicTableCommand, WriteCommand {
    /** Returns the text that parses to this command. */
    public String sql() {
      return "ALTER DYNAMIC REFRESH " + SqlText.string(task);
    }

    @Override
    public Descriptor descriptor() {
      return Descriptor.operation(
          "DYNAMIC TABLE REFRESH",
          ResultShape.STATUS,
          StatementEffect.UNREPEATABLE,
          Audit.NONE,
          Execution.WRITE);
    }
  }
}
