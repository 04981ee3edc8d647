package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.meta.v1.PreparedTransaction;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.Sources;
import dev.weir.engine.analyzer.command.Target;
import dev.weir.engine.analyzer.command.Target.Backlog;
import dev.weir.engine.session.QueryContext;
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

  /** Implements {@link dev.weir.engine.analyzer.command.CommandRunner#applyBacklogs}. */
  void applyBacklogs(Descriptor statement, QueryContext context, Consumer<Warning> warnings)
      throws InterruptedException {
    Backlog need = needOf(statement, context.caller().inTransaction());
    List<LogStatus> logs = need == null ? List.of() : backlogs.list();
    if (logs.isEmpty()) {
      return;
    }
    Map<String, Backlog> needs = findNeeds(statement, need, context, logs);
    for (LogStatus log : logs) {
      if (needs.containsKey(log.getTable().getUuid())) {
        apply(log, needs.get(log.getTable().getUuid()), context, warnings);
        if (statement.target().tables().stream()
                .anyMatch(table -> table.change() == Target.Change.DROP)
            && !context.caller().inTransaction()) {
          warnings.accept(
              WarningCode.INCOMPLETE.of(
                  nameOf(log)
                      + " was still receiving streamed rows, which an earlier copy of it lacks."));
        }
      }
    }
  }

  /** Returns null if the statement does not wait for any backlog. */
  private static @Nullable Backlog needOf(Descriptor statement, boolean inTransaction) {
    Backlog read = inTransaction ? Backlog.OPTIONAL : null;
    boolean hasSources =
        statement.equals(Descriptor.QUERY) || !statement.execution().sources().equals(Sources.NONE);
    return switch (statement.target()) {
      case Target.Table table -> table.backlog() == Backlog.AS_READ ? read : table.backlog();
      case Target.Tables _ -> Backlog.OPTIONAL;
      case Target.Schema schema -> schema.dropsTables() ? Backlog.OPTIONAL : null;
      case Target.Staged _ -> read;
      case Target.None _, Target.Named _ -> hasSources ? read : null;
    };
  }

  /** Returns how much a statement depends on the backlog of each table, by UUID. */
  private Map<String, Backlog> findNeeds(
      Descriptor statement, Backlog need, QueryContext context, List<LogStatus> logs) {
    Map<String, Backlog> needs = new HashMap<>();
    PreparedTransaction transaction = loadTransaction(context.caller());
    if (statement.target() instanceof Target.Staged) {
      transaction.getChangesList().forEach(change -> needs.put(change.getLive().getUuid(), need));
      return needs;
    }
    if (statement.target() instanceof Target.Schema dropped) {
      findVisible(
              logs.stream().filter(log -> nameOf(log).toString().startsWith(dropped.name() + ".")),
              context)
          .forEach(table -> needs.put(table, need));
    }
    try {
      Backlog source = need == Backlog.REQUIRED ? Backlog.UNLESS_FAILING : need;
      tables.findSources(statement, context).forEach(table -> needs.put(table, source));
    } catch (WeirException unparsed) {
      // The query may be in Trino's dialect, and may read any table.
      findVisible(logs.stream().filter(log -> !log.hasError()), context)
          .forEach(table -> needs.put(table, Backlog.OPTIONAL));
    }
    tables.findNamed(statement, context).forEach(table -> needs.put(table, need));
    // A transaction would not see the rows of a table whose version it has already fixed.
    transaction.getUsedList().forEach(table -> needs.remove(table, Backlog.OPTIONAL));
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

  private void apply(LogStatus log, Backlog need, QueryContext context, Consumer<Warning> warnings)
      throws InterruptedException {
    Duration timeout = Duration.between(Instant.now(), context.deadline()).minus(DEADLINE_MARGIN);
    if (need == Backlog.OPTIONAL) {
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
    if (need == Backlog.REQUIRED || (need == Backlog.UNLESS_FAILING && failure == null)) {
      throw new WeirException(
          failure == null ? ErrorCode.DEADLINE_EXCEEDED : ErrorCode.UNAVAILABLE,
          "the statement must wait for earlier writes, but " + cause,
          "Nothing was changed. " + hint,
          failure);
    }
    warnings.accept(
        WarningCode.INCOMPLETE.of("The " + cause + ", and remain in its backlog. " + hint));
  }

  private static TableIdentifier nameOf(LogStatus log) {
    return TableIdentifier.of(
        Namespace.of(log.getTable().getNamespaceList().toArray(String[]::new)),
        log.getTable().getName());
  }
}
