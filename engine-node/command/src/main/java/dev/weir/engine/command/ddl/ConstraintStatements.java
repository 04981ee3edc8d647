package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.ConstraintCommand;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.ddl.ConstraintChange;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.ConstraintDefinitions;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.TableConstraint;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.MetadataFiles;
import dev.weir.types.ColumnTypes;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;

/** Runs the statements on constraints and indexes. Thread-safe. */
record ConstraintStatements(CatalogProvider catalogs, TableAccess access, WriteServices data) {
  CommandOutput run(ConstraintCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case ConstraintCommand.AddConstraint add -> add(add, context, progress);
      case ConstraintCommand.AddPrimaryKey add -> {
        change(require(add.table(), true, context), context).addPrimaryKey(add.columns());
        yield CommandOutput.status("primary key added");
      }
      case ConstraintCommand.DropConstraint drop -> drop(drop, context);
      case ConstraintCommand.DropIndex drop -> dropIndex(drop, context);
    };
  }

  /** Returns the definition of a new table with its declared constraints. */
  TableDefinition declare(
      TableIdentifier name,
      TableDefinition definition,
      List<TableConstraint> declared,
      QueryContext context) {
    List<TableConstraint> typed =
        declared.stream().map(new NamedTypes(catalogs, access, context)::resolveCondition).toList();
    // The first call rejects too many constraints before their tables are loaded.
    List<TableConstraint> named = definition.withConstraints(name.name(), typed).constraints();
    return definition.withConstraints(
        name.name(),
        named.stream()
            .map(each -> resolve(each, name, definition.schema(), definition.sortOrder(), context))
            .toList());
  }

  /** Reports the warnings about the constraints of a table that is yet to be created. */
  static void warn(TableDefinition definition, QueryContext context, Progress progress) {
    for (TableConstraint each : definition.constraints()) {
      context
          .checkDifferences(
              ConstraintDefinitions.listWarnings(definition.schema(), definition.types(), each))
          .forEach(progress::warn);
      warnIfIneffective(each, progress);
    }
  }

  /** Warns if a constraint is only recorded. */
  private static void warnIfIneffective(TableConstraint constraint, Progress progress) {
    String columns = "(" + String.join(", ", constraint.columns()) + ")";
    if (constraint.kind() == TableConstraint.Kind.INDEX) {
      progress.warn(
          WarningCode.NO_EFFECT.of(
              "The index on "
                  + columns
                  + " is recorded but has no effect. Queries skip rows by the table's sort order and partitions."));
    } else if (constraint.kind() == TableConstraint.Kind.FOREIGN_KEY) {
      progress.warn(
          WarningCode.NO_EFFECT.of(
              "The foreign key on "
                  + columns
                  + " is recorded but has no effect. Weir does not check it."));
    }
  }

  private CommandOutput add(
      ConstraintCommand.AddConstraint add, QueryContext context, Progress progress)
      throws InterruptedException {
    TableConstraint constraint =
        new NamedTypes(catalogs, access, context).resolveCondition(add.constraint());
    TableIdentifier name = require(add.table(), constraint.kind().isEnforced(), context);
    ConstraintChange change = change(name, context);
    Table table = change.table();
    if (add.ifNotExists() && has(table, constraint.name())) {
      return CommandOutput.status("index " + constraint.name() + " already exists");
    }
    List<Warning> warnings =
        context.checkDifferences(
            ConstraintDefinitions.listWarnings(table.schema(), ColumnTypes.of(table), constraint));
    change.add(name.name(), resolve(constraint, name, table.schema(), table.sortOrder(), context));
    warnings.forEach(progress::warn);
    warnIfIneffective(constraint, progress);
    return CommandOutput.status(constraint.kind().isIndex() ? "index created" : "constraint added");
  }

  /** Gives a foreign key the exact names of its target, which may be its own table. */
  private TableConstraint resolve(
      TableConstraint constraint,
      TableIdentifier own,
      Schema ownSchema,
      SortOrder ownOrder,
      QueryContext context) {
    TableConstraint.Reference reference = constraint.reference();
    if (reference == null) {
      return constraint;
    }
    TableIdentifier written = TableIdentifier.of(reference.table().toArray(String[]::new));
    boolean self =
        TableAccess.qualified(written, context).toString().equalsIgnoreCase(own.toString());
    TableIdentifier name =
        self
            ? own
            : TableAccess.identifier(
                access.require(written, RelationKind.TABLE, Privilege.SELECT, context));
    Table target = self ? null : catalogs.loadTable(name, context.caller());
    Schema schema = self ? ownSchema : target.schema();
    List<String> columns =
        reference.columns().isEmpty()
            ? TableLayout.keyColumns(schema, self ? ownOrder : target.sortOrder())
            : ConstraintDefinitions.exactNames(schema, reference.columns());
    if (columns.size() != constraint.columns().size()) {
      throw new WeirException(
          ErrorCode.TYPE_MISMATCH,
          "the foreign key has %s columns, but refers to %s of %s"
              .formatted(constraint.columns().size(), columns.size(), name),
          "List as many columns after REFERENCES as the foreign key has.");
    }
    return constraint.withTarget(
        Stream.concat(Stream.of(name.namespace().levels()), Stream.of(name.name())).toList(),
        columns);
  }

  private CommandOutput drop(ConstraintCommand.DropConstraint drop, QueryContext context)
      throws InterruptedException {
    TableIdentifier name = require(drop.table(), false, context);
    ConstraintChange change = change(name, context);
    if (has(change.table(), drop.name())) {
      change.drop(drop.name());
      return CommandOutput.status(drop.name() + " dropped");
    }
    if (drop.name().equalsIgnoreCase(name.name() + "_pkey")
        && !change.table().schema().identifierFieldIds().isEmpty()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a primary key cannot be dropped",
          "Copy the table: CREATE TABLE … AS SELECT.");
    }
    return absent("constraint " + drop.name(), drop.ifExists());
  }

  private CommandOutput dropIndex(ConstraintCommand.DropIndex drop, QueryContext context)
      throws InterruptedException {
    TableIdentifier index = TableAccess.qualified(drop.index(), context);
    List<TableIdentifier> tables =
        access.list(context.caller(), null).getRelationsList().stream()
            .filter(each -> each.getKind() == RelationKind.TABLE)
            .filter(
                each ->
                    TableAccess.identifier(each)
                            .namespace()
                            .toString()
                            .equalsIgnoreCase(index.namespace().toString())
                        || (!drop.index().hasNamespace()
                            && Scopes.isTemporary(each.getName().getNamespaceList())))
            .filter(each -> hasIndex(each, index.name()))
            .map(TableAccess::identifier)
            .toList();
    if (tables.size() > 1) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "both %s and %s have an index %s".formatted(tables.get(0), tables.get(1), index.name()),
          "Name the table: ALTER TABLE … DROP CONSTRAINT also drops an index.");
    }
    return tables.isEmpty()
        ? absent("index " + index, drop.ifExists())
        : drop(
            new ConstraintCommand.DropConstraint(tables.getFirst(), index.name(), drop.ifExists()),
            context);
  }

  /** Reads the metadata file, because loading the table would fix its version in a transaction. */
  private boolean hasIndex(Relation relation, String name) {
    TableMetadata table;
    try {
      table = MetadataFiles.read(data.io(), relation.getMetadataLocation());
    } catch (RuntimeException failure) {
      throw StorageFailures.ofUnreadable(
          "the metadata file of " + TableAccess.identifier(relation), failure);
    }
    return StoredConstraints.list(table.schema(), table.properties()).stream()
        .anyMatch(each -> each.kind().isIndex() && each.name().equalsIgnoreCase(name));
  }

  private static CommandOutput absent(String object, boolean ifExists) {
    if (!ifExists) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND,
          object + " does not exist",
          "SHOW CREATE TABLE lists the constraints and indexes of a table.");
    }
    return CommandOutput.status(object + " does not exist");
  }

  private static boolean has(Table table, String name) {
    return StoredConstraints.list(table).stream()
        .anyMatch(each -> each.name().equalsIgnoreCase(name));
  }

  private ConstraintChange change(TableIdentifier name, QueryContext context) {
    return new ConstraintChange(
        data.writer(), VerifiedCommits.load(catalogs, name, context), context);
  }

  /** Authorizes a change. The result of one that {@code readsRows} would reveal hidden values. */
  private TableIdentifier require(TableIdentifier name, boolean readsRows, QueryContext context) {
    Relation table = access.require(name, RelationKind.TABLE, Privilege.ALTER, context);
    if (readsRows) {
      TableAccess.requirePrivilege(table, Privilege.SELECT, context.caller());
      ColumnStatements.requireUnrestricted(table, "add a constraint to it");
    }
    return TableAccess.identifier(table);
  }
}
