package dev.weir.engine.analyzer.command;

import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** SHOW and DESCRIBE statements, which list or describe objects. */
public sealed interface ShowCommand extends WarehouseCommand {

  /**
   * A parsed {@code SHOW TABLES} statement.
   *
   * @param namespace null for the statement's default namespace
   * @param like LIKE pattern for table names; null for all tables
   */
  record ShowTables(@Nullable Namespace namespace, boolean all, @Nullable String like)
      implements ShowCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing("SHOW TABLES", Target.NONE, "namespace, name, kind");
    }
  }

  /** A parsed {@code SHOW COLUMNS FROM} or {@code DESCRIBE} of a table or view. */
  record ShowColumns(TableIdentifier relation) implements ShowCommand {
    private static final String COLUMNS =
        "name, type, nullable BOOLEAN, key BOOLEAN, comment, default";

    @Override
    public Descriptor descriptor() {
      return Descriptor.listing("SHOW COLUMNS", Target.described(relation), COLUMNS);
    }
  }

  /** A parsed {@code DESCRIBE} of a query. */
  record DescribeQuery(SqlSlice query) implements ShowCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.reading(
          "DESCRIBE",
          ResultShape.rows(ShowColumns.COLUMNS),
          Target.NONE,
          Execution.inGateway(Sources.of(query)));
    }
  }

  /** A parsed {@code SHOW CREATE TABLE} or {@code SHOW CREATE VIEW} statement. */
  record ShowCreate(TableIdentifier relation) implements ShowCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing("SHOW CREATE TABLE", Target.described(relation), "name, statement");
    }
  }

  /** A parsed {@code SHOW CREATE NAMESPACE} statement. */
  record ShowCreateNamespace(Namespace namespace) implements ShowCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing("SHOW CREATE NAMESPACE", Target.NONE, "name, statement");
    }
  }

  /**
   * A parsed {@code SHOW DROPPED TABLES} statement.
   *
   * @param namespace null for all namespaces
   * @param like LIKE pattern for table names; null for all tables
   */
  record ShowDropped(@Nullable Namespace namespace, @Nullable String like) implements ShowCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing(
          "SHOW DROPPED TABLES",
          Target.NONE,
          "namespace, name, dropped_at, dropped_by, retained_until");
    }
  }

  /** A parsed {@code SHOW REJECTED ROWS FROM} statement. */
  record ShowRejectedRows(TableIdentifier table, int limit, int offset) implements ShowCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing(
          "SHOW REJECTED ROWS",
          Target.described(table),
          "number BIGINT, rejected_at, position, reason, raw");
    }
  }

  /** A parsed {@code SHOW TAGS FROM} or {@code SHOW BRANCHES FROM} statement. */
  record ShowRefs(TableIdentifier table, boolean branches) implements ShowCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing(
          branches ? "SHOW BRANCHES" : "SHOW TAGS",
          Target.described(table),
          "name, snapshot_id BIGINT, committed_at, expires_at");
    }
  }

  /** A parsed {@code SHOW SNAPSHOTS FROM} statement. */
  record ShowSnapshots(TableIdentifier table) implements ShowCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing(
          "SHOW SNAPSHOTS",
          Target.described(table),
          "snapshot_id BIGINT, parent_id BIGINT, committed_at, operation, "
              + "added_rows BIGINT, deleted_rows BIGINT, total_rows BIGINT, added_files BIGINT, "
              + "total_files BIGINT, current BOOLEAN");
    }
  }

  /**
   * A parsed {@code SHOW FILES FROM} or {@code SHOW PARTITIONS FROM} statement. In a table with a
   * primary key, each data file holds one key range.
   */
  record ShowFiles(TableIdentifier table, boolean partitions) implements ShowCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing(
          partitions ? "SHOW PARTITIONS" : "SHOW FILES",
          Target.described(table),
          "file, rows BIGINT, bytes BIGINT, row_groups BIGINT, key_min, key_max, partition"
              + (partitions ? ", overlaps BIGINT, owners, preloaded BOOLEAN" : ""));
    }
  }

  /**
   * A SHOW statement without arguments, such as {@code SHOW USERS}, that lists all objects of one
   * kind.
   */
  record ShowList(Subject subject) implements ShowCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing(
          "SHOW " + subject.name().replace('_', ' '), Target.NONE, subject.columns);
    }
  }

  /** The kind of object that {@link ShowList} lists. */
  enum Subject {
    NAMESPACES("namespace"),
    USERS("name, display_name, admin BOOLEAN, roles"),
    ATTRIBUTES("user, attribute, value, source"),
    ROLES("name, members"),
    GRANTS("role, object, privileges, row_filter, masked_columns"),
    USAGE(
        "user, queries BIGINT, failed_queries BIGINT, cache_hits BIGINT, "
            + "rows_returned BIGINT, bytes_scanned BIGINT, cpu_millis BIGINT, "
            + "cpu_seconds DOUBLE, unmeasured_queries BIGINT, origin, cluster, day DATE"),
    BILL("day DATE, cluster, team, user, workload, origin, " + Subject.MEASURES),
    BILL_BY_TEAM("month, team, " + Subject.MEASURES),
    BUDGETS(
        "role, month, budget DOUBLE, estimated_use DOUBLE, unit, state, warn_percent BIGINT, refuses BOOLEAN"),
    CLUSTERS("name, nodes BIGINT, state, running BIGINT, queued BIGINT");

    private static final String MEASURES =
        "operations BIGINT, busy_seconds DOUBLE, pod_seconds DOUBLE, estimated_idle_seconds DOUBLE, "
            + "core_seconds DOUBLE, estimated_cost DOUBLE, currency";

    private final String columns;

    Subject(String columns) {
      this.columns = columns;
    }
  }
}
