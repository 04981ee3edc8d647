package dev.weir.engine.analyzer.command;

import dev.weir.sql.SqlType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * DDL statements for namespaces, tables and views. An unqualified table name refers to the
 * statement's default namespace.
 */
public sealed interface TableCommand extends Command {

  /** A parsed {@code CREATE NAMESPACE} statement. */
  record CreateNamespace(Namespace namespace, boolean ifNotExists) implements TableCommand {
    @Override
    public String kind() {
      return "CREATE NAMESPACE";
    }
  }

  /** A parsed {@code DROP NAMESPACE} statement. The namespace must be empty. */
  record DropNamespace(Namespace namespace, boolean ifExists) implements TableCommand {
    @Override
    public String kind() {
      return "DROP NAMESPACE";
    }
  }

  /**
   * A column of a new table.
   *
   * @param comment null if absent
   */
  record ColumnDefinition(String name, SqlType type, boolean required, @Nullable String comment) {}

  /** A column of an ORDER BY clause. Nulls come last when ascending, first when descending. */
  record SortColumn(String name, boolean descending) {}

  /** An Iceberg partition transform, which maps a column value to a partition value. */
  enum PartitionTransform {
    IDENTITY,
    YEAR,
    MONTH,
    DAY,
    HOUR,
    BUCKET,
    TRUNCATE
  }

  /**
   * A term of a PARTITION BY clause.
   *
   * @param width bucket count or truncation width; 0 for other transforms
   */
  record PartitionColumn(String name, PartitionTransform transform, int width) {}

  /**
   * The clauses of CREATE TABLE other than the column list.
   *
   * @param primaryKey key column names, in order; empty if there is no primary key
   * @param partitioning empty for an unpartitioned table
   * @param options options of the WITH clause, keyed by lowercase name
   */
  record TableClauses(
      List<String> primaryKey,
      List<PartitionColumn> partitioning,
      List<SortColumn> sortOrder,
      Map<String, String> options) {}

  /** A parsed {@code CREATE TABLE} statement with a column list. */
  record CreateTable(
      TableIdentifier table,
      boolean ifNotExists,
      boolean orReplace,
      List<ColumnDefinition> columns,
      TableClauses clauses)
      implements TableCommand {
    @Override
    public String kind() {
      return "CREATE TABLE";
    }
  }

  /**
   * A parsed {@code CREATE TABLE … AS} statement, which takes its columns and rows from a query.
   */
  record CreateTableAs(
      TableIdentifier table,
      boolean ifNotExists,
      boolean orReplace,
      TableClauses clauses,
      SqlSlice query)
      implements TableCommand {
    @Override
    public String kind() {
      return "CREATE TABLE AS";
    }
  }

  /** A parsed {@code DROP TABLE} or {@code DROP VIEW} statement. */
  record DropRelation(TableIdentifier name, boolean view, boolean ifExists)
      implements TableCommand {
    @Override
    public String kind() {
      return view ? "DROP VIEW" : "DROP TABLE";
    }
  }

  /** A parsed {@code CREATE VIEW} statement. */
  record CreateView(
      TableIdentifier name,
      boolean ifNotExists,
      boolean orReplace,
      List<String> columns,
      SqlSlice query)
      implements TableCommand {
    @Override
    public String kind() {
      return "CREATE VIEW";
    }
  }

  /** A parsed {@code ALTER TABLE … ADD COLUMN} statement. */
  record AddColumn(TableIdentifier table, ColumnDefinition column, boolean ifNotExists)
      implements TableCommand {
    @Override
    public String kind() {
      return "ALTER TABLE";
    }
  }

  /** A parsed {@code ALTER TABLE … DROP COLUMN} statement. */
  record DropColumn(TableIdentifier table, String column, boolean ifExists)
      implements TableCommand {
    @Override
    public String kind() {
      return "ALTER TABLE";
    }
  }

  /** A parsed {@code ALTER TABLE … RENAME COLUMN … TO …} statement. */
  record RenameColumn(TableIdentifier table, String column, String newName)
      implements TableCommand {
    @Override
    public String kind() {
      return "ALTER TABLE";
    }
  }

  /**
   * A parsed {@code ALTER TABLE … ALTER COLUMN … COMMENT} statement. An empty string removes the
   * comment.
   */
  record CommentColumn(TableIdentifier table, String column, String comment)
      implements TableCommand {
    @Override
    public String kind() {
      return "ALTER TABLE";
    }
  }

  /**
   * A parsed {@code ALTER TABLE … SET (…)} statement.
   *
   * @param options the same options as in CREATE TABLE … WITH, keyed by lowercase name; never empty
   */
  record SetOptions(TableIdentifier table, Map<String, String> options) implements TableCommand {
    @Override
    public String kind() {
      return "ALTER TABLE";
    }
  }

  /** A parsed {@code OPTIMIZE TABLE} statement, which compacts small data files into large ones. */
  record Optimize(TableIdentifier table) implements TableCommand {
    @Override
    public String kind() {
      return "OPTIMIZE TABLE";
    }
  }

  /**
   * A parsed {@code VACUUM} statement, which deletes orphan files.
   *
   * @param table null for the whole warehouse
   * @param retention files younger than this are retained
   */
  record Vacuum(@Nullable TableIdentifier table, Duration retention, boolean dryRun)
      implements TableCommand {
    @Override
    public String kind() {
      return "VACUUM";
    }
  }

  /** A parsed {@code ALTER TABLE … RENAME TO} or {@code ALTER VIEW … RENAME TO} statement. */
  record RenameRelation(TableIdentifier name, TableIdentifier newName, boolean view)
      implements TableCommand {
    @Override
    public String kind() {
      return view ? "ALTER VIEW" : "ALTER TABLE";
    }
  }
}
