package dev.weir.engine.command;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Retries a change to a tag or a column, or a statement with IF [NOT] EXISTS or OR REPLACE when a
 * concurrent statement changed the object between the existence check and the commit. Such a
 * statement should succeed regardless of which one commits first. Thread-safe.
 */
final class DdlRetries {
  /**
   * Maximum number of retries of one statement. Retries within this process hold a lock, so only
   * conflicts with other gateway processes can reach this limit.
   */
  private static final int RETRIES_MAX = 10;

  private static final Set<ErrorCode> CREATE_RACES =
      Set.of(ErrorCode.ALREADY_EXISTS, ErrorCode.COMMIT_CONFLICT);
  private static final Set<ErrorCode> DROP_RACES =
      Set.of(ErrorCode.TABLE_NOT_FOUND, ErrorCode.COMMIT_CONFLICT);

  private final LoadingCache<String, Lock> locks =
      Caffeine.newBuilder().weakValues().build(name -> new ReentrantLock(true));

  /** One execution of the statement, including its existence and privilege checks. */
  @FunctionalInterface
  interface Attempt {
    CommandResult run() throws InterruptedException;
  }

  CommandResult run(TableCommand command, QueryContext context, Attempt attempt)
      throws InterruptedException {
    String target = targetOf(command, context);
    if (target == null) {
      return attempt.run();
    }
    Set<ErrorCode> races =
        switch (command) {
          case TableCommand.DropRelation drop -> DROP_RACES;
          case TableCommand.AlterIfExists alter -> Set.of(ErrorCode.TABLE_NOT_FOUND);
          case TableCommand.CreateTag _, TableCommand.DropTag _ ->
              Set.of(ErrorCode.COMMIT_CONFLICT);
          case TableCommand.AddColumn add when add.ifNotExists() -> CREATE_RACES;
          default ->
              StatementTables.columnTargetOf(command) == null
                  ? CREATE_RACES
                  : Set.of(ErrorCode.COMMIT_CONFLICT);
        };
    for (int retries = 0; ; retries++) {
      try {
        return retries == 0 ? attempt.run() : runLocked(target, attempt);
      } catch (WeirException failure) {
        if (!races.contains(failure.code()) || retries == RETRIES_MAX) {
          throw failure;
        }
      }
    }
  }

  private CommandResult runLocked(String target, Attempt attempt) throws InterruptedException {
    Lock lock = locks.get(target.toLowerCase(Locale.ROOT));
    lock.lockInterruptibly();
    try {
      return attempt.run();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the name of the object that a retried statement changes, or null for any other
   * statement.
   */
  private static @Nullable String targetOf(TableCommand command, QueryContext context) {
    return switch (command) {
      case TableCommand.CreateNamespace create when create.ifNotExists() ->
          create.namespace().toString();
      case TableCommand.CreateTable create when create.ifNotExists() || create.orReplace() ->
          TableAccess.qualified(create.table(), context).toString();
      case TableCommand.CreateTableAs create when create.ifNotExists() || create.orReplace() ->
          TableAccess.qualified(create.table(), context).toString();
      case TableCommand.CreateView create when create.ifNotExists() || create.orReplace() ->
          TableAccess.qualified(create.name(), context).toString();
      case TableCommand.DropRelation drop when drop.ifExists() ->
          TableAccess.qualified(drop.name(), context).toString();
      case TableCommand.CreateTag create ->
          TableAccess.qualified(create.table(), context).toString();
      case TableCommand.DropTag drop -> TableAccess.qualified(drop.table(), context).toString();
      case TableCommand.CreateTableLike create -> targetOf(create.declared(), context);
      case TableCommand.AlterIfExists alter ->
          TableAccess.qualified(alter.name(), context).toString();
      default -> {
        TableIdentifier altered = StatementTables.columnTargetOf(command);
        yield altered == null ? null : TableAccess.qualified(altered, context).toString();
      }
    };
  }
}
