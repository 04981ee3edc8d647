package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.function.FunctionLibrary;
import dev.weir.engine.dialect.function.JavaFunction;
import dev.weir.engine.dialect.function.JavaFunctions;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBDriver;
import org.duckdb.DuckDBFunctions;
import org.duckdb.DuckDBReadableVector;
import org.duckdb.DuckDBScalarFunctionBuilder;
import org.duckdb.DuckDBWritableVector;

/**
 * Defines the functions of the {@link FunctionLibrary} in a DuckDB instance on first use, because
 * each takes a millisecond or more. Several installers may serve one instance. Thread-safe.
 */
public final class FunctionInstaller {
  private static final Object LOCK = new Object();
  private static final Duration VECTOR_TIME_MAX = Duration.ofSeconds(30);

  private final DuckDBConnection database;
  private final Duration vectorTimeMax;
  private final Set<String> installed = ConcurrentHashMap.newKeySet();

  /**
   * @param database any open connection to the instance; no statement runs on it
   */
  public FunctionInstaller(DuckDBConnection database) {
    this(database, VECTOR_TIME_MAX);
  }

  /**
   * Creates an installer with another time limit for one vector of rows. DuckDB notices a
   * cancellation only between vectors.
   */
  public FunctionInstaller(DuckDBConnection database, Duration vectorTimeMax) {
    this.database = database;
    this.vectorTimeMax = vectorTimeMax;
  }

  /** Defines functions, and those that they call. */
  public void install(Collection<String> names) throws SQLException {
    if (installed.containsAll(names)) {
      return;
    }
    synchronized (LOCK) {
      try (DuckDBConnection connection = database.duplicate()) {
        for (String name : names) {
          install(connection, name);
        }
      }
    }
  }

  /**
   * Defines the functions that a text of SQL calls.
   *
   * @return whether it calls any
   */
  public boolean installFor(String sql) throws SQLException {
    Set<String> names = calledIn(sql);
    install(names);
    return !names.isEmpty();
  }

  private void install(DuckDBConnection connection, String name) throws SQLException {
    if (installed.contains(name)) {
      return;
    }
    JavaFunction function = name.startsWith("weir_") ? JavaFunctions.find(name) : null;
    if (function != null) {
      register(connection, function, vectorTimeMax);
    }
    for (String definition : FunctionLibrary.definitions(name)) {
      for (String called : calledIn(definition)) {
        if (!called.equals(name)) {
          install(connection, called);
        }
      }
      DuckEngine.execute(connection, definition.replaceFirst("MACRO", "MACRO IF NOT EXISTS"));
    }
    installed.add(name);
  }

  private static Set<String> calledIn(String sql) {
    Set<String> names = new HashSet<>();
    SqlLexer lexer = new SqlLexer(sql);
    for (Token token = lexer.next(); token.kind() != Token.Kind.END; ) {
      Token next = lexer.next();
      if (token.isName() && next.isSymbol('(')) {
        String name = token.value().toLowerCase(Locale.ROOT);
        if (!FunctionLibrary.definitions(name).isEmpty()
            || (name.startsWith("weir_") && JavaFunctions.find(name) != null)) {
          names.add(name);
        }
      }
      token = next;
    }
    return names;
  }

  /** Registers a function behind a macro that keeps long strings out of the Java heap. */
  private static void register(DuckDBConnection connection, JavaFunction function, Duration timeMax)
      throws SQLException {
    String name = function.name() + "_java";
    if (!isRegistered(connection, name, function.parameters().size())) {
      try (DuckDBScalarFunctionBuilder builder = DuckDBFunctions.scalarFunction()) {
        for (JavaFunction.Type type : function.parameters()) {
          builder.withParameter(DuckDBColumnType.valueOf(type.name()));
        }
        builder
            .withName(name)
            .withReturnType(DuckDBColumnType.valueOf(function.result().name()))
            .withVectorizedFunction((input, output) -> evaluate(function, input, output, timeMax))
            .register(connection);
      }
      // The driver retains every function ever registered, even for closed databases.
      DuckDBDriver.clearFunctionsRegistry();
    }
    List<String> parameters = new ArrayList<>();
    List<String> arguments = new ArrayList<>();
    for (JavaFunction.Type type : function.parameters()) {
      String parameter = "a" + parameters.size();
      parameters.add(parameter);
      arguments.add(
          type == JavaFunction.Type.VARCHAR
              ? "left(" + parameter + ", " + (JavaFunction.ARGUMENT_LENGTH_MAX + 1) + ")"
              : parameter + "::" + type);
    }
    DuckEngine.execute(
        connection,
        "CREATE MACRO IF NOT EXISTS %s(%s) AS %s(%s)"
            .formatted(
                function.name(),
                String.join(", ", parameters),
                name,
                String.join(", ", arguments)));
  }

  /** Other statements may be calling a registered function, so it must not be replaced. */
  private static boolean isRegistered(DuckDBConnection connection, String name, int count) {
    String nulls = String.join(", ", Collections.nCopies(count, "NULL"));
    try {
      DuckEngine.execute(connection, "SELECT " + name + "(" + nulls + ")");
      return true;
    } catch (SQLException unknownFunction) {
      return false;
    }
  }

  private static void evaluate(
      JavaFunction function,
      DuckDBDataChunkReader input,
      DuckDBWritableVector output,
      Duration timeMax) {
    long deadline = System.nanoTime() + timeMax.toNanos();
    DuckDBReadableVector[] vectors = new DuckDBReadableVector[function.parameters().size()];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = input.vector(i);
    }
    Object[] values = new Object[vectors.length];
    JavaFunction.Arguments arguments = index -> values[index];
    for (long row = 0; row < input.rowCount(); row++) {
      if (row % 8 == 7 && System.nanoTime() - deadline > 0) {
        throw new FunctionException(
            FunctionException.LIMIT_EXCEEDED,
            "a function needs more than %d s for %d rows"
                .formatted(timeMax.toSeconds(), input.rowCount()),
            "Use one of DuckDB's own functions for long values.");
      }
      Object result =
          read(function, vectors, row, values) ? function.body().apply(arguments) : null;
      switch (result) {
        case null -> output.setNull(row);
        case String text -> output.setString(row, text);
        case Double number -> output.setDouble(row, number);
        default -> output.setLong(row, ((Number) result).longValue());
      }
    }
  }

  /** Reads the arguments of one row, and returns false if one is NULL. */
  private static boolean read(
      JavaFunction function, DuckDBReadableVector[] vectors, long row, Object[] values) {
    for (int i = 0; i < vectors.length; i++) {
      if (vectors[i].isNull(row)) {
        return false;
      }
      values[i] =
          switch (function.parameters().get(i)) {
            case VARCHAR -> requireShort(vectors[i].getString(row));
            case BIGINT -> vectors[i].getLong(row);
            case DOUBLE -> vectors[i].getDouble(row);
          };
    }
    return true;
  }

  private static String requireShort(String text) {
    if (text.length() > JavaFunction.ARGUMENT_LENGTH_MAX) {
      throw new FunctionException(
          FunctionException.LIMIT_EXCEEDED,
          "an argument is longer than " + JavaFunction.ARGUMENT_LENGTH_MAX + " characters",
          "Use one of DuckDB's own functions for longer values.");
    }
    return text;
  }
}
