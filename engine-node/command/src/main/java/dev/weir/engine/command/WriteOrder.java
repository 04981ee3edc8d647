package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.meta.v1.PreparedTransaction;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.SessionCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.MetaServiceCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Orders a statement after the streamed rows that were acknowledged before it began, by applying
 * the backlogs of the tables that it changes or reads. A read does so only in a transaction, where
 * it fixes the version that later writes see. Without any backlog, the cost is one read from meta.
 * Thread-safe.
 */
record WriteOrder(Backlogs backlogs, StatementTables tables, MetaServiceCalls meta) {
  /** How long a statement that can do without the backlog waits for it. */
  private static final Duration OPTIONAL_TIMEOUT = Duration.ofSeconds(15);

  /** Leaves time to report the backlog as the reason for a timeout. */
  private static final Duration DEADLINE_MARGIN = Duration.ofMillis(200);

  /** How much a statement depends on the backlog. */
  private enum Need {
    REQUIRED,
    /** The statement may repair a backlog that fails, or rescue the rows of its table. */
    UNLESS_FAILING,
    /** The rows can also be applied after the statement. */
    OPTIONAL,
    NONE
  }

  /** Implements {@link dev.weir.engine.analyzer.command.CommandRunner#applyBacklogs}. */
  void applyBacklogs(@Nullable Command written, QueryContext context, Consumer<String> warnings)
      throws InterruptedException {
    Command command =
        written instanceof TableCommand.AlterIfExists alter ? alter.change() : written;
    Need need = needOf(command, context.caller().inTransaction());
    List<LogStatus> logs = need == Need.NONE ? List.of() : backlogs.list();
    if (logs.isEmpty()) {
      return;
    }
    Map<String, Need> needs = findNeeds(command, need, context, logs);
    for (LogStatus log : logs) {
      if (needs.containsKey(log.getTable().getUuid())) {
        apply(log, needs.get(log.getTable().getUuid()), context, warnings);
        if (command instanceof TableCommand.DropRelation && !context.caller().inTransaction()) {
          warnings.accept(
              nameOf(log)
                  + " was still receiving streamed rows, which an earlier copy of it lacks.");
        }
      }
    }
  }

  private static Need needOf(@Nullable Command command, boolean inTransaction) {
    Need read = inTransaction ? Need.OPTIONAL : Need.NONE;
    return switch (command) {
      case SessionCommand session -> session == SessionCommand.COMMIT ? read : Need.NONE;
      case TableCommand.CreateTableAs _ -> Need.REQUIRED;
      case TableCommand.SetOptions set ->
          set.options().containsKey("version_column") ? Need.UNLESS_FAILING : Need.OPTIONAL;
      case TableCommand.SetDefault _, TableCommand.RenameColumn _ -> Need.UNLESS_FAILING;
      case TableCommand.DropRelation _,
          TableCommand.DropNamespace _,
          TableCommand.RenameRelation _,
          TableCommand.CommentRelation _,
          TableCommand.CreateTag _,
          TableCommand.CommentColumn _ ->
          Need.OPTIONAL;
      case DataCommand _, TableCommand _ ->
          StatementTables.targetOf(command).isPresent() ? Need.REQUIRED : read;
      case null, default -> read;
    };
  }

  /** Returns how much a statement depends on the backlog of each table, by UUID. */
  private Map<String, Need> findNeeds(
      @Nullable Command command, Need need, QueryContext context, List<LogStatus> logs) {
    Map<String, Need> needs = new HashMap<>();
    PreparedTransaction transaction = loadTransaction(context.caller());
    if (command == SessionCommand.COMMIT) {
      transaction.getChangesList().forEach(change -> needs.put(change.getLive().getUuid(), need));
      return needs;
    }
    if (command instanceof TableCommand.DropNamespace drop) {
      findVisible(
              logs.stream()
                  .filter(log -> nameOf(log).toString().startsWith(drop.namespace() + ".")),
              context)
          .forEach(table -> needs.put(table, need));
    }
    try {
      Need source = need == Need.REQUIRED ? Need.UNLESS_FAILING : need;
      tables.findSources(command, context).forEach(table -> needs.put(table, source));
    } catch (WeirException unparsed) {
      // The query may be in Trino's dialect, and may read any table.
      findVisible(logs.stream().filter(log -> !log.hasError()), context)
          .forEach(table -> needs.put(table, Need.OPTIONAL));
    }
    tables.findNamed(command, context).forEach(table -> needs.put(table, need));
    // A transaction would not see the rows of a table whose version it has already fixed.
    transaction.getUsedList().forEach(table -> needs.remove(table, Need.OPTIONAL));
    return needs;
  }

  private Set<String> findVisible(Stream<LogStatus> logs, QueryContext context) {
    return tables.find(logs.map(WriteOrder::nameOf), context);
  }

  private PreparedTransaction loadTransaction(Caller caller) {
    try {
      return caller.inTransaction()
          ? meta.call(stub -> stub.prepareTransaction(Scopes.of(caller)))
          : PreparedTransaction.getDefaultInstance();
    } catch (WeirException failure) {
      // COMMIT makes the same call, and ends the transaction if it fails.
      return PreparedTransaction.getDefaultInstance();
    }
  }

  private void apply(LogStatus log, Need need, QueryContext context, Consumer<String> warnings)
      throws InterruptedException {
    Duration timeout = Duration.between(Instant.now(), context.deadline()).minus(DEADLINE_MARGIN);
    if (need == Need.OPTIONAL) {
      timeout = Collections.min(List.of(OPTIONAL_TIMEOUT, timeout.dividedBy(2)));
    }
    WeirException failure = null;
    try {
      if (backlogs.apply(log, timeout)) {
        return;
      }
    } catch (WeirException failed) {
      if (failed.code() == ErrorCode.TABLE_NOT_FOUND) {
        return;
      }
      failure = failed;
    }
    // The failure's message is not repeated, because SHOW BACKLOG requires a privilege.
    String cause =
        "streamed rows that were acknowledged for "
            + nameOf(log)
            + (failure == null
                ? " were not applied in time"
                : " cannot be applied (" + failure.code() + ")");
    String hint = "Check SHOW BACKLOG FROM " + nameOf(log) + " and the table's stream_cluster.";
    if (need == Need.REQUIRED || (need == Need.UNLESS_FAILING && failure == null)) {
      throw new WeirException(
          failure == null ? ErrorCode.DEADLINE_EXCEEDED : ErrorCode.UNAVAILABLE,
          "the statement must wait for earlier writes, but " + cause,
          "Nothing was changed. " + hint,
          failure);
    }
    warnings.accept("The " + cause + ", and remain in its backlog. " + hint);
  }

  private static TableIdentifier nameOf(LogStatus log) {
    return TableIdentifier.of(
        Namespace.of(log.getTable().getNamespaceList().toArray(String[]::new)),
        log.getTable().getName());
  }
}
