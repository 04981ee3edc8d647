package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.execution.memory.MemoryGuard;
import dev.weir.engine.execution.parameter.ParameterBinding;
import dev.weir.engine.result.ArrowDrain;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.BufferedResult;
import dev.weir.engine.result.IntervalGuard;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.apache.arrow.vector.types.pojo.Schema;
import org.duckdb.DuckDBPreparedStatement;
import org.duckdb.DuckDBResultSet;
import org.duckdb.ProfilerPrintFormat;
import org.jspecify.annotations.Nullable;

/** Executes a session's statement and streams its Arrow batches to a sink as they are produced. */
public final class ArrowExecution {
  /**
   * Rows per batch: large enough to reach 7 million rows per second, small enough for streaming.
   */
  private static final long BATCH_ROWS = 65_536;

  /** Smaller, so that an oversized result is refused before much of it is in memory. */
  private static final long BUFFERED_BATCH_ROWS = 2_048;

  /** A Flight SQL client receives a buffered result in one message, so it must stay small. */
  private static final int BUFFERED_BYTES_MAX = 8 << 20;

  /** The generic message that the JDBC driver reports in place of the real error. */
  private static final String MASKED_ERROR_MESSAGE = "Invalid result set";

  private ArrowExecution() {}

  /**
   * Executes the statement and returns its profile.
   *
   * @param parameters parameter values, in order
   * @param allocator allocates the batches
   * @throws WeirException if the statement fails
   * @throws IOException if the sink fails
   */
  public static RunProfile run(
      DuckSession session,
      List<@Nullable Object> parameters,
      BufferAllocator allocator,
      BatchSink sink)
      throws IOException {
    FailureTrackingSink tracked = new FailureTrackingSink(sink);
    long refusals = MemoryGuard.refusals();
    try {
      try (ResultSet result = GuardedStart.execute(session, parameters);
          ArrowReader reader =
              (ArrowReader)
                  result.unwrap(DuckDBResultSet.class).arrowExportStream(allocator, BATCH_ROWS)) {
        ArrowDrain.drain(reader, typeNames(result.getMetaData()), allocator, tracked);
        tracked.end();
      } finally {
        session.markStopped();
      }
      return session.complete(profile(session));
    } catch (SQLException e) {
      throw session.failure(recoverError(session, parameters, e, refusals));
    } catch (IOException e) {
      // DuckDB errors in the middle of a result surface as IOExceptions of the Arrow reader.
      if (tracked.failed) {
        throw e;
      }
      throw session.failure(new SQLException(e.getMessage(), e));
    } catch (BufferUnderflowException e) {
      if (tracked.failed) {
        throw e;
      }
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "the statement failed with a message, or returns a struct field with a name, of more than %d bytes"
              .formatted(IntervalGuard.STRING_BYTES_MAX),
          "Look for a long value that a cast cannot convert, or shorten the field's name.",
          e);
    }
  }

  /** Returns the query whose result can be passed to {@link #buffer}; see {@link IntervalGuard}. */
  public static String guardIntervals(String sql, Connection connection) throws SQLException {
    return IntervalGuard.add(sql, connection).orElse(sql);
  }

  /**
   * Reads a small result, and returns it as an Arrow IPC stream.
   *
   * @throws WeirException RESULT_TOO_LARGE
   */
  public static byte[] buffer(ResultSet result) throws SQLException {
    BufferedResult buffer = new BufferedResult(BUFFERED_BYTES_MAX);
    try (BufferAllocator allocator = new RootAllocator();
        ArrowReader reader =
            (ArrowReader)
                result
                    .unwrap(DuckDBResultSet.class)
                    .arrowExportStream(allocator, BUFFERED_BATCH_ROWS)) {
      ArrowDrain.drain(reader, typeNames(result.getMetaData()), allocator, buffer);
      return buffer.toBytes();
    } catch (IOException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }

  /**
   * Recovers the real error of a statement. With streamed results, the JDBC driver loses an error
   * that occurs before the first row. Running the statement again through {@code query()} exposes
   * the error, and fails just as early.
   *
   * @param refusals the {@linkplain MemoryGuard#refusals refused allocations} before the statement
   */
  private static SQLException recoverError(
      DuckSession session, List<@Nullable Object> parameters, SQLException masked, long refusals) {
    if (!String.valueOf(masked.getMessage()).contains(MASKED_ERROR_MESSAGE)) {
      return masked;
    }
    if (MemoryGuard.refusals() != refusals) {
      // Running it again would exhaust the memory again, or succeed and leave the error unknown.
      return DuckErrors.failedAllocation(masked);
    }
    try (DuckDBPreparedStatement again = session.connection().prepare(session.sql())) {
      ParameterBinding.bind(again, parameters);
      session.markRunning();
      again.query().close();
      return masked;
    } catch (SQLException failure) {
      return failure;
    } finally {
      session.markStopped();
    }
  }

  private static List<String> typeNames(ResultSetMetaData meta) throws SQLException {
    List<String> names = new ArrayList<>();
    for (int i = 1; i <= meta.getColumnCount(); i++) {
      names.add(meta.getColumnTypeName(i));
    }
    return names;
  }

  private static RunProfile profile(DuckSession session) throws SQLException {
    return RunProfile.parse(session.connection().getProfilingInformation(ProfilerPrintFormat.JSON));
  }

  /**
   * Records whether the sink threw an exception, so that sink failures can be distinguished from
   * failures of the Arrow reader.
   */
  private static final class FailureTrackingSink implements BatchSink {
    private final BatchSink sink;
    private boolean failed;

    FailureTrackingSink(BatchSink sink) {
      this.sink = sink;
    }

    @Override
    public void start(Schema schema) throws IOException {
      failed = true;
      sink.start(schema);
      failed = false;
    }

    @Override
    public void batch(VectorSchemaRoot batch) throws IOException {
      failed = true;
      sink.batch(batch);
      failed = false;
    }

    @Override
    public void end() throws IOException {
      failed = true;
      sink.end();
      failed = false;
    }
  }
}
