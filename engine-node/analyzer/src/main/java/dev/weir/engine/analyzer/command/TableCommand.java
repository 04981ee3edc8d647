package dev.weir.engine.analyzer.command;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.command.Descriptor.History;
import dev.weir.engine.analyzer.command.Descriptor.InTransaction;
import dev.weir.engine.analyzer.command.Descriptor.Retry;
import dev.weir.engine.analyzer.command.Target.Backlog;
import dev.weir.engine.analyzer.command.Target.Change;
import dev.weir.sql.TableConstraint;
import dev.weir.sql.TypeName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * DDL statements for namespaces, tables and views. An unqualified table name refers to the
 * statement's default namespace.
 */
public sealed interface TableCommand extends WarehouseCommand {
  /** The statements that are declared in files of their own. */
  sealed interface Family extends TableCommand
      permits ColumnCommand, ConstraintCommand, MacroCommand, MaintenanceCommand {}

  /** A parsed {@code CREATE NAMESPACE} statement. */
  record CreateNamespace(Namespace namespace, boolean ifNotExists, @Nullable String comment)
      implements TableCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl(
          "CREATE NAMESPACE", new Target.Schema(namespace, false), Retry.ofCreate(ifNotExists));
    }
  }

  /** A parsed {@code DROP NAMESPACE} statement. Without CASCADE, the namespace must be empty. */
  record DropNamespace(Namespace namespace, boolean ifExists, boolean cascade)
      implements TableCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl(
          "DROP NAMESPACE", new Target.Schema(namespace, cascade), Retry.NEVER);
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
      Map<String, String> options,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<TableConstraint> constraints) {
    /** Accepts null constraints, because the JSON of a dynamic table's first refresh has none. */
    public TableClauses {
      constraints = constraints == null ? List.of() : constraints;
    }

    /** Creates clauses without constraints. */
    public TableClauses(
        List<String> primaryKey,
        List<PartitionColumn> partitioning,
        List<SortColumn> sortOrder,
        Map<String, String> options) {
      this(primaryKey, partitioning, sortOrder, options, List.of());
    }
  }

  /** A parsed {@code CREATE TABLE} statement with a column list. */
  record CreateTable(
      TableIdentifier table,
      boolean ifNotExists,
      boolean orReplace,
      List<ColumnDefinition> columns,
      TableClauses clauses)
      implements TableCommand {
    @Override
    public Descriptor descriptor() {
      return descriptor(Sources.NONE);
    }

    private Descriptor descriptor(Sources sources) {
      return new Descriptor(
          "CREATE TABLE",
          ResultShape.STATUS,
          StatementEffect.UNREPEATABLE,
          InTransaction.ALLOWED,
          Audit.table(table),
          History.FULL,
          Target.created(table, orReplace, orReplace ? Backlog.REQUIRED : Backlog.AS_READ),
          Retry.ofCreate(ifNotExists || orReplace),
          Execution.inGateway(sources));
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
      implements TableCommand, WriteCommand {
    @Override
    public Descriptor descriptor() {
      String trinoRefusal = withData ? null : "CREATE TABLE … WITH NO DATA";
      return new Descriptor(
          "CREATE TABLE AS",
          ResultShape.count("SELECT #"),
          StatementEffect.DEDUPLICATED,
          InTransaction.ALLOWED,
          Audit.table(table),
          History.FULL,
          Target.created(table, orReplace, Backlog.REQUIRED),
          Retry.ofCreate(ifNotExists || orReplace),
          new Execution(Execution.ANY_WRITE, Sources.of(query), true, trinoRefusal));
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
    public Descriptor descriptor() {
      return declared.descriptor(new Sources(null, null, List.of(), List.of(source)));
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
      List<TableIdentifier> names,
      boolean view,
      boolean ifExists,
      Dependents dependents,
      boolean purge)
      implements TableCommand {
    @Override
    public Descriptor descriptor() {
      String options =
          (dependents == Dependents.CASCADE ? " CASCADE" : "") + (purge ? " PURGE" : "");
      List<Target.Table> targets =
          names.stream()
              .map(name -> new Target.Table(name, Change.DROP, Backlog.OPTIONAL))
              .toList();
      return Descriptor.ddl(
          view ? "DROP VIEW" : "DROP TABLE",
          InTransaction.ALLOWED,
          new Audit.OfRelation(view ? "View" : "Table", names, options),
          targets.size() == 1 ? targets.getFirst() : new Target.Tables(targets),
          ifExists ? Retry.IF_CHANGED_OR_DROPPED : Retry.NEVER);
    }
  }

  /** A parsed {@code DROP DYNAMIC TABLE} statement. */
  record DropDynamic(DropRelation drop) implements TableCommand {
    @Override
    public Descriptor descriptor() {
      return drop.descriptor();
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
    public Descriptor descriptor() {
      return new Descriptor(
          "CREATE VIEW",
          ResultShape.STATUS,
          StatementEffect.UNREPEATABLE,
          InTransaction.ALLOWED,
          new Audit.OfRelation("View", name, ""),
          History.FULL,
          new Target.Table(name, Change.CREATE, Backlog.AS_READ),
          Retry.ofCreate(ifNotExists || orReplace),
          Execution.nativeOnly("CREATE VIEW", Set.of(), Sources.of(query)));
    }
  }

  /**
   * A parsed {@code ALTER TABLE … SET (…)} statement.
   *
   * @param options the same options as in CREATE TABLE … WITH, keyed by lowercase name; never empty
   */
  record SetOptions(TableIdentifier table, Map<String, String> options) implements TableCommand {
    @Override
    public Descriptor descriptor() {
      Backlog backlog =
          options.containsKey("version_column") ? Backlog.UNLESS_FAILING : Backlog.OPTIONAL;
      return Descriptor.transactionalDdl(
          "ALTER TABLE", new Target.Table(table, Change.DEFINITION, backlog), Retry.NEVER);
    }
  }

  /** An ALTER statement with IF EXISTS, which does nothing if the relation does not exist. */
  record AlterIfExists(TableIdentifier name, TableCommand change) implements TableCommand {
    @Override
    public Descriptor descriptor() {
      return change.descriptor();
    }
  }

  /** A parsed {@code COMMENT ON TABLE} or {@code VIEW}. An empty string removes the comment. */
  record CommentRelation(TableIdentifier name, boolean view, String comment)
      implements TableCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl(
          view ? "ALTER VIEW" : "ALTER TABLE",
          new Target.Table(name, Change.DEFINITION, Backlog.OPTIONAL),
          Retry.NEVER);
    }
  }

  /** A parsed {@code COMMENT ON NAMESPACE}. An empty string removes the comment. */
  record CommentNamespace(Namespace namespace, String comment) implements TableCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl(
          "ALTER NAMESPACE", Audit.TEXT, new Target.Schema(namespace, false));
    }
  }

  /** A parsed {@code ALTER TABLE … RENAME TO} or {@code ALTER VIEW … RENAME TO} statement. */
  record RenameRelation(TableIdentifier name, TableIdentifier newName, boolean view)
      implements TableCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl(
          view ? "ALTER VIEW" : "ALTER TABLE",
          new Target.Table(name, Change.DEFINITION, Backlog.OPTIONAL),
          Retry.NEVER);
    }
  }
}
