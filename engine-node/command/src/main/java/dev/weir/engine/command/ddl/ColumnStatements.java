package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.WritePolicies;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.ddl.ColumnBackfill;
import dev.weir.engine.write.ddl.NotNullChange;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.ConstraintDefinitions;
import dev.weir.engine.write.table.CounterState;
import dev.weir.engine.write.table.DefaultExpressions;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.IdentityCounters;
import dev.weir.engine.write.table.MetaCounters;
import dev.weir.engine.write.table.NearestName;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.sql.Identity;
import dev.weir.sql.TableConstraint;
import dev.weir.storage.iceberg.RowExpiration;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.types.ColumnTypes;
import dev.weir.types.IcebergTypeMapping;
import dev.weir.types.LogicalType;
import dev.weir.types.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/** Runs the ALTER TABLE statements that change a column. Thread-safe. */
final class ColumnStatements {
  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final TableWriter writer;

  ColumnStatements(CatalogProvider catalogs, TableAccess access, TableWriter writer) {
    this.catalogs = catalogs;
    this.access = access;
    this.writer = writer;
  }

  CommandOutput run(ColumnCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    List<TableCommand> changes =
        command instanceof ColumnCommand.AlterColumns alter ? alter.changes() : List.of(command);
    changes.stream()
        .map(change -> change instanceof ColumnCommand.ChangeField field ? field.change() : change)
        .filter(change -> change instanceof ColumnCommand.DropColumn drop && drop.cascade())
        .map(ColumnCommand.DropColumn.class::cast)
        .findFirst()
        .ifPresent(drop -> requireNoViews(drop.table(), context, progress));
    return switch (command) {
      case ColumnCommand.AddColumn add -> addColumn(add, context, progress);
      case ColumnCommand.DropColumn drop -> dropColumn(drop, context);
      case ColumnCommand.AlterColumns alter -> alterColumns(alter, context);
      case ColumnCommand.RenameColumn rename -> renameColumn(rename, context);
      case ColumnCommand.SetDefault set -> setDefault(set, context, progress);
      case ColumnCommand.ChangeField change -> changeField(change, context);
      case ColumnCommand.SetType set -> setType(set, context, progress);
      case ColumnCommand.RestartIdentity restart -> restartIdentity(restart, context);
      case ColumnCommand.SetRequired set -> setRequired(set, context);
      case ColumnCommand.CommentColumn comment ->
          new CommentStatements(catalogs, access).column(comment, context);
    };
  }

  private CommandOutput addColumn(
      ColumnCommand.AddColumn add, QueryContext context, Progress progress)
      throws InterruptedException {
    Table table = load(add.table(), context);
    String column = add.column().name();
    if (add.ifNotExists() && findColumn(table.schema(), column).isPresent()) {
      return CommandOutput.status("column " + column + " already exists");
    }
    Type type = requireAddable(table.schema(), add.column());
    String expression = add.column().defaultSql();
    if (expression != null) {
      DefaultExpressions.require(
          column, type, LogicalType.declared(add.column().type()), expression);
    }
    if (add.column().required() || (expression != null && !expression.equalsIgnoreCase("NULL"))) {
      ColumnBackfill.add(writer, table, add.column(), type, context, progress);
      return CommandOutput.status("column " + column + " added");
    }
    IcebergCatalogCalls.run(
        "add the column " + column,
        () -> {
          Transaction change = table.newTransaction();
          stage(change, add);
          change.commitTransaction();
        });
    return CommandOutput.status("column " + column + " added");
  }

  /** Returns the type of a column that can be added to the schema. */
  private static Type requireAddable(Schema schema, TableCommand.ColumnDefinition column) {
    if (findColumn(schema, column.name()).isPresent()) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the table already has a column " + column.name(),
          "Choose another name.");
    }
    if (schema.columns().size() >= TableDefinition.COLUMNS_MAX) {
      throw new WeirException(
          ErrorCode.TOO_MANY_COLUMNS,
          "the table already has the maximum of " + TableDefinition.COLUMNS_MAX + " columns",
          "Drop a column, or group related columns in a STRUCT.");
    }
    return IcebergTypeMapping.declared(column.name(), column.type(), new AtomicInteger());
  }

  /** Applies the changes in order, as one commit. */
  private CommandOutput alterColumns(ColumnCommand.AlterColumns alter, QueryContext context) {
    if (alter.changes().stream().anyMatch(ColumnCommand.DropColumn.class::isInstance)) {
      access.find(alter.table(), context).ifPresent(ColumnStatements::requireUnrestricted);
    }
    Transaction transaction = load(alter.table(), context).newTransaction();
    IcebergCatalogCalls.run(
        "change the columns of " + alter.table(),
        () -> {
          alter.changes().forEach(change -> stage(transaction, change));
          transaction.commitTransaction();
        });
    return CommandOutput.status("columns changed");
  }

  private static void stage(Transaction transaction, TableCommand change) {
    Schema schema = transaction.table().schema();
    if (change instanceof ColumnCommand.AddColumn add) {
      TableCommand.ColumnDefinition column = add.column();
      if (!add.ifNotExists() || findColumn(schema, column.name()).isEmpty()) {
        Type type = requireAddable(schema, column);
        transaction.updateSchema().addColumn(null, column.name(), type, column.comment()).commit();
        ColumnTypes.record(transaction, column.name(), LogicalType.declared(column.type()));
      }
      return;
    }
    ColumnCommand.DropColumn drop = (ColumnCommand.DropColumn) change;
    if (!drop.ifExists() || findColumn(schema, drop.column()).isPresent()) {
      stageDrop(transaction, requireDroppable(transaction.table(), drop.column(), "drop"));
    }
  }

  private static void stageDrop(Transaction transaction, Types.NestedField field) {
    List<TableConstraint> before = StoredConstraints.list(transaction.table());
    transaction.updateSchema().deleteColumn(field.name()).commit();
    List<TableConstraint> remaining = StoredConstraints.list(transaction.table());
    if (!remaining.equals(before)) {
      StoredConstraints.replace(transaction, remaining);
    }
    transaction.updateProperties().remove(ColumnDefaults.property(field)).commit();
  }

  private CommandOutput dropColumn(ColumnCommand.DropColumn drop, QueryContext context) {
    access.find(drop.table(), context).ifPresent(ColumnStatements::requireUnrestricted);
    Table table = load(drop.table(), context);
    Optional<Types.NestedField> column = findColumn(table.schema(), drop.column());
    if (column.isEmpty() && drop.ifExists()) {
      return CommandOutput.status("column " + drop.column() + " does not exist");
    }
    Types.NestedField field = requireDroppable(table, drop.column(), "drop");
    IcebergCatalogCalls.run(
        "drop the column " + field.name(),
        () -> {
          Transaction change = table.newTransaction();
          stageDrop(change, field);
          change.commitTransaction();
        });
    return CommandOutput.status("column " + field.name() + " dropped");
  }

  /** CASCADE would drop the views that use the column, and Weir tracks only their tables. */
  private void requireNoViews(TableIdentifier name, QueryContext context, Progress progress) {
    Relation table = access.require(name, RelationKind.TABLE, Privilege.ALTER, context);
    List<Relation> visible = access.listWithMacros(context.caller(), null).getRelationsList();
    List<Relation> views =
        new DependentViews(
                view -> catalogs.views(context.caller(), view).loadView(view), visible, progress)
            .of(List.of(table));
    if (!views.isEmpty()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "CASCADE is not supported for a column of a table that the view "
              + TableAccess.identifier(views.getFirst())
              + " reads",
          "Omit CASCADE, and recreate the views that use the column.");
    }
  }

  static Types.NestedField requireDroppable(Table table, String column, String action) {
    Types.NestedField field = requireColumn(table.schema(), column);
    if (isInLayout(table, field.fieldId())) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "cannot "
              + action
              + " column "
              + field.name()
              + ": it is part of the primary key, the sort order or the partitioning",
          "Copy the table with a different key: CREATE TABLE … PRIMARY KEY (…) AS SELECT.");
    }
    if (expiresRows(table, field.name())) {
      throw new WeirException(
          ErrorCode.IN_USE,
          "cannot " + action + " column " + field.name() + ": the row retention depends on it",
          "Run ALTER TABLE … SET (row_retention_days = 0) first.");
    }
    if (field.name().equalsIgnoreCase(table.properties().get(StreamOptions.VERSION_COLUMN))) {
      throw new WeirException(
          ErrorCode.IN_USE,
          "cannot " + action + " column " + field.name() + ": it is the table's version column",
          "Run ALTER TABLE … SET (version_column = '') first.");
    }
    return field;
  }

  private CommandOutput renameColumn(ColumnCommand.RenameColumn rename, QueryContext context) {
    access.find(rename.table(), context).ifPresent(ColumnStatements::requireUnrestricted);
    Table table = load(rename.table(), context);
    String old = requireColumn(table.schema(), rename.column()).name();
    Optional<Types.NestedField> conflicting = findColumn(table.schema(), rename.newName());
    if (conflicting.isPresent() && !conflicting.get().name().equals(old)) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the table already has a column " + conflicting.get().name(),
          "Choose another name.");
    }
    IcebergCatalogCalls.run(
        "rename the column " + old,
        () -> {
          Transaction change = table.newTransaction();
          change.updateSchema().renameColumn(old, rename.newName()).commit();
          ConstraintDefinitions.requireRenamable(table, change.table(), old, rename.newName());
          for (String property : List.of(RowExpiration.COLUMN, StreamOptions.VERSION_COLUMN)) {
            if (old.equalsIgnoreCase(table.properties().get(property))) {
              change.updateProperties().set(property, rename.newName()).commit();
            }
          }
          change.commitTransaction();
        });
    return CommandOutput.status("column " + old + " renamed to " + rename.newName());
  }

  private CommandOutput setDefault(
      ColumnCommand.SetDefault set, QueryContext context, Progress progress) {
    Table table = load(set.table(), context);
    Types.NestedField field = requireColumn(table.schema(), set.column());
    String expression = set.expression();
    boolean identity = expression != null && Identity.find(expression).isPresent();
    if (identity) {
      requireNumberable(table, field);
    } else if (expression != null) {
      DefaultExpressions.require(
          field.name(), field.type(), ColumnTypes.of(table).find(field), expression);
    }
    IcebergCatalogCalls.run(
        "change the default of the column " + field.name(),
        () -> {
          Transaction change = table.newTransaction();
          if (field.writeDefault() != null) {
            change.updateSchema().updateColumnDefault(field.name(), null).commit();
          }
          UpdateProperties update = change.updateProperties();
          String property = ColumnDefaults.property(field);
          (expression == null ? update.remove(property) : update.set(property, expression))
              .commit();
          change.commitTransaction();
        });
    if (identity) {
      warnIfResumed(load(set.table(), context), field, context, progress);
    }
    return CommandOutput.status(
        "default of column " + field.name() + (expression == null ? " dropped" : " set"));
  }

  /** A restart could not be rolled back with the statement's transaction. */
  private void warnIfResumed(
      Table table, Types.NestedField field, QueryContext context, Progress progress) {
    MetaCounters.Key key = MetaCounters.Key.of(IdentityCounters.Counter.of(table, field));
    CounterState state = new MetaCounters(access).load(context.caller(), key);
    if (state.called() || state.last() != key.start()) {
      progress.warn(
          WarningCode.SIDE_EFFECT.of(
              "The column "
                  + field.name()
                  + " continues its earlier numbering. To start again, run ALTER COLUMN … RESTART WITH."));
    }
  }

  private static void requireNumberable(Table table, Types.NestedField field) {
    if (field.isOptional()
        || SqlType.of(field.type()).family() != SqlType.Family.INTEGER
        || ColumnDefaults.of(table.schema(), table.properties()).describe(field) != null) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the column " + field.name() + " cannot become an identity column",
          "It needs an integer type, NOT NULL and no default.");
    }
  }

  private CommandOutput restartIdentity(
      ColumnCommand.RestartIdentity restart, QueryContext context) {
    Table table = load(restart.table(), context);
    Types.NestedField field = requireColumn(table.schema(), restart.column());
    new MetaCounters(access)
        .restart(context.caller(), IdentityCounters.Counter.of(table, field), restart.next());
    return CommandOutput.status("column " + field.name() + " continues with " + restart.next());
  }

  private CommandOutput changeField(ColumnCommand.ChangeField change, QueryContext context) {
    if (!(change.change() instanceof ColumnCommand.AddColumn)) {
      access.find(change.table(), context).ifPresent(ColumnStatements::requireUnrestricted);
    }
    return FieldChange.apply(load(change.table(), context), change);
  }

  /** Returns whether the primary key, the sort order or the partitioning has a field. */
  static boolean isInLayout(Table table, int fieldId) {
    return table.schema().identifierFieldIds().contains(fieldId)
        || table.spec().fields().stream().anyMatch(field -> field.sourceId() == fieldId)
        || table.sortOrder().fields().stream().anyMatch(field -> field.sourceId() == fieldId);
  }

  private CommandOutput setType(ColumnCommand.SetType set, QueryContext context, Progress progress)
      throws InterruptedException {
    Relation relation = access.require(set.table(), RelationKind.TABLE, Privilege.ALTER, context);
    Table table = VerifiedCommits.load(catalogs, TableAccess.identifier(relation), context);
    return new TypeChange(relation, table, set).run(writer, context, progress);
  }

  private CommandOutput setRequired(ColumnCommand.SetRequired set, QueryContext context)
      throws InterruptedException {
    Table table = load(set.table(), context);
    Types.NestedField field = requireColumn(table.schema(), set.column());
    if (set.required()) {
      new NotNullChange(writer).apply(table, field, context);
    } else if (table.schema().identifierFieldIds().contains(field.fieldId())) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "column " + field.name() + " cannot allow NULL: it is part of the primary key",
          "Copy the table with a different key: CREATE TABLE … PRIMARY KEY (…) AS SELECT.");
    } else if (isIdentity(table, field)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "column " + field.name() + " cannot allow NULL: it is an identity column",
          "End its numbering first: ALTER COLUMN … DROP DEFAULT.");
    } else {
      IcebergCatalogCalls.run(
          "allow NULL in the column " + field.name(),
          () -> table.updateSchema().makeColumnOptional(field.name()).commit());
    }
    return CommandOutput.status(
        "column " + field.name() + (set.required() ? " is NOT NULL" : " allows NULL"));
  }

  private static boolean isIdentity(Table table, Types.NestedField field) {
    String expression = ColumnDefaults.of(table.schema(), table.properties()).describe(field);
    return expression != null && Identity.find(expression).isPresent();
  }

  private static boolean expiresRows(Table table, String column) {
    return column.equalsIgnoreCase(table.properties().get(RowExpiration.COLUMN))
        && !"0".equals(table.properties().get(RowExpiration.DAYS));
  }

  private Table load(TableIdentifier name, QueryContext context) {
    TableIdentifier exact =
        TableAccess.identifier(access.require(name, RelationKind.TABLE, Privilege.ALTER, context));
    return VerifiedCommits.load(catalogs, exact, context);
  }

  /**
   * Returns the column with this name, falling back to a case-insensitive match.
   *
   * @throws WeirException COLUMN_NOT_FOUND, with the closest name as a hint
   */
  static Types.NestedField requireColumn(Schema schema, String name) {
    return findColumn(schema, name)
        .orElseThrow(
            () ->
                NearestName.unknownColumn(
                    name, schema.columns().stream().map(Types.NestedField::name).toList()));
  }

  static Optional<Types.NestedField> findColumn(Schema schema, String name) {
    String folded = name.toLowerCase(Locale.ROOT);
    Types.NestedField exact = schema.asStruct().field(name);
    return exact != null
        ? Optional.of(exact)
        : schema.columns().stream()
            .filter(field -> field.name().toLowerCase(Locale.ROOT).equals(folded))
            .findFirst();
  }

  /**
   * Row filters and masks refer to columns by name. A caller who is subject to them could read past
   * them by moving a name.
   */
  private static void requireUnrestricted(Relation table) {
    requireUnrestricted(table, "rename or drop its columns");
  }

  static void requireUnrestricted(Relation table, String action) {
    Policy policy = WritePolicies.of(table.getPolicy(), Privilege.ALTER);
    if (policy.getRowFiltersCount() > 0 || policy.getColumnMasksCount() > 0) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "a row filter or column mask on "
              + TableAccess.identifier(table)
              + " applies to you, so you cannot "
              + action,
          "Ask an administrator to change the table.");
    }
  }
}
