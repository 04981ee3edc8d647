package dev.weir.engine.execution.duckdb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BOOLEAN;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.duckdb.DuckDBBindings;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBPreparedStatement;

/**
 * The functions of DuckDB's C API that {@code StreamFunction} and {@link LiveRowFunction} need. The
 * JDBC driver's library exports them, but its Java API for table functions copies every value and
 * lacks nested types. Each constant is the function {@code duckdb_<name>} of {@code duckdb.h}. Must
 * not be used before the driver has loaded its library.
 */
@SuppressWarnings("ImmutableEnumChecker") // Method handles are immutable.
public enum DuckCApi {
  BIND_ADD_RESULT_COLUMN(procedure(ADDRESS, ADDRESS, ADDRESS)),
  BIND_GET_PARAMETER(function(ADDRESS, ADDRESS, JAVA_LONG)),
  BIND_SET_BIND_DATA(procedure(ADDRESS, JAVA_LONG, ADDRESS)),
  BIND_SET_CARDINALITY(procedure(ADDRESS, JAVA_LONG, JAVA_BOOLEAN)),
  BIND_SET_ERROR(procedure(ADDRESS, ADDRESS)),
  COLUMN_LOGICAL_TYPE(function(ADDRESS, ADDRESS, JAVA_LONG)),
  CREATE_SCALAR_FUNCTION(function(ADDRESS)),
  CREATE_TABLE_FUNCTION(function(ADDRESS)),
  DATA_CHUNK_GET_SIZE(function(JAVA_LONG, ADDRESS)),
  DATA_CHUNK_GET_VECTOR(function(ADDRESS, ADDRESS, JAVA_LONG)),
  DATA_CHUNK_SET_SIZE(procedure(ADDRESS, JAVA_LONG)),
  DESTROY_DATA_CHUNK(procedure(ADDRESS)),
  DESTROY_LOGICAL_TYPE(procedure(ADDRESS)),
  DESTROY_SCALAR_FUNCTION(procedure(ADDRESS)),
  DESTROY_TABLE_FUNCTION(procedure(ADDRESS)),
  DESTROY_VALUE(procedure(ADDRESS)),
  FETCH_CHUNK(function(ADDRESS, resultLayout())),
  FUNCTION_GET_LOCAL_INIT_DATA(function(JAVA_LONG, ADDRESS)),
  FUNCTION_GET_INIT_DATA(function(JAVA_LONG, ADDRESS)),
  FUNCTION_SET_ERROR(procedure(ADDRESS, ADDRESS)),
  GET_INT64(function(JAVA_LONG, ADDRESS)),
  INIT_GET_BIND_DATA(function(JAVA_LONG, ADDRESS)),
  INIT_GET_COLUMN_COUNT(function(JAVA_LONG, ADDRESS)),
  INIT_GET_COLUMN_INDEX(function(JAVA_LONG, ADDRESS, JAVA_LONG)),
  INIT_SET_ERROR(procedure(ADDRESS, ADDRESS)),
  INIT_SET_INIT_DATA(procedure(ADDRESS, JAVA_LONG, ADDRESS)),
  INIT_SET_MAX_THREADS(procedure(ADDRESS, JAVA_LONG)),
  RESULT_ERROR(function(ADDRESS, ADDRESS)),
  SCALAR_FUNCTION_ADD_PARAMETER(procedure(ADDRESS, ADDRESS)),
  SCALAR_FUNCTION_SET_ERROR(procedure(ADDRESS, ADDRESS)),
  SCALAR_FUNCTION_SET_FUNCTION(procedure(ADDRESS, ADDRESS)),
  SCALAR_FUNCTION_SET_NAME(procedure(ADDRESS, ADDRESS)),
  SCALAR_FUNCTION_SET_RETURN_TYPE(procedure(ADDRESS, ADDRESS)),
  TABLE_FUNCTION_ADD_PARAMETER(procedure(ADDRESS, ADDRESS)),
  TABLE_FUNCTION_SET_BIND(procedure(ADDRESS, ADDRESS)),
  TABLE_FUNCTION_SET_FUNCTION(procedure(ADDRESS, ADDRESS)),
  TABLE_FUNCTION_SET_INIT(procedure(ADDRESS, ADDRESS)),
  TABLE_FUNCTION_SET_LOCAL_INIT(procedure(ADDRESS, ADDRESS)),
  TABLE_FUNCTION_SET_NAME(procedure(ADDRESS, ADDRESS)),
  TABLE_FUNCTION_SUPPORTS_PROJECTION_PUSHDOWN(procedure(ADDRESS, JAVA_BOOLEAN)),
  VECTOR_GET_DATA(function(ADDRESS, ADDRESS)),
  VECTOR_REFERENCE_VECTOR(procedure(ADDRESS, ADDRESS));

  private final MethodHandle handle;

  DuckCApi(FunctionDescriptor signature) {
    String symbol = "duckdb_" + name().toLowerCase(Locale.ROOT);
    MethodHandle exact =
        Linker.nativeLinker()
            .downcallHandle(SymbolLookup.loaderLookup().findOrThrow(symbol), signature);
    this.handle =
        exact
            .asType(exact.type().generic())
            .asSpreader(Object[].class, exact.type().parameterCount());
  }

  private static FunctionDescriptor procedure(MemoryLayout... parameters) {
    return FunctionDescriptor.ofVoid(parameters);
  }

  private static FunctionDescriptor function(MemoryLayout result, MemoryLayout... parameters) {
    return FunctionDescriptor.of(result, parameters);
  }

  /** Returns the layout of {@code duckdb_result}: three counts and three pointers. */
  private static MemoryLayout resultLayout() {
    return MemoryLayout.structLayout(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, ADDRESS, ADDRESS);
  }

  /** Calls a function that returns nothing. */
  public void run(Object... arguments) {
    Object ignored = invoke(arguments);
  }

  /** Calls a function that returns an integer. */
  public long number(Object... arguments) {
    return (Long) invoke(arguments);
  }

  /** Calls a function that returns a pointer. */
  public MemorySegment pointer(Object... arguments) {
    return (MemorySegment) invoke(arguments);
  }

  /** Calls a {@code destroy} function, which takes the address of the pointer. */
  public void destroy(MemorySegment object) {
    try (Arena memory = Arena.ofConfined()) {
      run(memory.allocateFrom(ADDRESS, object));
    }
  }

  private Object invoke(Object[] arguments) {
    try {
      return (Object) handle.invokeExact(arguments);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected checked exception from a native call", e);
    }
  }

  /** Returns a function pointer to a static method of the class of {@code owner}. */
  public static MemorySegment callback(
      MethodHandles.Lookup owner, String name, FunctionDescriptor signature) {
    try {
      MethodHandle method = owner.findStatic(owner.lookupClass(), name, signature.toMethodType());
      return Linker.nativeLinker().upcallStub(method, signature, Arena.global());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("no callback named " + name, e);
    }
  }

  /** Returns the {@code duckdb_logical_type} of each column. The caller must destroy them. */
  public static List<MemorySegment> types(DuckDBConnection connection, String query, int columns)
      throws SQLException {
    try (DuckDBPreparedStatement statement = connection.prepare(query);
        DuckDBChunkedResult result = statement.query()) {
      List<MemorySegment> types = new ArrayList<>();
      for (long column = 0; column < columns; column++) {
        types.add(COLUMN_LOGICAL_TYPE.pointer(resultOf(result), column));
      }
      return types;
    }
  }

  /** Returns the {@code duckdb_result} of a JDBC result. It is valid until the result is closed. */
  public static MemorySegment resultOf(DuckDBChunkedResult result) {
    return MemorySegment.ofBuffer(reference(result, "resultRef"))
        .reinterpret(resultLayout().byteSize());
  }

  /**
   * Registers a {@code duckdb_<kind>_function} with the connection's database. Only the driver can
   * convert its connection to a {@code duckdb_connection}.
   */
  public static void register(DuckDBConnection connection, String kind, MemorySegment function) {
    try {
      Method register =
          DuckDBBindings.class.getDeclaredMethod(
              "duckdb_register_" + kind + "_function", ByteBuffer.class, ByteBuffer.class);
      register.setAccessible(true);
      if ((int) register.invoke(null, reference(connection, "connRef"), function.asByteBuffer())
          != 0) {
        throw new IllegalStateException("DuckDB rejected a function");
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot register a function with DuckDB", e);
    }
  }

  private static ByteBuffer reference(Object owner, String name) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return (ByteBuffer) field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the DuckDB driver has no field " + name, e);
    }
  }
}
