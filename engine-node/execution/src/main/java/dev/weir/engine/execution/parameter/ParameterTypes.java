package dev.weir.engine.execution.parameter;

import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.TypeGuess;
import dev.weir.sql.EditedText;
import dev.weir.sql.Token.Kind;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Infers the SQL types of a query's parameters. DuckDB infers the type in {@code id = ?} but not in
 * {@code ? + 1}, and stops at the first parameter whose type it cannot infer. This class guesses a
 * type with which the query binds, casts that parameter to it, and repeats the inference.
 * Stateless.
 */
public final class ParameterTypes {
  private static final String TEXT = "VARCHAR";
  private static final String NUMBER = "DOUBLE";
  private static final String TIME = "TIMESTAMP";
  private static final String NUMERIC = "DECIMAL(38,18)";

  /**
   * Marks a parameter of +, - or %, or an appended one, in a translation from PostgreSQL's dialect.
   */
  private static final String ADDEND = "pg_op_addend(";

  /**
   * Maximum number of parameter types to guess, because each guess prepares the statement several
   * times. Any remaining parameters are treated as VARCHAR.
   */
  private static final int GUESSES_MAX = 50;

  /** Collects the guesses of all queries from which a statement's description is composed. */
  private static final ScopedValue<Map<Integer, TypeGuess>> GUESSES = ScopedValue.newInstance();

  /**
   * @param guesses the types that DuckDB did not infer, by one-based parameter number
   */
  private record Inference(List<String> types, Map<Integer, String> guesses) {}

  private ParameterTypes() {}

  /**
   * Infers the parameter types.
   *
   * @param known types that are already known, by one-based parameter number
   * @return the type of each parameter, in order
   */
  public static List<String> find(
      DuckDBConnection connection, String sql, Map<Integer, String> known) throws SQLException {
    return inferAll(connection, sql, known).types();
  }

  /** Describes a statement, and adds the guesses that {@link #findForClient} makes meanwhile. */
  public static StatementDescription describeWithGuesses(Supplier<StatementDescription> describer) {
    Map<Integer, TypeGuess> guesses = new TreeMap<>();
    return ScopedValue.where(GUESSES, guesses).call(describer::get).withGuesses(guesses);
  }

  /**
   * Like {@link #find}, and reports the guesses to an enclosing {@link #describeWithGuesses}.
   *
   * @param written maps the number of a parameter to its number in the client's statement
   */
  public static List<String> findForClient(
      DuckDBConnection connection, String sql, Map<Integer, String> known, IntUnaryOperator written)
      throws SQLException {
    Inference inference = inferAll(connection, sql, known);
    if (GUESSES.isBound()) {
      new GuessedTypes(connection, sql, known, inference.guesses())
          .assess()
          .forEach((number, guess) -> GUESSES.get().put(written.applyAsInt(number), guess));
    }
    return inference.types();
  }

  private static Inference inferAll(
      DuckDBConnection connection, String sql, Map<Integer, String> known) throws SQLException {
    ListParameters lists = ListParameters.of(numbered(sql), known.keySet());
    if (!lists.isEmpty()) {
      try {
        Map<Integer, String> all = new HashMap<>(known);
        all.putAll(lists.types(findScalars(connection, lists.asComparisons(), known).types()));
        return findScalars(connection, sql, all);
      } catch (SQLException otherMeaning) {
        // The statement may still be valid with other types.
      }
    }
    return findScalars(connection, sql, known);
  }

  private static String numbered(String sql) {
    return replaceParameters(sql, number -> "$" + number);
  }

  private static Inference findScalars(
      DuckDBConnection connection, String sql, Map<Integer, String> known) throws SQLException {
    Map<Integer, String> types = new HashMap<>(known);
    List<@Nullable String> found = infer(connection, known.isEmpty() ? sql : withCasts(sql, types));
    for (int guesses = 0; found.contains(null) && guesses < GUESSES_MAX; guesses++) {
      int first = nextToGuess(sql, types, found);
      String type = guess(connection, sql, first, found);
      // A timestamp follows only an array's elements, not the operand of + or -.
      boolean mayFollowOperand =
          type.equals(NUMBER)
              || (type.equals(TIME)
                  && numbered(sql).contains(ADDEND + "$" + first + ", list_extract("));
      types.put(
          first,
          mayFollowOperand ? followOperand(connection, sql, first, type, types, found) : type);
      try {
        found = infer(connection, withCasts(sql, types));
      } catch (SQLException wrongGuess) {
        // The guess was wrong but the statement is valid, so the untyped parameters stay VARCHAR.
        types.remove(first);
        break;
      }
    }
    types.keySet().removeAll(known.keySet());
    return new Inference(found.stream().map(type -> type == null ? TEXT : type).toList(), types);
  }

  /** Addends come first, because one in WHERE hides the types of all those in the select list. */
  private static int nextToGuess(
      String sql, Map<Integer, String> types, List<@Nullable String> found) {
    String numbered = sql.contains(ADDEND) ? numbered(sql) : "";
    for (int number = 1; number <= found.size(); number++) {
      if (found.get(number - 1) == null
          && !types.containsKey(number)
          && numbered.contains(ADDEND + "$" + number + ",")) {
        return number;
      }
    }
    return found.indexOf(null) + 1;
  }

  /** Returns the query with its parameters cast to the types that {@link #find} returned. */
  public static String withCasts(String sql, List<String> types) {
    Map<Integer, String> byNumber = new HashMap<>();
    for (int i = 0; i < types.size(); i++) {
      byNumber.put(i + 1, types.get(i));
    }
    return withCasts(sql, byNumber);
  }

  private static String withCasts(String sql, Map<Integer, String> types) {
    return replaceParameters(
        sql,
        number ->
            types.containsKey(number)
                ? "CAST($" + number + " AS " + types.get(number) + ")"
                : "$" + number);
  }

  /** Returns the parameter types that DuckDB infers, with null for each unknown type. */
  private static List<@Nullable String> infer(DuckDBConnection connection, String sql)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      ParameterMetaData metadata = statement.getParameterMetaData();
      List<@Nullable String> types = new ArrayList<>();
      for (int i = 1; i <= metadata.getParameterCount(); i++) {
        // The driver omits the labels of an enum, without which its name is not a type.
        String name = metadata.getParameterTypeName(i).replaceFirst("^ENUM$", TEXT);
        types.add(name.equals("INVALID") || name.equalsIgnoreCase("UNKNOWN") ? null : name);
      }
      return types;
    }
  }

  private static String guess(
      DuckDBConnection connection, String sql, int parameter, List<@Nullable String> found) {
    boolean number = bindsWith(connection, sql, parameter, NUMBER, found);
    boolean time = bindsWith(connection, sql, parameter, TIME, found);
    if (number == time && bindsWith(connection, sql, parameter, TEXT, found)) {
      return TEXT;
    }
    return number ? NUMBER : time ? TIME : TEXT;
  }

  /**
   * PostgreSQL types the parameter of {@code n + $1} or {@code array_append} by the other operand.
   */
  private static String followOperand(
      DuckDBConnection connection,
      String sql,
      int parameter,
      String guessed,
      Map<Integer, String> types,
      List<@Nullable String> found) {
    String alone =
        replaceParameters(
            sql,
            number ->
                number == parameter
                    ? "$1"
                    : nullOf(
                        types.containsKey(number) ? types.get(number) : found.get(number - 1)));
    if (!alone.contains(ADDEND + "$1,")) {
      return guessed;
    }
    try {
      String type = infer(connection, alone.replace(ADDEND + "$1,", "coalesce($1,")).getFirst();
      // The scale of the other operand does not limit that of the parameter.
      return type == null ? guessed : type.startsWith("DECIMAL") ? NUMERIC : type;
    } catch (SQLException rejected) {
      return guessed;
    }
  }

  private static String nullOf(@Nullable String type) {
    return type == null ? "NULL" : "CAST(NULL AS " + type + ")";
  }

  /** Returns whether the query binds when the parameter has the given type. */
  private static boolean bindsWith(
      DuckDBConnection connection,
      String sql,
      int parameter,
      String type,
      List<@Nullable String> found) {
    String candidate =
        replaceParameters(
            sql, number -> nullOf(number == parameter ? type : found.get(number - 1)));
    try (PreparedStatement statement = connection.prepareStatement(candidate)) {
      return statement.getMetaData() != null;
    } catch (SQLException rejected) {
      return false;
    }
  }

  private static String replaceParameters(String sql, IntFunction<String> parameters) {
    AtomicInteger plain = new AtomicInteger();
    return EditedText.replaceTokens(
        sql,
        token -> {
          if (token.is("?")) {
            return parameters.apply(plain.incrementAndGet());
          }
          return token.kind() == Kind.PARAMETER && token.text().matches(".0*[1-9][0-9]*")
              ? parameters.apply(Integer.parseInt(token.text().substring(1)))
              : null;
        });
  }
}
