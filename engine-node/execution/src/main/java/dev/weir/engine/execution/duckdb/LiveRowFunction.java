package dev.weir.engine.execution.duckdb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The DuckDB function {@code weir_is_live(handle, position)}, which is false for the positions in a
 * {@link DeleteBitmap}. Statements cannot call it, because it is not in the allow-list of
 * functions. Thread-safe.
 */
public final class LiveRowFunction {
  /** The function's name in SQL. */
  private static final String NAME = "weir_is_live";

  /** The message of the function's only error. */
  static final String FAILURE = "cannot read the node's cached bitmap of deleted rows";

  private static final Logger LOG = LoggerFactory.getLogger(LiveRowFunction.class);
  private static final int VECTOR_ROWS = 2_048;
  private static final byte[] ALL_LIVE = new byte[VECTOR_ROWS];

  static {
    Arrays.fill(ALL_LIVE, (byte) 1);
  }

  private static final ThreadLocal<LiveRowFunction> OF_THREAD =
      ThreadLocal.withInitial(LiveRowFunction::new);

  private static @Nullable MemorySegment callback;

  // Vectors are copied to arrays, because access to a MemorySegment is slow until C2 compiles it.
  private final long[] handles = new long[VECTOR_ROWS];
  private final long[] positions = new long[VECTOR_ROWS];
  private final byte[] live = new byte[VECTOR_ROWS];

  private LiveRowFunction() {}

  /** Returns a call with two integer expressions, which must never be NULL. */
  public static String call(String handle, String position) {
    return NAME + "(" + handle + ", " + position + ")";
  }

  /**
   * Returns a query for the live rows of a FROM item.
   *
   * <p>DuckDB pushes no condition that can fail, such as this function, through a projection. The
   * inner projection thus keeps this filter off the scan. The outer projection keeps deleted rows
   * from the caller's fallible conditions; the others reach the scan. A volatile function would
   * have the same effect, but make correlated subqueries quadratic.
   *
   * @param names the names that the columns have
   */
  public static String select(
      String columns, List<String> names, String from, String handle, String position) {
    String bitmap = unusedName("delete_bitmap", names);
    String row = unusedName("row_position", names);
    return "SELECT * EXCLUDE (%1$s, %2$s) FROM (SELECT %3$s, %4$s AS %1$s, %5$s AS %2$s FROM %6$s) WHERE %7$s"
        .formatted(bitmap, row, columns, handle, position, from, call(bitmap, row));
  }

  /**
   * Returns the options of the {@code read_parquet} below {@link #select}. DuckDB assumes that a
   * fifth of the rows pass the filter, and would order joins as if the table were that small.
   */
  public static String scanOptions(long rows) {
    return ", explicit_cardinality = " + 5 * rows;
  }

  /** Replaces the call of {@link #select} in a condition of a plan with a description. */
  public static String describeIn(String condition) {
    return condition.replaceAll(NAME + "\\([^()]*\\)", "row is not deleted");
  }

  private static String unusedName(String name, List<String> names) {
    return names.stream().anyMatch(name::equalsIgnoreCase) ? unusedName(name + "_", names) : name;
  }

  /** Adds the function to the connection's database. */
  public static synchronized void register(DuckDBConnection connection) throws SQLException {
    if (callback == null) {
      callback =
          DuckCApi.callback(
              MethodHandles.lookup(),
              "evaluate",
              FunctionDescriptor.ofVoid(ADDRESS, ADDRESS, ADDRESS));
    }
    List<MemorySegment> types = DuckCApi.types(connection, "SELECT 0::BIGINT, true", 2);
    MemorySegment function = DuckCApi.CREATE_SCALAR_FUNCTION.pointer();
    try (Arena memory = Arena.ofConfined()) {
      DuckCApi.SCALAR_FUNCTION_SET_NAME.run(function, memory.allocateFrom(NAME));
      DuckCApi.SCALAR_FUNCTION_ADD_PARAMETER.run(function, types.getFirst());
      DuckCApi.SCALAR_FUNCTION_ADD_PARAMETER.run(function, types.getFirst());
      DuckCApi.SCALAR_FUNCTION_SET_RETURN_TYPE.run(function, types.getLast());
      DuckCApi.SCALAR_FUNCTION_SET_FUNCTION.run(function, callback);
      DuckCApi.register(connection, "scalar", function);
    } finally {
      DuckCApi.DESTROY_SCALAR_FUNCTION.destroy(function);
      types.forEach(DuckCApi.DESTROY_LOGICAL_TYPE::destroy);
    }
  }

  /** Must not throw: an exception that reaches native code ends the process. */
  @SuppressWarnings("UnusedMethod") // DuckDB calls it.
  private static void evaluate(MemorySegment info, MemorySegment input, MemorySegment output) {
    try {
      OF_THREAD.get().evaluateVector(input, output);
    } catch (Throwable e) {
      try (Arena memory = Arena.ofConfined()) {
        DuckCApi.SCALAR_FUNCTION_SET_ERROR.run(info, memory.allocateFrom(FAILURE));
      }
      if (e instanceof Exception) {
        LOG.warn(FAILURE, e);
      }
    }
  }

  private void evaluateVector(MemorySegment input, MemorySegment output) {
    int rows = Math.toIntExact(DuckCApi.DATA_CHUNK_GET_SIZE.number(input));
    read(input, 0, handles, rows);
    read(input, 1, positions, rows);
    boolean range = isRange(rows);
    int row = 0;
    while (row < rows) {
      row = range ? testRange(row, rows) : testPage(row, rows);
    }
    MemorySegment result = DuckCApi.VECTOR_GET_DATA.pointer(output).reinterpret(rows);
    MemorySegment.copy(live, 0, result, JAVA_BYTE, 0, rows);
  }

  /** Returns whether the rows are adjacent in one file, as in a scan without conditions. */
  private boolean isRange(int rows) {
    long[] values = positions;
    long first = values[0];
    for (int row = rows - 1; row > 0; row--) {
      if (values[row] != first + row) {
        return false;
      }
    }
    return rows > 0 && Arrays.equals(handles, 0, rows - 1, handles, 1, rows);
  }

  /** Like {@link #testPage} for adjacent rows. Visits only the deleted rows. */
  private int testRange(int first, int rows) {
    long page = positions[first] >>> BitmapFile.PAGE_SHIFT;
    long[] words = DeleteBitmap.page(handles[first], page);
    int end = (int) Math.min(rows, ((page + 1) << BitmapFile.PAGE_SHIFT) - positions[0]);
    System.arraycopy(ALL_LIVE, first, live, first, end - first);
    for (int row = first; row < end; row += Long.SIZE - (int) (positions[row] % Long.SIZE)) {
      long word = words[BitmapFile.wordOf(positions[row])] >>> positions[row];
      for (; word != 0; word &= word - 1) {
        int deleted = row + Long.numberOfTrailingZeros(word);
        if (deleted < end) {
          live[deleted] = 0;
        }
      }
    }
    return end;
  }

  /** Tests consecutive rows that belong to one page, and returns the index of the next row. */
  private int testPage(int first, int rows) {
    long handle = handles[first];
    long page = positions[first] >>> BitmapFile.PAGE_SHIFT;
    long[] words = DeleteBitmap.page(handle, page);
    for (int row = first; row < rows; row++) {
      long position = positions[row];
      if (handles[row] != handle || position >>> BitmapFile.PAGE_SHIFT != page) {
        return row;
      }
      live[row] = (byte) (~(words[BitmapFile.wordOf(position)] >>> position) & 1);
    }
    return rows;
  }

  private static void read(MemorySegment input, long column, long[] values, int rows) {
    MemorySegment data =
        DuckCApi.VECTOR_GET_DATA.pointer(DuckCApi.DATA_CHUNK_GET_VECTOR.pointer(input, column));
    MemorySegment.copy(data.reinterpret((long) rows * Long.BYTES), JAVA_LONG, 0, values, 0, rows);
  }
}
