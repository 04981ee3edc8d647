package dev.weir.engine.analyzer.command;

import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** SHOW and DESCRIBE statements, which list or describe objects. */
public sealed interface ShowCommand extends Command {

  /**
   * A parsed {@code SHOW TABLES} statement.
   *
   * @param namespace null for the statement's default namespace
   * @param like LIKE pattern for table names; null for all tables
   */
  record ShowTables(@Nullable Namespace namespace, boolean all, @Nullable String like)
      implements ShowCommand {
    @Override
    public String kind() {
      return "SHOW TABLES";
    }
  }

  /** A parsed {@code SHOW COLUMNS FROM} or {@code DESCRIBE} of a table or view. */
  record ShowColumns(TableIdentifier relation) implements ShowCommand {
    @Override
    public String kind() {
      return "SHOW COLUMNS";
    }
  }

  /** A parsed {@code DESCRIBE} of a query. */
  record DescribeQuery(SqlSlice query) implements ShowCommand {
    @Override
    public String kind() {
      return "DESCRIBE";
    }
  }

  /** A parsed {@code SHOW CREATE TABLE} or {@code SHOW CREATE VIEW} statement. */
  record ShowCreate(TableIdentifier relation) implements ShowCommand {
    @Override
    public String kind() {
      return "SHOW CREATE TABLE";
    }
  }

  /** A parsed {@code SHOW CREATE NAMESPACE} statement. */
  record ShowCreateNamespace(Namespace namespace) implements ShowCommand {
    @Override
    public String kind() {
      return "SHOW CREATE NAMESPACE";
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
    public String kind() {
      return "SHOW DROPPED TABLES";
    }
  }

  /** A parsed {@code SHOW REJECTED ROWS FROM} statement. */
  record ShowRejectedRows(TableIdentifier table, int limit, int offset) implements ShowCommand {
    @Override
    public String kind() {
      return "SHOW REJECTED ROWS";
    }
  }

  /** A parsed {@code SHOW TAGS FROM} or {@code SHOW BRANCHES FROM} statement. */
  record ShowRefs(TableIdentifier table, boolean branches) implements ShowCommand {
    @Override
    public String kind() {
      return branches ? "SHOW BRANCHES" : "SHOW TAGS";
    }
  }

  /** A parsed {@code SHOW SNAPSHOTS FROM} statement. */
  record ShowSnapshots(TableIdentifier table) implements ShowCommand {
    @Override
    public String kind() {
      return "SHOW SNAPSHOTS";
    }
  }

  /**
   * A parsed {@code SHOW FILES FROM} or {@code SHOW PARTITIONS FROM} statement. In a table with a
   * primary key, each data file holds one key range.
   */
  record ShowFiles(TableIdentifier table, boolean partitions) implements ShowCommand {
    @Override
    public String kind() {
      return partitions ? "SHOW PARTITIONS" : "SHOW FILES";
    }
  }

  /**
   * A SHOW statement without arguments, such as {@code SHOW USERS}, that lists all objects of one
   * kind.
   */
  record ShowList(Subject subject) implements ShowCommand {
    @Override
    public String kind() {
      return "SHOW " + subject;
    }
  }

  /** The kind of object that {@link ShowList} lists. */
  enum Subject {
    NAMESPACES,
    USERS,
    ROLES,
    GRANTS,
    USAGE,
    CLUSTERS
  }
}
