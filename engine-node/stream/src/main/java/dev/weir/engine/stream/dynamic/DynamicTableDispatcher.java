package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.command.ddl.DynamicTableHandler;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.DynamicTableGuard;
import dev.weir.engine.write.table.TableAccess;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.catalog.TableIdentifier;

/** Dispatches the statements on dynamic tables. Thread-safe. */
record DynamicTableDispatcher(
    DynamicTableStatements statements,
    DynamicTableListing listing,
    DynamicTableStore store,
    CatalogReader catalog)
    implements DynamicTableHandler {
  @Override
  public CommandOutput run(DynamicTableCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case DynamicTableCommand.Create create ->
          CommandOutput.status(statements.create(create, context, progress));
      case DynamicTableCommand.Alter alter ->
          CommandOutput.status(statements.alter(alter, context));
      case DynamicTableCommand.Refresh refresh ->
          statements
              .refresh(refresh.table(), context, progress)
              .map(done -> new CommandOutput().add(done.mode().name(), done.reason()))
              .orElseGet(() -> new CommandOutput().add("NONE", "the table is up to date"));
      case DynamicTableCommand.Show show -> listing.list(show, context.caller());
      case DynamicTableCommand.RunRefresh internal ->
          throw new WeirException(
              ErrorCode.STATEMENT_NOT_SUPPORTED,
              "ALTER DYNAMIC REFRESH is internal",
              "Use ALTER DYNAMIC TABLE name REFRESH.");
    };
  }

  @Override
  public Optional<String> findCreateStatement(Relation relation) {
    return isMarked(relation) ? listing.createStatement(relation) : Optional.empty();
  }

  @Override
  public void requireDynamic(Relation relation) {
    if (!isMarked(relation)) {
      throw DynamicTableStatements.notDynamic(TableAccess.identifier(relation));
    }
  }

  @Override
  public void checkOptions(Relation relation, Map<String, String> options) {
    if (isMarked(relation)) {
      DynamicTableStatements.requireNoRowRetention(options);
    }
  }

  @Override
  public Runnable prepareRename(Relation table, TableIdentifier newName, Caller caller) {
    Optional<DynamicTableDefinition> definition =
        isMarked(table)
            ? store.findOf(TableAccess.identifier(table), catalog.metadataOf(table))
            : Optional.empty();
    // A definition is stored outside the catalog, so ROLLBACK could not restore it.
    if (definition.isPresent() && caller.inTransaction()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a dynamic table cannot be renamed in a transaction",
          "Run the statement after COMMIT or ROLLBACK.");
    }
    return () -> definition.ifPresent(found -> store.bind(found.id(), newName, table.getUuid()));
  }

  private boolean isMarked(Relation relation) {
    return relation.getKind() == RelationKind.TABLE
        && DynamicTableGuard.isDynamic(catalog.metadataOf(relation).properties());
  }
}
