package dev.weir.engine.execution.scan;

import static java.lang.foreign.ValueLayout.ADDRESS;

import dev.weir.engine.execution.duckdb.DuckCApi;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The DuckDB table function {@code weir_stream(handle)}, which returns the rows of a {@link
 * StreamedTable}. DuckDB calls it on its own threads, and knows Java objects only by their handles.
 * Statements cannot call it, because it is not in the allow-list of functions. Thread-safe.
 *
 * <p>No callback may throw: an exception that reaches native code ends the process.
 */
@SuppressWarnings("UnusedMethod") // DuckDB calls the private callbacks.
final class StreamFunction {
  /** The function's name in SQL. */
  static final String NAME = "weir_stream";

  private static final Logger LOG = LoggerFactory.getLogger(StreamFunction.class);

  /** Each thread holds a section, so more threads would compete for the window. */
  private static final long THREADS_MAX = 16;

  private static final Map<Long, Object> OBJECTS = new ConcurrentHashMap<>();
  private static final AtomicLong HANDLES = new AtomicLong();

  private static final MemorySegment BIND = callback("bind", FunctionDescriptor.ofVoid(ADDRESS));
  private static final MemorySegment INIT = callback("init", FunctionDescriptor.ofVoid(ADDRESS));
  private static final MemorySegment INIT_THREAD =
      callback("initThread", FunctionDescriptor.ofVoid(ADDRESS));
  private static final MemorySegment NEXT =
      callback("next", FunctionDescriptor.ofVoid(ADDRESS, ADDRESS));
  private static final MemorySegment DESTROY =
      callback("destroy", FunctionDescriptor.ofVoid(ADDRESS));

  private interface Step {
    void run() throws Exception;
  }

  private StreamFunction() {}

  private static MemorySegment callback(String name, FunctionDescriptor signature) {
    return DuckCApi.callback(MethodHandles.lookup(), name, signature);
  }

  /** Adds the function to the connection's database. */
  static void register(DuckDBConnection connection) throws SQLException {
    MemorySegment function = DuckCApi.CREATE_TABLE_FUNCTION.pointer();
    try (Arena memory = Arena.ofConfined()) {
      DuckCApi.TABLE_FUNCTION_SET_NAME.run(function, memory.allocateFrom(NAME));
      for (MemorySegment type : DuckCApi.types(connection, "SELECT 0::BIGINT", 1)) {
        DuckCApi.TABLE_FUNCTION_ADD_PARAMETER.run(function, type);
        DuckCApi.DESTROY_LOGICAL_TYPE.destroy(type);
      }
      DuckCApi.TABLE_FUNCTION_SET_BIND.run(function, BIND);
      DuckCApi.TABLE_FUNCTION_SET_INIT.run(function, INIT);
      DuckCApi.TABLE_FUNCTION_SET_LOCAL_INIT.run(function, INIT_THREAD);
      DuckCApi.TABLE_FUNCTION_SET_FUNCTION.run(function, NEXT);
      DuckCApi.TABLE_FUNCTION_SUPPORTS_PROJECTION_PUSHDOWN.run(function, true);
      DuckCApi.register(connection, "table", function);
    } finally {
      DuckCApi.DESTROY_TABLE_FUNCTION.destroy(function);
    }
  }

  /** Makes an object known to the function until {@link #forget} is called. */
  static long handleOf(Object object) {
    long handle = HANDLES.incrementAndGet();
    OBJECTS.put(handle, object);
    return handle;
  }

  static void forget(long handle) {
    OBJECTS.remove(handle);
  }

  private static <T> T find(long handle, Class<T> type) {
    Object object = OBJECTS.get(handle);
    if (object == null) {
      throw new IllegalStateException("the session of the streamed table is closed");
    }
    return type.cast(object);
  }

  private static void bind(MemorySegment info) {
    guard(
        DuckCApi.BIND_SET_ERROR,
        info,
        () -> {
          MemorySegment parameter = DuckCApi.BIND_GET_PARAMETER.pointer(info, 0L);
          long handle = DuckCApi.GET_INT64.number(parameter);
          DuckCApi.DESTROY_VALUE.destroy(parameter);
          StreamedTable table = find(handle, StreamedTable.class);
          List<NestedField> columns = table.columns();
          try (Arena memory = Arena.ofConfined()) {
            for (int i = 0; i < columns.size(); i++) {
              DuckCApi.BIND_ADD_RESULT_COLUMN.run(
                  info, memory.allocateFrom(columns.get(i).name()), table.types().get(i));
            }
          }
          // Without a row count, DuckDB would build the hash table of a join from this table.
          DuckCApi.BIND_SET_CARDINALITY.run(info, table.rows(), false);
          DuckCApi.BIND_SET_BIND_DATA.run(info, handle, MemorySegment.NULL);
        });
  }

  /** Starts a scan. Each reference to the table in a query is a scan with its own columns. */
  private static void init(MemorySegment info) {
    guard(
        DuckCApi.INIT_SET_ERROR,
        info,
        () -> {
          StreamedTable table = find(DuckCApi.INIT_GET_BIND_DATA.number(info), StreamedTable.class);
          List<NestedField> projected = new ArrayList<>();
          for (long i = 0; i < DuckCApi.INIT_GET_COLUMN_COUNT.number(info); i++) {
            long index = DuckCApi.INIT_GET_COLUMN_INDEX.number(info, i);
            projected.add(table.columns().get(Math.toIntExact(index)));
          }
          DuckCApi.INIT_SET_INIT_DATA.run(info, handleOf(table.scan(projected)), DESTROY);
          // DuckDB uses a single thread wherever the order of the rows matters.
          DuckCApi.INIT_SET_MAX_THREADS.run(info, THREADS_MAX);
        });
  }

  private static void initThread(MemorySegment info) {
    guard(
        DuckCApi.INIT_SET_ERROR,
        info,
        () -> {
          StreamedTable table = find(DuckCApi.INIT_GET_BIND_DATA.number(info), StreamedTable.class);
          DuckCApi.INIT_SET_INIT_DATA.run(info, handleOf(table.cursor()), DESTROY);
        });
  }

  private static void next(MemorySegment info, MemorySegment output) {
    guard(
        DuckCApi.FUNCTION_SET_ERROR,
        info,
        () ->
            find(DuckCApi.FUNCTION_GET_LOCAL_INIT_DATA.number(info), StreamCursor.class)
                .next(
                    find(DuckCApi.FUNCTION_GET_INIT_DATA.number(info), StreamedTable.Scan.class),
                    output));
  }

  private static void destroy(MemorySegment handle) {
    try {
      if (OBJECTS.remove(handle.address()) instanceof AutoCloseable state) {
        state.close();
      }
    } catch (Throwable e) {
      LOG.error("cannot release the state of a streaming scan", e);
    }
  }

  private static void guard(DuckCApi setError, MemorySegment info, Step step) {
    try {
      step.run();
    } catch (Throwable e) {
      try (Arena memory = Arena.ofConfined()) {
        setError.run(info, memory.allocateFrom("cannot stream a table: " + e.getMessage()));
      }
    }
  }
}
