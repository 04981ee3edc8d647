package dev.weir.engine.write.table;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.function.RoundingWatch;
import dev.weir.engine.execution.duckdb.FunctionInstaller;
import dev.weir.engine.execution.statement.RoundedNumerics;
import dev.weir.engine.session.SequenceScope;
import dev.weir.engine.session.WarningScope;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.Identity;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.UserFunctions;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import dev.weir.types.SqlTypeNames;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Validates the default expressions of columns. A default is user SQL that any Iceberg client can
 * store in a table property, and loads evaluate it in DuckDB instances that can access files. It is
 * therefore validated whenever it is used, in an instance without file access. Thread-safe.
 */
public final class DefaultExpressions {
  /** Maximum length of a default expression, in characters. */
  public static final int LENGTH_MAX = 4_096;

  private static final int CACHED_MAX = 2_000;
  private static final String SEQUENCE_SAMPLE = "CAST(1 AS BIGINT)";
  private static final String RULE =
      "A default is a constant, or an expression of constants and functions such as now() or"
          + " uuid(). It cannot refer to columns, tables, parameters or the session.";

  /** Functions whose result depends on the session, which a load does not have. */
  private static final Set<String> SESSION_FUNCTIONS =
      Set.of("current_schema", "current_schemas", "current_database", "current_catalog");

  private record Typed(String expression, String type, @Nullable LogicalType logical) {}

  /** The SQL of the expressions that passed. Starting DuckDB costs more than a small write. */
  private static final Cache<Typed, String> VALID =
      Caffeine.newBuilder().maximumSize(CACHED_MAX).build();

  /** Like {@link #VALID}, by the types of the columns that a condition reads. */
  private static final Cache<Typed, String> CONDITIONS =
      Caffeine.newBuilder().maximumSize(CACHED_MAX).build();

  private DefaultExpressions() {}

  /**
   * Validates an expression and returns it as SQL that can be embedded in a query.
   *
   * @throws WeirException if the expression is not allowed, or its value does not fit the type
   */
  public static String sql(
      String column, Type type, @Nullable LogicalType logical, String expression) {
    try {
      String sql =
          VALID.get(
              new Typed(expression, SqlTypeNames.of(type), logical), DefaultExpressions::validate);
      return SequenceCalls.replaceCalls(
          sql,
          name ->
              "nextval(%s, weir_scope := '%s')"
                  .formatted(SqlText.string(name), SequenceScope.currentId()));
    } catch (WeirException invalid) {
      throw new WeirException(
          invalid.code(),
          "the default of the column " + column + " is invalid: " + invalid.getMessage(),
          invalid.hint() == null ? RULE : invalid.hint(),
          invalid);
    }
  }

  /**
   * Validates an expression like {@link #sql}. In a {@link WarningScope}, it also warns if the
   * value is rounded, because a Stream that uses the default cannot.
   */
  public static void require(
      String column, Type type, @Nullable LogicalType logical, String expression) {
    if (Identity.find(expression).isPresent()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the identity column "
              + column
              + " needs an integer type, and cannot be added to a table or converted",
          "Create a table with such a column, and copy the rows with INSERT … SELECT.");
    }
    var unused = sql(column, type, logical, expression);
    if (RoundedNumerics.mayRound(expression)) {
      WarningScope.find()
          .ifPresent(
              scope -> WarningCode.ROUNDED_VALUE.ofEach(listWarnings(expression)).forEach(scope));
    }
  }

  private static List<String> listWarnings(String expression) {
    List<String> warnings = new CopyOnWriteArrayList<>();
    try (SandboxedDuckDb duck = SandboxedDuckDb.start();
        Statement statement = duck.connection().createStatement();
        RoundingWatch watch = RoundingWatch.open(cause -> warnings.add(cause.warning()))) {
      String sql = duck.parseDefault("SELECT " + enclosed(expression)).selectedSql();
      String sample = SequenceCalls.replaceCalls(sql, _ -> SEQUENCE_SAMPLE);
      var unused =
          new FunctionInstaller(duck.connection().unwrap(DuckDBConnection.class))
              .installFor(sample);
      RoundedNumerics.set(duck.connection(), watch);
      statement.execute("CREATE TABLE probe AS SELECT " + sample + " AS value");
      return warnings;
    } catch (SQLException failure) {
      throw rejected(failure);
    }
  }

  /**
   * Validates the expression that converts a column, and returns it as SQL that can be embedded. It
   * has the limits of a default, but can read the columns of its row.
   */
  public static String conversion(
      List<Types.NestedField> columns, ColumnTypes types, Type type, String expression) {
    try {
      return overRow(rowOf(columns, types), type, expression);
    } catch (WeirException failure) {
      throw invalidConversion(failure);
    }
  }

  /** Like {@link #conversion}, for the condition of a CHECK constraint over the given columns. */
  public static String condition(
      List<Types.NestedField> columns, ColumnTypes types, String expression) {
    try {
      return CONDITIONS.get(
          new Typed(expression, rowOf(columns, types), null),
          typed -> overRow(typed.type(), Types.BooleanType.get(), expression));
    } catch (WeirException cause) {
      throw new WeirException(
          cause.code(),
          "the CHECK constraint is invalid: " + cause.getMessage(),
          "CHECK takes an expression of constants, built-in functions and the columns of one row.",
          cause);
    }
  }

  private static String rowOf(List<Types.NestedField> columns, ColumnTypes types) {
    return columns.stream()
        .map(column -> SqlText.name(column.name()) + " " + types.engineName(column))
        .collect(Collectors.joining(", "));
  }

  private static String overRow(String row, Type type, String expression) {
    try (SandboxedDuckDb duck = SandboxedDuckDb.start();
        Statement statement = duck.connection().createStatement()) {
      requireSingleExpression(expression);
      ParsedStatement parsed = duck.parse("SELECT " + enclosed(expression));
      requireSelfContained(parsed.root(), true);

      for (Expr.Column column : parsed.root().findAll(Expr.Column.class)) {
        // current_user and similar functions parse as column references.
        String name = ColumnReferences.fold(column.path().getLast());
        if ((SESSION_FUNCTIONS.contains(name) || UserFunctions.contains(name))
            && !ColumnReferences.mentions(row, name)) {
          throw notAllowed("the function " + name);
        }
      }
      String sql = parsed.selectedSql();
      var unused =
          new FunctionInstaller(duck.connection().unwrap(DuckDBConnection.class)).installFor(sql);
      statement.execute("CREATE TABLE probe (" + row + ")");
      // A WHERE clause rejects aggregates, window functions and UNNEST.
      statement.execute(
          "FROM probe WHERE CAST(" + sql + " AS " + SqlTypeNames.of(type) + ") IS NULL");
      return sql;
    } catch (SQLException failure) {
      throw rejected(failure);
    }
  }

  private static WeirException invalidConversion(WeirException cause) {
    return new WeirException(
        cause.code(),
        "the conversion is invalid: " + cause.getMessage(),
        "USING takes an expression of constants, built-in functions and the columns of one row.",
        cause);
  }

  // The line break ends a trailing comment, which would otherwise include the parenthesis.
  private static String enclosed(String expression) {
    return "(" + expression + (expression.contains("--") ? "\n)" : ")");
  }

  private static String validate(Typed typed) {
    requireSingleExpression(typed.expression());
    try (SandboxedDuckDb duck = SandboxedDuckDb.start();
        Statement statement = duck.connection().createStatement()) {
      ParsedStatement parsed = duck.parseDefault("SELECT " + enclosed(typed.expression()));
      requireSelfContained(parsed.root(), false);
      String sql = parsed.selectedSql();
      LogicalType logical = typed.logical();
      String sample = SequenceCalls.replaceCalls(sql, _ -> SEQUENCE_SAMPLE);
      if (SequenceCalls.occurIn(sample)) {
        throw notAllowed("nextval without a literal name");
      }
      String stored = logical == null ? sample : logical.encode(sample);
      var unused =
          new FunctionInstaller(duck.connection().unwrap(DuckDBConnection.class))
              .installFor(stored);

      statement.execute("CREATE TABLE probe (value " + typed.type() + ")");
      // A WHERE clause rejects aggregates, window functions and UNNEST. DuckDB's DEFAULT clause
      // would also reject the lambdas in the macros of PostgreSQL's dialect.
      statement.execute("FROM probe WHERE " + sample + " IS NULL");
      statement.execute("INSERT INTO probe SELECT " + stored);
      return sql;
    } catch (SQLException failure) {
      throw rejected(failure);
    }
  }

  private static void requireSingleExpression(String expression) {
    if (expression.length() > LENGTH_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "it is longer than " + LENGTH_MAX + " characters",
          "Use a shorter default, and supply long values in the INSERT.");
    }
    TokenSpan tokens = TokenSpan.of(expression);
    if (!tokens.isBalanced() || tokens.stream().anyMatch(token -> token.isSymbol(';'))) {
      throw new WeirException(ErrorCode.SYNTAX_ERROR, "it is not a single expression", RULE);
    }
  }

  private static void requireSelfContained(Query query, boolean allowsColumns) {
    for (Expr expression : query.findAll(Expr.class)) {
      switch (expression) {
        case Expr.Subquery _ -> throw notAllowed("a subquery");
        case Expr.Parameter _ -> throw notAllowed("a parameter");
        case Expr.Star _, Expr.Positional _ -> throw notAllowed("a column reference");
        case Expr.Column column -> {
          // current_date and similar functions parse as column references.
          String name = String.join(".", column.path());
          if (!allowsColumns && !FunctionPolicy.standard().isVolatile(name)) {
            throw notAllowed("a reference to " + name);
          }
        }
        case Expr.Call call
            when SESSION_FUNCTIONS.contains(call.name()) || UserFunctions.contains(call.name()) ->
            throw notAllowed("the function " + call.name());
        default -> {} // Depends only on its children, which are also checked.
      }
    }
  }

  private static WeirException notAllowed(String construct) {
    return new WeirException(ErrorCode.STATEMENT_NOT_SUPPORTED, "it contains " + construct, RULE);
  }

  private static WeirException rejected(SQLException failure) {
    String message = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    String cause =
        message.substring(message.indexOf(':') + 1).strip().replace("WHERE clause", "it");
    if (message.startsWith("Out of Memory")) {
      return new WeirException(ErrorCode.VALUE_ERROR, "its value is too large", RULE, failure);
    }
    return message.startsWith("Binder") || message.startsWith("Catalog")
        ? new WeirException(ErrorCode.STATEMENT_NOT_SUPPORTED, cause, RULE, failure)
        : new WeirException(
            ErrorCode.VALUE_ERROR, cause, "Use a value of the column's type.", failure);
  }
}
