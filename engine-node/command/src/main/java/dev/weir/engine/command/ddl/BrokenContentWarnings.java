package dev.weir.engine.command.ddl;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.Removal;
import dev.weir.contracts.query.RemovalWarnings;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.Target;
import dev.weir.engine.analyzer.command.WarehouseCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.types.ColumnTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.view.View;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns a statement that breaks content by changing a table, a view or their columns. Thread-safe.
 */
public record BrokenContentWarnings(
    TableAccess access, CatalogProvider catalogs, RemovalWarnings content) {
  private static final Logger LOG = LoggerFactory.getLogger(BrokenContentWarnings.class);

  /**
   * Inspects a statement that has not run yet. Never fails.
   *
   * @return supplies the warnings once the statement has succeeded
   */
  public Supplier<List<String>> prepare(WarehouseCommand command, QueryContext context) {
    try {
      // The new columns of a replacement are known only after its query has run.
      Optional<Definition> replaced =
          findReplaced(command, context).flatMap(name -> load(name, context));
      if (replaced.isPresent()) {
        return () -> listAfterChange(replaced.get(), context);
      }
      List<String> warnings = list(findRemoval(command, context), context);
      return () -> warnings;
    } catch (RuntimeException e) {
      return () -> undetermined(e);
    }
  }

  private List<String> listAfterChange(Definition before, QueryContext context) {
    try {
      return list(compare(before, context), context);
    } catch (RuntimeException e) {
      return undetermined(e);
    }
  }

  private List<String> list(Optional<Removal> change, QueryContext context) {
    return change
        .filter(removal -> !removal.relations().isEmpty())
        .map(removal -> content.list(context.caller(), removal))
        .orElse(List.of());
  }

  /** The statement has succeeded, so a failed lookup must not fail it. */
  private static List<String> undetermined(RuntimeException failure) {
    LOG.warn("cannot resolve the relations that a statement changes", failure);
    return List.of(RemovalWarnings.UNDETERMINED);
  }

  private static Optional<TableIdentifier> findReplaced(
      WarehouseCommand command, QueryContext context) {
    if (command instanceof TableCommand.CreateView view && view.orReplace()) {
      return Optional.of(TableAccess.qualified(view.name(), context));
    }
    if (command instanceof ColumnCommand.AddColumn add) {
      return Optional.of(add.table());
    }
    if (command instanceof ColumnCommand.AlterColumns alter
        && alter.changes().stream().anyMatch(ColumnCommand.AddColumn.class::isInstance)) {
      return Optional.of(alter.table());
    }
    if (command instanceof TableCommand.AlterIfExists alter) {
      return findReplaced(alter.change(), context);
    }
    return command.descriptor().target() instanceof Target.Table table
            && table.change() == Target.Change.REPLACE
        ? Optional.of(TableAccess.qualified(table.name(), context))
        : Optional.empty();
  }

  private record Definition(TableIdentifier name, List<Removal.Column> columns) {}

  private Optional<Definition> load(TableIdentifier name, QueryContext context) {
    return findChangeable(name, context).map(relation -> load(relation, context.caller()));
  }

  private Definition load(Relation relation, Caller caller) {
    TableIdentifier name = TableAccess.identifier(relation);
    if (relation.getKind() == RelationKind.VIEW) {
      View view =
          IcebergCatalogCalls.call(
              "load the view " + name, () -> catalogs.views(caller, name).loadView(name));
      return define(name, view.schema(), view.properties());
    }
    Table table = catalogs.loadTable(name, caller);
    return define(name, table.schema(), table.properties());
  }

  private static Definition define(
      TableIdentifier name, Schema schema, Map<String, String> properties) {
    return new Definition(
        name,
        schema.columns().stream()
            .map(column -> new Removal.Column(column.name(), ColumnTypes.name(column, properties)))
            .toList());
  }

  private Optional<Removal> compare(Definition before, QueryContext context) {
    return load(before.name(), context)
        .flatMap(
            after ->
                Removal.ofReplacement(before.name().toString(), before.columns(), after.columns()));
  }

  private Optional<Removal> findRemoval(WarehouseCommand command, QueryContext context) {
    return switch (command) {
      case TableCommand.AlterIfExists alter -> findRemoval(alter.change(), context);
      case TableCommand.DropDynamic dynamic -> findRemoval(dynamic.drop(), context);
      case TableCommand.DropRelation drop ->
          Optional.of(
              Removal.ofRelations(
                  drop.names().stream()
                      .flatMap(name -> findChangeable(name, context).stream())
                      .map(relation -> TableAccess.identifier(relation).toString())
                      .distinct()
                      .toList()));
      case TableCommand.RenameRelation rename
          when !rename.name().toString().equalsIgnoreCase(rename.newName().toString()) ->
          find(rename.name(), Map.of(), context);
      case TableCommand.DropNamespace drop when drop.cascade() && context.caller().admin() ->
          Optional.of(Removal.ofRelations(listRelations(drop.namespace(), context)));
      case ColumnCommand.DropColumn drop ->
          find(drop.table(), Map.of(drop.column(), Removal.DROPPED), context);
      case ColumnCommand.RenameColumn rename ->
          find(rename.table(), Map.of(rename.column(), rename.newName()), context);
      case ColumnCommand.AlterColumns alter ->
          Optional.of(droppedColumns(alter))
              .filter(columns -> !columns.isEmpty())
              .flatMap(columns -> find(alter.table(), columns, context));
      default -> Optional.empty();
    };
  }

  private static Map<String, String> droppedColumns(ColumnCommand.AlterColumns alter) {
    Map<String, String> dropped = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (TableCommand change : alter.changes()) {
      if (change instanceof ColumnCommand.DropColumn drop) {
        dropped.put(drop.column(), Removal.DROPPED);
      }
    }
    return dropped;
  }

  private Optional<Removal> find(
      TableIdentifier name, Map<String, String> columns, QueryContext context) {
    return findChangeable(name, context)
        .map(
            relation -> new Removal(List.of(TableAccess.identifier(relation).toString()), columns));
  }

  /** Skips a relation that only this session sees, or that the caller cannot change. */
  private Optional<Relation> findChangeable(TableIdentifier name, QueryContext context) {
    return access
        .find(name, context)
        .filter(relation -> !relation.getScoped())
        .filter(
            relation ->
                relation.getPolicy().getPrivilegesList().stream()
                    .anyMatch(
                        privilege -> privilege == Privilege.ALTER || privilege == Privilege.DROP));
  }

  private List<String> listRelations(Namespace namespace, QueryContext context) {
    return access.list(context.caller(), null).getRelationsList().stream()
        .filter(relation -> !relation.getScoped())
        .map(TableAccess::identifier)
        .filter(name -> DropStatements.contains(namespace, name.namespace()))
        .map(TableIdentifier::toString)
        .toList();
  }
}
