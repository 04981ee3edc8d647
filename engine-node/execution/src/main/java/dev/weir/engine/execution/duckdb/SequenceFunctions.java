package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.session.SequenceScope;
import dev.weir.engine.session.Sequences;
import dev.weir.sql.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBDriver;
import org.duckdb.DuckDBFunctions;
import org.duckdb.DuckDBScalarFunctionBuilder;
import org.duckdb.DuckDBWritableVector;
import org.jspecify.annotations.Nullable;

/**
 * Replaces DuckDB's sequence functions with macros that call a {@link SequenceScope}. The scope's
 * ID is a variable of the connection. A default passes it as an argument instead, because a load
 * has no session. Stateless.
 */
public final class SequenceFunctions {
  private static final String MACROS =
      """
      CREATE MACRO nextval(name, weir_scope := NULL) AS
        weir_sequence(coalesce(left(weir_scope, 36), getvariable('weir_scope'), ''), 'nextval', left(name::VARCHAR, 4096), 0, true);
      CREATE MACRO currval(name) AS
        weir_sequence(coalesce(getvariable('weir_scope'), ''), 'currval', left(name::VARCHAR, 4096), 0, true);
      CREATE MACRO setval(name, n, is_called := true) AS
        weir_sequence(coalesce(getvariable('weir_scope'), ''), 'setval', left(name::VARCHAR, 4096), n::BIGINT, is_called::BOOLEAN);
      CREATE MACRO weir_null_identity(name) AS error('the column ' || name || ' cannot be NULL (SQLSTATE 23502)'
        || chr(10) || 'Omit the column or write DEFAULT to generate a value.')""";

  private SequenceFunctions() {}

  static void define(DuckDBConnection connection) throws SQLException {
    try (DuckDBScalarFunctionBuilder builder = DuckDBFunctions.scalarFunction()) {
      builder
          .withName("weir_sequence")
          .withParameters(
              DuckDBColumnType.VARCHAR,
              DuckDBColumnType.VARCHAR,
              DuckDBColumnType.VARCHAR,
              DuckDBColumnType.BIGINT,
              DuckDBColumnType.BOOLEAN)
          .withReturnType(DuckDBColumnType.BIGINT)
          .withVolatile()
          .withVectorizedFunction(SequenceFunctions::evaluate)
          .register(connection);
    }
    // The driver retains every function ever registered, even for closed databases.
    DuckDBDriver.clearFunctionsRegistry();
    DuckEngine.execute(connection, MACROS);
  }

  public static void setScope(Connection connection, String id) throws SQLException {
    DuckEngine.execute(connection, "SET VARIABLE weir_scope = " + SqlText.string(id));
  }

  /** Makes one call for consecutive rows with equal arguments. */
  private static void evaluate(DuckDBDataChunkReader input, DuckDBWritableVector output) {
    int row = 0;
    while (row < input.rowCount()) {
      Sequences.Call call = read(input, row);
      if (call == null) {
        output.setNull(row++);
        continue;
      }
      int end = row + 1;
      while (end < input.rowCount() && call.equals(read(input, end))) {
        end++;
      }
      for (long value : call(input.vector(0).getString(row), call, end - row)) {
        output.setLong(row++, value);
      }
    }
  }

  private static List<Long> call(String scope, Sequences.Call call, int rows) {
    try {
      return SequenceScope.evaluate(scope, call, rows);
    } catch (WeirException e) {
      // An open scope replaces this error with the original.
      throw new FunctionException(
          FunctionException.NOT_SUPPORTED, String.valueOf(e.getMessage()), e.hint());
    }
  }

  /** Returns null if an argument is NULL. */
  private static Sequences.@Nullable Call read(DuckDBDataChunkReader input, int row) {
    return input.vector(2).isNull(row) || input.vector(3).isNull(row) || input.vector(4).isNull(row)
        ? null
        : new Sequences.Call(
            input.vector(1).getString(row),
            input.vector(2).getString(row),
            input.vector(3).getLong(row),
            input.vector(4).getBoolean(row));
  }
}
