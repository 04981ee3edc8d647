package dev.weir.engine.analyzer.command;

import dev.weir.sql.TypeName;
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
  record CreateNamespace(Namespace namespace, boolean ifNotExists, @Nullable String comment)
      implements TableCommand {
    @Override
    public String kind() {
      return "CREATE NAMESPACE";
    }
  }

  /** A parsed {@code DROP NAMESPACE} statement. Without CASCADE, the namespace must be empty. */
  record DropNamespace(Namespace namespace, boolean ifExists, boolean cascade)
      implements TableCommand {
    @Override
    public String kind() {
      return "DROP NAMESPACE";
    }
  }

  /**
   * A column of a new table.
   *
   * @param comment null if absent
   * @param defaultSql the expression of the DEFAULT clause, not validated yet; null if absent
   */
  record ColumnDefinition(
      String name,
      TypeName type,
      boolean required,
      @Nullable String comment,
      @Nullable String defaultSql) {}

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
      SqlSlice query,
      boolean withData)
      implements TableCommand {
    @Override
    public String kind() {
      return "CREATE TABLE AS";
    }
  }

  /**
   * A parsed {@code CREATE TABLE … LIKE} statement.
   *
   * @param declared the columns and clauses that the statement declares itself
   * @param position the number of declared columns that precede the copied columns
   */
  record CreateTableLike(CreateTable declared, TableIdentifier source, int position)
      implements TableCommand {
    @Override
    public String kind() {
      return "CREATE TABLE";
    }
  }

  /** How a drop treats the views that read the dropped relation. */
  enum Dependents {
    IGNORE,
    RESTRICT,
    CASCADE
  }

  /**
   * A parsed {@code DROP TABLE} or {@code DROP VIEW} statement.
   *
   * @param purge whether the table's files are deleted now rather than after its retention
   */
  record DropRelation(
      TableIdentifier name, boolean view, boolean ifExists, Dependents dependents, boolean purge)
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
      @Nullable String comment,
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

  /**
   * A parsed {@code ALTER TABLE} statement with several changes.
   *
   * @param changes each is a {@link DropColumn}, or an {@link AddColumn} that needs no backfill
   */
  record AlterColumns(TableIdentifier table, List<TableCommand> changes) implements TableCommand {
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
   * A parsed {@code ALTER TABLE … ALTER COLUMN … COMMENT} or {@code COMMENT ON COLUMN} statement.
   * An empty string removes the comment.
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

  /**
   * A parsed {@code ALTER COLUMN … SET DEFAULT}, or {@code DROP DEFAULT} if there is no expression.
   */
  record SetDefault(TableIdentifier table, String column, @Nullable String expression)
      implements TableCommand {
    @Override
    public String kind() {
      return "ALTER TABLE";
    }
  }

  /** A parsed {@code ALTER TABLE … ALTER COLUMN … TYPE} statement. */
  record SetType(TableIdentifier table, String column, TypeName type) implements TableCommand {
    @Override
    public String kind() {
      return "ALTER TABLE";
    }
  }

  /** A parsed {@code ALTER COLUMN … SET NOT NULL} or {@code DROP NOT NULL}. */
  record SetRequired(TableIdentifier table, String column, boolean required)
      implements TableCommand {
    @Override
    public String kind() {
      return "ALTER TABLE";
    }
  }

  /** An ALTER statement with IF EXISTS, which does nothing if the relation does not exist. */
  record AlterIfExists(TableIdentifier name, TableCommand change) implements TableCommand {
    @Override
    public String kind() {
      return change.kind();
    }
  }

  /** A parsed {@code COMMENT ON TABLE} or {@code VIEW}. An empty string removes the comment. */
  record CommentRelation(TableIdentifier name, boolean view, String comment)
      implements TableCommand {
    @Override
    public String kind() {
      return view ? "ALTER VIEW" : "ALTER TABLE";
    }
  }

  /** A parsed {@code COMMENT ON NAMESPACE}. An empty string removes the comment. */
  record CommentNamespace(Namespace namespace, String comment) implements TableCommand {
    @Override
    public String kind() {
      return "ALTER NAMESPACE";
    }
  }

  /**
   * A parsed {@code RESTORE TABLE} statement.
   *
   * @param target a snapshot ID, a tag, a branch or, if {@code byTime}, a timestamp
   */
  record Restore(TableIdentifier table, boolean byTime, String target) implements TableCommand {
    @Override
    public String kind() {
      return "RESTORE TABLE";
    }
  }

  /**
   * A parsed {@code ALTER TABLE … CREATE TAG} statement.
   *
   * @param target as in {@link Restore}; null for the current snapshot
   * @param retention how long the tag lasts from now; null for no limit of its own
   */
  record CreateTag(
      TableIdentifier table,
      String tag,
      boolean ifNotExists,
      boolean orReplace,
      boolean byTime,
      @Nullable String target,
      @Nullable Duration retention)
      implements TableCommand {
    @Override
    public String kind() {
      return "CREATE TAG";
    }
  }

  /** A parsed {@code ALTER TABLE … DROP TAG} statement. */
  record DropTag(TableIdentifier table, String tag, boolean ifExists) implements TableCommand {
    @Override
    public String kind() {
      return "DROP TAG";
    }
  }

  /** A parsed {@code UNDROP TABLE} statement. */
  record Undrop(TableIdentifier table) implements TableCommand {
    @Override
    public String kind() {
      return "UNDROP TABLE";
    }
  }

  /** A parsed {@code PURGE TABLE} statement, which deletes the dropped tables of a name. */
  record Purge(TableIdentifier table) implements TableCommand {
    @Override
    public String kind() {
      return "PURGE TABLE";
    }
  }

  /**
   * A parsed {@code OPTIMIZE TABLE} statement, which compacts small data files into large ones.
   *
   * @param tier limits the statement to the merges that are due in one tier; null for all files
   */
  record Optimize(TableIdentifier table, @Nullable CompactionTier tier) implements TableCommand {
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
