package dev.weir.engine.gateway;

import static dev.weir.engine.analyzer.command.PreparedSyntax.DEALLOCATE;
import static dev.weir.engine.analyzer.command.PreparedSyntax.PREPARE;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.script.SqlScript;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.PreparedSyntax;
import dev.weir.engine.analyzer.command.parse.PreparedParser;
import dev.weir.engine.gateway.rewrite.StatementCache;
import dev.weir.engine.gateway.tracking.TrackedQuery;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.QueryCanceller;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs PREPARE and DEALLOCATE, and replaces EXECUTE with its statement. That statement, like any
 * other, goes to {@link QueryExecution}, which checks the privileges each time. Thread-safe.
 */
record PreparedExecution(
    QueryExecution next,
    StatementCache statements,
    PreparedStore store,
    PreparedArguments arguments,
    CommandResults results) {

  /** Like {@link QueryExecution#execute}. */
  void execute(TrackedQuery query, @Nullable BatchSink sink) {
    query.canceller().check();
    QueryContext context = query.context();
    switch (parse(context.request())) {
      case null -> next.execute(query, sink);
      case PreparedSyntax.Execute execute -> {
        TrackedQuery unused =
            withoutPosition(
                () -> {
                  query.rewritten(bind(context, execute, query.canceller()));
                  next.execute(query, sink);
                  return query;
                });
      }
      case PreparedSyntax.Prepare prepare -> {
        StatementDescription unused = withoutPosition(() -> validate(query, prepare));
        store.put(prepare.name(), context.request());
        succeed(query, "statement prepared", sink);
      }
      case PreparedSyntax.Deallocate deallocate -> {
        query.parsed(DEALLOCATE);
        store.remove(deallocate.name(), context.caller());
        succeed(query, "deallocated", sink);
      }
    }
  }

  /** Like {@link QueryExecution#descriptor}. */
  Descriptor descriptor(QueryRequest request) {
    return switch (parse(request)) {
      case null -> next.descriptor(request);
      case PreparedSyntax.Prepare _ -> PREPARE;
      case PreparedSyntax.Deallocate _ -> DEALLOCATE;
      case PreparedSyntax.Execute execute ->
          withoutPosition(
              () ->
                  next.descriptor(
                      store.load(execute.name(), request.caller()).applyTo(request, Map.of())));
    };
  }

  /** Like {@link QueryExecution#describe}. */
  StatementDescription describe(QueryContext context, ClusterLimits limits) {
    return switch (parse(context.request())) {
      case null -> next.describe(context, limits);
      case PreparedSyntax.Prepare _ -> CommandExecution.describe(PREPARE, List.of());
      case PreparedSyntax.Deallocate _ -> CommandExecution.describe(DEALLOCATE, List.of());
      case PreparedSyntax.Execute execute -> {
        StatementDescription bound =
            withoutPosition(() -> next.describe(bind(context, execute, null), limits));
        yield new StatementDescription(
            bound.kind(),
            bound.columns(),
            List.of(),
            bound.tables(),
            bound.tableColumns(),
            bound.effect());
      }
    };
  }

  private static @Nullable PreparedSyntax parse(QueryRequest request) {
    PreparedSyntax statement = PreparedParser.parse(request.sql());
    if (statement != null && request.caller().scope().session() == null) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a prepared statement needs a session, and this request has none",
          "Use the CLI, the console or a driver, or send a session ID with the request.");
    }
    return statement;
  }

  private StatementDescription validate(TrackedQuery query, PreparedSyntax.Prepare prepare) {
    QueryRequest written = query.context().request();
    QueryRequest inner = new PreparedText(prepare, written.dialect()).applyTo(written, Map.of());
    statements.checkSize(inner.sql());
    if (SqlScript.usesPreparedStatement(inner.sql())
        || !PreparedSyntax.Prepare.KINDS.contains(next.descriptor(inner).kind())) {
      throw new WeirException(
          ErrorCode.SYNTAX_ERROR,
          "only a query, INSERT, UPDATE, DELETE or MERGE can be prepared",
          "Run the statement directly.");
    }
    // Until here the history redacts the text, because other statements can hold credentials.
    query.parsed(PREPARE);
    return next.describe(query.context().withRequest(inner), query.limits());
  }

  private QueryContext bind(
      QueryContext context, PreparedSyntax.Execute execute, @Nullable QueryCanceller canceller) {
    QueryRequest bound =
        arguments.bind(
            context.request(),
            store.load(execute.name(), context.caller()),
            execute.arguments(),
            canceller);
    statements.checkSize(bound.sql());
    return context.withRequest(bound);
  }

  private void succeed(TrackedQuery query, String status, @Nullable BatchSink sink) {
    results.deliver(
        query,
        new CommandResults.Outcome(CommandOutput.status(status).toResult(PREPARE.result()), null),
        sink);
  }

  /** The position of a failure would refer to another text than the one that the client sent. */
  private static <T> T withoutPosition(Supplier<T> step) {
    try {
      return step.get();
    } catch (WeirException failure) {
      throw failure.position() == null
          ? failure
          : new WeirException(
              failure.code(), String.valueOf(failure.getMessage()), failure.hint(), failure);
    }
  }
}
