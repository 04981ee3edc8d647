package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.SessionCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.MetaServiceCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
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
    /** The statement may be the repair of a backlog that fails. */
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
    Set<String> used = findUsed(command, context, logs);
    for (LogStatus log : logs) {
      if (used.contains(log.getTable().getUuid())) {
        apply(log, need, context, warnings);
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

  private Set<String> findUsed(
      @Nullable Command command, QueryContext context, List<LogStatus> logs) {
    if (command == SessionCommand.COMMIT) {
      return findChanged(context.caller());
    }
    if (command instanceof TableCommand.DropNamespace drop) {
      return findVisible(
          logs.stream().filter(log -> nameOf(log).toString().startsWith(drop.namespace() + ".")),
          context);
    }
    Set<String> used = new HashSet<>(tables.findNamed(command, context));
    try {
      used.addAll(tables.findSources(command, context));
    } catch (WeirException unparsed) {
      // The query may be in Trino's dialect, and may read any table.
      used.addAll(findVisible(logs.stream().filter(log -> !log.hasError()), context));
    }
    return used;
  }

  private Set<String> findVisible(Stream<LogStatus> logs, QueryContext context) {
    return tables.find(logs.map(WriteOrder::nameOf), context);
  }

  private Set<String> findChanged(Caller caller) {
    try {
      return meta.call(stub -> stub.prepareTransaction(Scopes.of(caller))).getChangesList().stream()
          .map(change -> change.getLive().getUuid())
          .collect(Collectors.toSet());
    } catch (WeirException failure) {
      // COMMIT makes the same call, and ends the transaction if it fails.
      return Set.of();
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
