package dev.weir.engine.command;

import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.parse.LikePattern;
import dev.weir.engine.command.ddl.DroppedTables;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.dml.QueryColumns;
import dev.weir.engine.write.table.TableAccess;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.apache.iceberg.catalog.Namespace;
import org.jspecify.annotations.Nullable;

/** Runs SHOW and DESCRIBE. */
final class ShowStatements {
  private final TableAccess access;
  private final QueryColumns queries;
  private final TableDescriptions tables;
  private final TenantLists lists;
  private final DroppedTables dropped;
  private final RejectedRowsStatement rejected;

  ShowStatements(
      TableAccess access,
      QueryColumns queries,
      TableDescriptions tables,
      TenantLists lists,
      DroppedTables dropped,
      RejectedRowsStatement rejected) {
    this.rejected = rejected;
    this.dropped = dropped;
    this.access = access;
    this.queries = queries;
    this.tables = tables;
    this.lists = lists;
  }

  CommandOutput run(ShowCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case ShowCommand.ShowTables show -> relations(show, context);
      case ShowCommand.ShowColumns show -> tables.columns(show.relation(), context);
      case ShowCommand.DescribeQuery describe -> describe(describe, context);
      case ShowCommand.ShowCreate show -> tables.createStatement(show.relation(), context);
      case ShowCommand.ShowCreateNamespace show ->
          tables.createStatement(show.namespace(), context);
      case ShowCommand.ShowDropped show -> dropped.show(show, context, progress);
      case ShowCommand.ShowRejectedRows show -> rejected.run(show, context, progress);
      case ShowCommand.ShowSnapshots show -> tables.snapshots(show.table(), context);
      case ShowCommand.ShowRefs show -> tables.refs(show, context);
      case ShowCommand.ShowFiles show -> tables.files(show, context);
      case ShowCommand.ShowList show -> lists.list(show.subject(), context.caller());
    };
  }

  private static @Nullable Namespace namespace(ShowCommand.ShowTables show, QueryContext context) {
    if (show.all()) {
      return null;
    }
    return show.namespace() == null
        ? Namespace.of(context.defaultNamespace().split("\\.", -1))
        : show.namespace();
  }

  private CommandOutput relations(ShowCommand.ShowTables show, QueryContext context) {
    Namespace namespace = namespace(show, context);
    Predicate<String> nameFilter =
        show.like() == null ? name -> true : LikePattern.ofName(show.like());
    CommandOutput table = new CommandOutput();
    List<Relation> relations =
        access.list(context.caller(), null).getRelationsList().stream()
            .filter(
                relation ->
                    namespace == null
                        || (show.namespace() == null
                            && Scopes.isTemporary(relation.getName().getNamespaceList()))
                        || TableAccess.identifier(relation)
                            .namespace()
                            .toString()
                            .equalsIgnoreCase(namespace.toString()))
            .filter(relation -> nameFilter.test(relation.getName().getName()))
            .sorted(Comparator.comparing(relation -> TableAccess.identifier(relation).toString()))
            .toList();
    for (Relation relation : relations) {
      table.add(
          TableAccess.identifier(relation).namespace().toString(),
          relation.getName().getName(),
          relation.getKind() == RelationKind.VIEW ? "VIEW" : "TABLE");
    }
    return table;
  }

  private CommandOutput describe(ShowCommand.DescribeQuery describe, QueryContext context)
      throws InterruptedException {
    CommandOutput table = new CommandOutput();
    queries
        .describe(describe.query(), List.of(), context)
        .forEach(column -> table.add(column.getKey(), column.getValue(), true, false, null, null));
    return table;
  }
}
