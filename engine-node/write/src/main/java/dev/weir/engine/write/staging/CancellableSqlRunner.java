package dev.weir.engine.write.staging;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.dialect.function.RoundingWatch;
import dev.weir.engine.execution.duckdb.EngineError;
import dev.weir.engine.execution.duckdb.FunctionInstaller;
import dev.weir.engine.execution.parameter.ParameterBinding;
import dev.weir.engine.execution.scan.StreamingState;
import dev.weir.engine.execution.statement.RoundedNumerics;
import dev.weir.engine.session.QueryContext;
import dev.weir.sql.SqlText;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBPreparedStatement;
import org.duckdb.QueryProgress;
import org.jspecify.annotations.Nullable;

/**
 * Runs DuckDB statements with support for interruption, progress reports and a deadline. DuckDB's
 * JDBC calls are not interruptible, so each runs on a separate thread. Thread-safe.
 */
public final class CancellableSqlRunner {
  private static final long POLL_MILLIS = 100;
  private static final long CANCEL_RETRY_MILLIS = 20;

  private final QueryContext context;
  private final Progress progress;
  private final List<@Nullable Object> parameters;
  private final Runnable limitCheck;

  /**
   * @param context supplies the parameter values for every statement that has parameters
   */
  public CancellableSqlRunner(QueryContext context, Progress progress) {
    this(context, progress, () -> {});
  }

  /**
   * @param limitCheck polled while a statement runs; stops it by throwing a WeirException
   */
  public CancellableSqlRunner(QueryContext context, Progress progress, Runnable limitCheck) {
    this.limitCheck = limitCheck;
    this.context = context;
    this.progress = progress;
    this.parameters = context.request().parameters();
  }

  /** Adds a warning to the result of the statement. */
  public void warn(Warning warning) {
    progress.warn(warning);
  }

  /** Reads a statement's result set. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(ResultSet rows) throws SQLException;
  }

  /** Runs a statement that returns no rows. */
  public void execute(DuckDBConnection connection, String sql)
      throws SQLException, InterruptedException {
    run(connection, sql, PreparedStatement::execute, statement -> statement.execute(sql));
  }

  /** Writes the result of a query to a temporary Parquet file. */
  public Path stage(DuckDBConnection connection, String query, StagedWork work)
      throws SQLException, InterruptedException {
    Path path = work.newPath("rows");
    execute(
        connection,
        "COPY (%s) TO %s (FORMAT parquet)".formatted(query, SqlText.string(path.toString())));
    return path;
  }

  /** Runs a statement that changes rows, and returns their number. */
  public long update(DuckDBConnection connection, String sql)
      throws SQLException, InterruptedException {
    return run(
        connection,
        sql,
        PreparedStatement::executeLargeUpdate,
        statement -> statement.executeLargeUpdate(sql));
  }

  /** Runs a query and reads its result. */
  public <T> T query(DuckDBConnection connection, String sql, Reader<T> reader)
      throws SQLException, InterruptedException {
    return run(
        connection,
        sql,
        statement -> {
          try (ResultSet rows = statement.executeQuery()) {
            return reader.read(rows);
          }
        },
        statement -> {
          try (ResultSet rows = statement.executeQuery(sql)) {
            return reader.read(rows);
          }
        });
  }

  /** An operation on a JDBC statement. */
  @FunctionalInterface
  private interface StatementAction<S, T> {
    T apply(S statement) throws SQLException;
  }

  /**
   * @param bound runs the SQL as a prepared statement; used if it has parameters
   * @param plain runs the SQL without preparing it, so that parsing happens during execution and
   *     can be interrupted too
   */
  private <T> T run(
      DuckDBConnection connection,
      String sql,
      StatementAction<PreparedStatement, T> bound,
      StatementAction<Statement, T> plain)
      throws SQLException, InterruptedException {
    try (RoundingWatch watch = RoundedNumerics.watch(connection, sql, context)) {
      return runWithFunctions(connection, sql, bound, plain);
    }
  }

  private <T> T runWithFunctions(
      DuckDBConnection connection,
      String sql,
      StatementAction<PreparedStatement, T> bound,
      StatementAction<Statement, T> plain)
      throws SQLException, InterruptedException {
    try {
      return runOnce(connection, sql, bound, plain);
    } catch (SQLException failure) {
      // Defaults and the row filters of streamed rows do not pass this node's parser, which defines
      // library functions. DuckDB reports a missing function before it reads or writes a row.
      if (EngineError.of(failure).type().equals("catalog")
          && new FunctionInstaller(connection).installFor(sql)) {
        return runOnce(connection, sql, bound, plain);
      }
      throw failure;
    }
  }

  private <T> T runOnce(
      DuckDBConnection connection,
      String sql,
      StatementAction<PreparedStatement, T> bound,
      StatementAction<Statement, T> plain)
      throws SQLException, InterruptedException {
    if (parameters.isEmpty()) {
      try (Statement statement = connection.createStatement()) {
        return await(() -> plain.apply(statement), statement);
      }
    }
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      if (statement.getParameterMetaData().getParameterCount() > 0) {
        ParameterBinding.bind(statement, parameters);
      }
      return await(() -> bound.apply(statement), statement);
    }
  }

  private <T> T await(Callable<T> work, Statement statement)
      throws SQLException, InterruptedException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().name("weir-write").start(task);
    try {
      while (true) {
        try {
          return task.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException running) {
          report(statement);
        }
        limitCheck.run();
        if (Instant.now().isAfter(context.deadline())) {
          throw new WeirException(
              ErrorCode.DEADLINE_EXCEEDED,
              "the deadline passed while the statement was writing",
              "Nothing was committed. Increase the statement timeout or write fewer rows.");
        }
      }
    } catch (InterruptedException | WeirException cancelled) {
      stop(task, statement);
      throw cancelled;
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof SQLException failure) {
        throw failure;
      }
      throw failed.getCause() instanceof WeirException known
          ? known
          : new IllegalStateException(failed.getCause());
    }
  }

  private void report(Statement statement) {
    QueryProgress now;
    try {
      now = statement.unwrap(DuckDBPreparedStatement.class).getQueryProgress();
    } catch (SQLException closed) {
      // The driver closes a statement that fails. Its own error follows.
      return;
    }
    if (now != null && now.getRowsProcessed() >= 0) {
      progress.report(now.getRowsProcessed(), 0, now.getPercentage());
    }
  }

  // A cancel that arrives before DuckDB has started is lost, so repeat it until the task ends.
  private void stop(FutureTask<?> task, Statement statement) {
    StreamingState.cancelQuery(context.queryId());
    boolean interrupted = false;
    while (!task.isDone()) {
      try {
        statement.cancel();
        task.get(CANCEL_RETRY_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException running) {
        continue;
      } catch (InterruptedException again) {
        interrupted = true;
      } catch (SQLException | ExecutionException ended) {
        break;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
