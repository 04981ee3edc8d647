package dev.weir.engine.command;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.query.Removal;
import dev.weir.contracts.query.RemovalWarnings;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.WarehouseCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns a statement that drops or renames a table, view or column that content uses. Thread-safe.
 */
record BrokenContentWarnings(TableAccess access, RemovalWarnings content) {
  private static final Logger LOG = LoggerFactory.getLogger(BrokenContentWarnings.class);

  /** Returns the warnings of a statement that has not run yet. Never fails. */
  List<String> list(WarehouseCommand command, QueryContext context) {
    try {
      return findRemoval(command, context)
          .filter(removal -> !removal.relations().isEmpty())
          .map(removal -> content.list(context.caller(), removal))
          .orElse(List.of());
    } catch (WeirException e) {
      // The statement resolves the same names, and reports the failure if it recurs.
      LOG.debug("cannot resolve the relations that a statement removes", e);
      return List.of();
    }
  }

  private Optional<Removal> findRemoval(WarehouseCommand command, QueryContext context) {
    return switch (command) {
      case TableCommand.AlterIfExists alter -> findRemoval(alter.change(), context);
      case TableCommand.DropDynamic dynamic -> findRemoval(dynamic.drop(), context);
      case TableCommand.DropRelation drop -> find(drop.name(), Map.of(), context);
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

  /** Omits a column that the statement adds again. */
  private static Map<String, String> droppedColumns(ColumnCommand.AlterColumns alter) {
    Map<String, String> dropped = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (TableCommand change : alter.changes()) {
      if (change instanceof ColumnCommand.DropColumn drop) {
        dropped.put(drop.column(), Removal.DROPPED);
      } else if (change instanceof ColumnCommand.AddColumn add) {
        dropped.remove(add.column().name());
      }
    }
    return dropped;
  }

  /** Skips a relation that only this session sees, or that the caller cannot change. */
  private Optional<Removal> find(
      TableIdentifier name, Map<String, String> columns, QueryContext context) {
    return access
        .find(name, context)
        .filter(relation -> !relation.getScoped())
        .filter(
            relation ->
                relation.getPolicy().getPrivilegesList().stream()
                    .anyMatch(
                        privilege -> privilege == Privilege.ALTER || privilege == Privilege.DROP))
        .map(
            relation -> new Removal(List.of(TableAccess.identifier(relation).toString()), columns));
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
