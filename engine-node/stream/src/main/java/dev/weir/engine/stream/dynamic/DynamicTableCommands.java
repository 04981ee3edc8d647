package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.command.CommandResults;
import dev.weir.engine.command.PolicyEffects;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.DynamicTableGuard;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Adds dynamic tables to a {@link CommandRunner}: runs their own statements, and the general
 * statements that treat them differently. Thread-safe.
 */
final class DynamicTableCommands implements CommandRunner {
  private final CommandRunner others;
  private final DynamicTableStatements statements;
  private final DynamicTableListing listing;
  private final DynamicTableStore store;
  private final CatalogReader catalog;
  private final TableAccess access;

  DynamicTableCommands(
      CommandRunner others,
      DynamicTableStatements statements,
      DynamicTableListing listing,
      DynamicTableStore store,
      CatalogReader catalog,
      TableAccess access) {
    this.others = others;
    this.statements = statements;
    this.listing = listing;
    this.store = store;
    this.catalog = catalog;
    this.access = access;
  }

  @Override
  public CommandResult run(Command command, QueryContext context, Progress progress)
      throws InterruptedException {
    Command change = command instanceof TableCommand.AlterIfExists alter ? alter.change() : command;
    return switch (change) {
      case DynamicTableCommand own -> runOwn(own, context, progress);
      case ShowCommand.ShowCreate show -> showCreate(show, context, progress);
      case TableCommand.RenameRelation rename -> rename(command, rename, context, progress);
      case TableCommand.SetOptions set -> {
        if (findMarked(set.table(), context).isPresent()) {
          DynamicTableStatements.requireNoRowRetention(set.options());
        }
        yield others.run(command, context, progress);
      }
      default -> others.run(command, context, progress);
    };
  }

  private CommandResult runOwn(DynamicTableCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    if (command instanceof DynamicTableCommand.Write
        || command instanceof DynamicTableCommand.Alter) {
      requireNoTransaction(context);
    }
    return switch (command) {
      case DynamicTableCommand.Create create -> {
        progress.usage().auditAs("Table " + TableAccess.qualified(create.table(), context));
        String status = statements.create(create, context, progress);
        new PolicyEffects(access)
            .warnIfClosed(TableAccess.qualified(create.table(), context), context, progress);
        yield CommandResults.status(status);
      }
      case DynamicTableCommand.Alter alter -> {
        progress.usage().auditAs(context.request().sql());
        yield CommandResults.status(statements.alter(alter, context));
      }
      case DynamicTableCommand.Refresh refresh ->
          statements
              .refresh(refresh.table(), context, progress)
              .map(done -> refreshed(done.mode().name(), done.reason()))
              .orElseGet(() -> refreshed("NONE", "the table is up to date"));
      case DynamicTableCommand.Drop(TableCommand.DropRelation drop) -> {
        progress
            .usage()
            .auditAs(
                "Table "
                    + TableAccess.qualified(drop.name(), context)
                    + (drop.purge() ? " PURGE" : ""));
        Optional<Relation> existing = access.find(drop.name(), context);
        if (existing.isPresent() && !isMarked(existing.get())) {
          throw DynamicTableStatements.notDynamic(TableAccess.identifier(existing.get()));
        }
        yield others.run(drop, context, progress);
      }
      case DynamicTableCommand.Show show -> listing.list(show, context.caller());
      case DynamicTableCommand.RunRefresh internal ->
          throw new WeirException(
              ErrorCode.STATEMENT_NOT_SUPPORTED,
              "ALTER DYNAMIC REFRESH is internal",
              "Use ALTER DYNAMIC TABLE name REFRESH.");
    };
  }

  private static CommandResult refreshed(String mode, String reason) {
    return CommandResults.table("refresh_mode", "VARCHAR", "refresh_reason", "VARCHAR")
        .add(mode, reason)
        .result();
  }

  private CommandResult showCreate(
      ShowCommand.ShowCreate show, QueryContext context, Progress progress)
      throws InterruptedException {
    // Also checks the caller's privileges.
    CommandResult ordinary = others.run(show, context, progress);
    return findMarked(show.relation(), context).flatMap(listing::createStatement).orElse(ordinary);
  }

  /** Renames a table, and lets its definition follow. */
  private CommandResult rename(
      Command command, TableCommand.RenameRelation rename, QueryContext context, Progress progress)
      throws InterruptedException {
    Relation relation = findMarked(rename.name(), context).orElse(null);
    DynamicTableDefinition definition =
        relation == null
            ? null
            : store
                .findOf(TableAccess.identifier(relation), catalog.metadataOf(relation))
                .orElse(null);
    if (relation == null || definition == null) {
      return others.run(command, context, progress);
    }
    requireNoTransaction(context);
    CommandResult result = others.run(command, context, progress);
    TableIdentifier name =
        rename.newName().hasNamespace()
            ? TableAccess.qualified(rename.newName(), context)
            : TableIdentifier.of(
                TableAccess.identifier(relation).namespace(), rename.newName().name());
    store.bind(definition.id(), name, relation.getUuid());
    return result;
  }

  /** A definition is stored outside the catalog, so ROLLBACK could not restore it. */
  private static void requireNoTransaction(QueryContext context) {
    if (context.caller().inTransaction()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a dynamic table cannot be created, altered or renamed in a transaction",
          "Run the statement after COMMIT or ROLLBACK.");
    }
  }

  private Optional<Relation> findMarked(TableIdentifier name, QueryContext context) {
    return access.find(name, context).filter(this::isMarked);
  }

  private boolean isMarked(Relation relation) {
    return relation.getKind() == RelationKind.TABLE
        && DynamicTableGuard.isDynamic(catalog.metadataOf(relation).properties());
  }

  @Override
  public Optional<Command> parse(String sql) {
    return others.parse(sql);
  }

  @Override
  public List<String> parameterTypes(Command command, QueryContext context) {
    return command instanceof DynamicTableCommand
        ? List.of()
        : others.parameterTypes(command, context);
  }

  @Override
  public boolean supportsBatch(Command command) {
    return others.supportsBatch(command);
  }

  @Override
  public boolean refreshColumns(Resolution resolution, QueryContext context) {
    return others.refreshColumns(resolution, context);
  }

  @Override
  public Activity enter(Caller caller) {
    return others.enter(caller);
  }

  @Override
  public void applyBacklogs(
      @Nullable Command command, QueryContext context, Consumer<String> warnings)
      throws InterruptedException {
    others.applyBacklogs(command, context, warnings);
  }
}
