package dev.weir.engine.dialect.query;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import dev.weir.engine.execution.duckdb.FunctionInstaller;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** A PostgreSQL database and a DuckDB instance with the same table, for comparing their results. */
final class TestingEngines implements AutoCloseable {
  private static final Set<String> INEXACT = Set.of("numeric", "float8", "float4");
  private static final BigDecimal TOLERANCE = new BigDecimal("1e-12");
  private static final Map<String, String> TYPES =
      Map.ofEntries(
          Map.entry("smallint", "int2"),
          Map.entry("integer", "int4"),
          Map.entry("bigint", "int8"),
          Map.entry("hugeint", "numeric"),
          Map.entry("decimal", "numeric"),
          Map.entry("float", "float4"),
          Map.entry("double", "float8"),
          Map.entry("boolean", "bool"),
          Map.entry("varchar", "text"),
          Map.entry("bpchar", "text"),
          Map.entry("blob", "bytea"),
          Map.entry("jsonb", "json"),
          Map.entry("timestamp with time zone", "timestamptz"));

  /** The columns and rows of a query in PostgreSQL's notation, or else its error. */
  record Result(
      List<String> names,
      List<String> types,
      List<List<@Nullable String>> rows,
      @Nullable String error) {
    static Result of(Exception failure) {
      return new Result(List.of(), List.of(), List.of(), failure.getMessage());
    }

    /** Describes how this differs from PostgreSQL's result. Numbers must agree to 12 digits. */
    List<String> differences(Result expected, boolean typed) {
      if (error != null || expected.error != null) {
        return List.of("Weir: " + error + "; PostgreSQL: " + expected.error);
      }
      if (!names.equals(expected.names) || rows.size() != expected.rows.size()) {
        return List.of(names + " " + rows + " instead of " + expected.names + " " + expected.rows);
      }
      List<String> found = new ArrayList<>();
      for (int i = 0; i < names.size(); i++) {
        String type = expected.types.get(i);
        if (typed && !types.get(i).equals(type)) {
          found.add("column " + (i + 1) + ": " + types.get(i) + " instead of " + type);
        }
        for (int row = 0; row < rows.size(); row++) {
          String value = rows.get(row).get(i);
          String other = expected.rows.get(row).get(i);
          if (!Objects.equals(value, other)
              && !(INEXACT.contains(type) && isClose(value, other, type))) {
            found.add("column " + (i + 1) + ": " + value + " instead of " + other);
          }
        }
      }
      return found;
    }

    private static boolean isClose(@Nullable String value, @Nullable String other, String type) {
      if (value == null || other == null || !(value + other).matches("[-+.eE\\d]+")) {
        return false;
      }
      if (type.equals("float4")) {
        return Float.valueOf(value).equals(Float.valueOf(other));
      }
      BigDecimal expected = new BigDecimal(other);
      return new BigDecimal(value)
              .subtract(expected)
              .abs()
              .compareTo(expected.abs().max(BigDecimal.ONE).multiply(TOLERANCE))
          <= 0;
    }
  }

  private final TestingPostgresDatabase database = TestingPostgresDatabase.create();
  private final Connection postgres = database.connect();
  private final DuckDBConnection duck =
      DriverManager.getConnection("jdbc:duckdb:").unwrap(DuckDBConnection.class);
  private final FunctionInstaller installer = new FunctionInstaller(duck);
  private final SyntaxConverter converter = this::convert;
  private final List<String> warnings = new ArrayList<>();
  private final PostgresRewriter rewriter =
      new PostgresRewriter(converter).reportingTo(warnings::add);
  private final StatementParser parser = new StatementParser(converter, FunctionPolicy.standard());

  TestingEngines() throws SQLException {
    String setup =
        "SET TimeZone = 'America/New_York';" + BundledResources.text(getClass(), "table.sql");
    execute(postgres, setup.replace(" text,", " text COLLATE \"C\","));
    execute(duck, "SET threads = 1;" + setup.replace("jsonb", "json"));
  }

  PostgresRewriter rewriter() {
    return rewriter;
  }

  /** Returns the SQL that Weir would pass to DuckDB, whose macros are then defined. */
  String prepare(String sql) throws SQLException {
    warnings.clear();
    String rewritten = parser.parse(rewriter.rewriteQuery(sql)).text().text();
    installer.installFor(rewritten);
    return rewritten;
  }

  /** Returns the warnings of the last query on Weir. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  DuckDBConnection duck() {
    return duck;
  }

  Result onPostgres(String sql) {
    try (Statement statement = postgres.createStatement()) {
      statement.setEscapeProcessing(false);
      try (ResultSet rows = statement.executeQuery(sql)) {
        return read(rows.getMetaData(), rows);
      }
    } catch (SQLException e) {
      return Result.of(e);
    }
  }

  Result onWeir(String sql) {
    try (Statement statement = duck.createStatement();
        Statement formatter = duck.createStatement()) {
      String rewritten = prepare(sql);
      try (ResultSet rows = statement.executeQuery(rewritten)) {
        ResultSetMetaData columns = rows.getMetaData();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
          // The driver formats these types in its own way.
          if (columns.getColumnTypeName(i).matches("INTERVAL|BLOB|TIME.*|.*]")) {
            String texts = "SELECT pg_op_text(COLUMNS(*)) FROM (" + rewritten + ")";
            installer.installFor(texts);
            return read(columns, formatter.executeQuery(texts));
          }
        }
        return read(columns, rows);
      }
    } catch (SQLException | WeirException e) {
      return Result.of(e);
    }
  }

  @Override
  public void close() throws SQLException {
    duck.close();
    postgres.close();
    database.close();
  }

  private static Result read(ResultSetMetaData columns, ResultSet rows) throws SQLException {
    Result result = new Result(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), null);
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      result.names().add(columns.getColumnLabel(i));
      String type = columns.getColumnTypeName(i).toLowerCase(Locale.ROOT);
      String element = type.replaceAll("^_|\\(.*\\)|\\[]", "");
      result
          .types()
          .add(TYPES.getOrDefault(element, element) + (type.matches("_.*|.*]") ? "[]" : ""));
    }
    while (rows.next()) {
      List<@Nullable String> row = new ArrayList<>();
      for (int i = 0; i < result.names().size(); i++) {
        String value = rows.getString(i + 1);
        row.add(
            value != null && result.types().get(i).equals("bool") ? value.substring(0, 1) : value);
      }
      result.rows().add(row);
    }
    return result;
  }

  private String convert(String query, String input) {
    try {
      return SyntaxConverter.run(duck, query, input);
    } catch (SQLException e) {
      throw new IllegalStateException(input, e);
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
