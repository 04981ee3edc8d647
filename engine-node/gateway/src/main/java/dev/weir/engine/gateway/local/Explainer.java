package dev.weir.engine.gateway.local;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ExplainPrefix;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.execution.explain.BytesReadEstimator;
import dev.weir.engine.execution.explain.ExplainOutput;
import dev.weir.engine.execution.explain.JsonPlan;
import dev.weir.engine.execution.statement.ArrowExecution;
import dev.weir.engine.execution.statement.DuckSession;
import dev.weir.engine.execution.statement.EnginePlan;
import dev.weir.engine.execution.statement.SessionDescription;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.task.RunTotals;
import dev.weir.engine.task.StatementTask;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Executes EXPLAIN, EXPLAIN ANALYZE and EXPLAIN PIPELINE. Thread-safe. */
public final class Explainer {
  public static final List<ResultColumn> COLUMNS =
      List.of(new ResultColumn("explain", "VARCHAR", false));
  private static final BatchSink DISCARD =
      new BatchSink() {
        @Override
        public void start(Schema schema) {}

        @Override
        public void batch(VectorSchemaRoot batch) {}
      };

  private final BufferAllocator allocator;
  private final int threads;
  private final BytesReadEstimator bytesRead;

  Explainer(BufferAllocator allocator, int threads, BytesReadEstimator bytesRead) {
    this.allocator = allocator;
    this.threads = threads;
    this.bytesRead = bytesRead;
  }

  /** Returns the description of a statement, given that of its query without any EXPLAIN. */
  public static StatementDescription describe(
      ParsedStatement statement, StatementDescription query) {
    return statement.mode() == Dialect.Mode.RUN
        ? query
        : new StatementDescription(
            query.kind(),
            COLUMNS,
            query.parameterTypes(),
            query.tables(),
            query.tableColumns(),
            StatementEffect.READ_ONLY);
  }

  /**
   * Returns the plan text, one line per row.
   *
   * @param onTotals receives the resources used to run the statement or to fetch its files
   */
  CommandResult explain(DuckSession session, StatementTask task, Consumer<RunTotals> onTotals) {
    ParsedStatement statement = task.statement();
    List<@Nullable Object> parameters = task.context().request().parameters();
    List<String> lines =
        switch (statement.mode()) {
          case EXPLAIN -> {
            onTotals.accept(new RunTotals(0, 0, session.bytesFetched(), 0));
            yield ExplainOutput.plan(
                EnginePlan.json(session, parameters),
                session.plan(),
                bytesRead,
                SessionDescription.listColumns(session),
                statement.usesNumbers());
          }
          case EXPLAIN_ANALYZE ->
              ExplainOutput.analysis(
                  run(session, parameters, onTotals),
                  session.plan(),
                  bytesRead,
                  SessionDescription.listColumns(session),
                  statement.usesNumbers());
          case EXPLAIN_PIPELINE ->
              ExplainOutput.pipeline(
                  EnginePlan.json(session, parameters),
                  task.explainThreads() > 0 ? task.explainThreads() : threads);
          case RUN -> throw new IllegalArgumentException("the statement is not an EXPLAIN");
        };
    if (session.plan().resolution().hasRowFilter()) {
      lines = ExplainOutput.withoutPlan(session.plan());
    }
    if (ExplainPrefix.of(statement.sql()).json()) {
      lines = List.of(JsonPlan.of(lines));
    }
    List<List<@Nullable Object>> rows = new ArrayList<>();
    lines.forEach(line -> rows.add(List.of(line)));
    return new CommandResult(COLUMNS, rows, -1);
  }

  private RunProfile run(
      DuckSession session, List<@Nullable Object> parameters, Consumer<RunTotals> onTotals) {
    try {
      RunProfile profile = ArrowExecution.run(session, parameters, allocator, DISCARD);
      onTotals.accept(
          RunTotals.of(profile, bytesRead.of(profile, session.plan()), session.bytesFetched()));
      return profile;
    } catch (IOException e) {
      throw new IllegalStateException("the discarding sink threw an unexpected I/O error", e);
    }
  }
}
