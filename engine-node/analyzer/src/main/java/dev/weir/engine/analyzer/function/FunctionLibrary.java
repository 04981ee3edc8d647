package dev.weir.engine.analyzer.function;

import dev.weir.contracts.files.BundledResources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The macros that Weir adds to DuckDB: PostgreSQL's functions, and the operators of its dialect. A
 * DuckDB instance defines a macro when a statement first calls it. All names are lowercase.
 *
 * <p>A macro has the name of a PostgreSQL function if DuckDB does not use that name, and otherwise
 * the prefix {@code pg_}. Names with the prefix {@code weir_} are private to the macros.
 *
 * <p>DuckDB has no variadic macros. A definition whose last parameter is {@code ...} is therefore a
 * template for the macros {@code name_0}, {@code name_1} and so on, which take that many arguments.
 * In its body, {@code f(...)} stands for one call of {@code f} for each variadic argument, and
 * {@code #count} for their number.
 */
public final class FunctionLibrary {
  /** The maximum number of arguments of a variadic function, as in PostgreSQL. */
  public static final int ARGUMENTS_MAX = 100;

  /** The resources that define the macros. */
  public static final List<String> FILES =
      List.of(
          "array.sql",
          "datetime.sql",
          "floats.sql",
          "json.sql",
          "math.sql",
          "operators.sql",
          "pattern.sql",
          "string.sql");

  private static final String CREATE = "CREATE MACRO ";
  private static final String PREFIX = "pg_";
  private static final String VARIADIC = "...";
  private static final Pattern VARIADIC_CALL = Pattern.compile("(\\w+)\\(\\.\\.\\.\\)");
  private static final Pattern INSTANCE = Pattern.compile("(pg_\\w+)_(0|[1-9]\\d{0,2})");
  private static final Pattern TABLE = Pattern.compile("\\)\\s+AS\\s+TABLE\\b");

  /** Signatures that DuckDB lacks although it uses the name. They exist in both dialects. */
  private static final Set<String> ADDED =
      words(
          """
          array_position/3 array_to_string/3 date_trunc/3 encode/2 json_build_array json_build_object
          jsonb_build_array jsonb_build_object jsonb_extract_path jsonb_extract_path_text lpad/2
          num_nonnulls num_nulls regexp_replace/5 regexp_replace/6
          rpad/2 string_to_array/3 to_timestamp/2""");

  /** Signatures to which DuckDB gives another meaning than PostgreSQL. */
  private static final Set<String> REDEFINED =
      words(
          """
          acos/1 acosh/1 array_cat/2 array_length/2 array_to_json/1 array_to_string/2 asin/1 atanh/1
          cardinality/1 concat concat_ws cos/1 decode/2 degrees/1 exp/1 format generate_subscripts/2
          json_array_length/1 json_each/1 json_extract_path json_extract_path_text json_object/1
          json_object/2 json_strip_nulls/1 ln/1 log/1 log/2 log10/1 lpad/3 ltrim/1 make_date/3
          make_timestamp/6 make_timestamptz/6 make_timestamptz/7 mod/2 octet_length/1
          pg_size_pretty/1 pg_typeof/1 pow/2 power/2 radians/1 regexp_matches/2 regexp_matches/3
          regexp_replace/3 regexp_replace/4 regexp_split_to_array/2 regexp_split_to_array/3
          regexp_split_to_table/2 regexp_split_to_table/3 reverse/1 row_to_json/1 rpad/3 rtrim/1
          sha256/1 sin/1 split_part/3 sqrt/1 string_to_array/2 substr/2 substr/3 substring/2
          substring/3 tan/1 to_hex/1 to_json/1 trim/1 upper/1""");

  /** The aggregates, with their numbers of arguments. A macro cannot take ORDER BY or FILTER. */
  private static final Map<String, Integer> AGGREGATES =
      Map.of(
          "every", 1, "json_agg", 1, "jsonb_agg", 1, "json_object_agg", 2, "jsonb_object_agg", 2);

  /** A name has two statements if it is both a scalar macro and a table macro. */
  private static final Map<String, List<String>> MACROS = load();

  private FunctionLibrary() {}

  /** Returns whether statements may call a function of the library by this name. */
  public static boolean contains(String name) {
    return ADDED.contains(name)
        || AGGREGATES.containsKey(name)
        || (!name.startsWith("weir_") && !definitions(name).isEmpty());
  }

  /** Returns the names that PostgreSQL has and DuckDB lacks. */
  public static List<String> names() {
    List<String> names = new ArrayList<>(MACROS.keySet());
    names.addAll(ADDED);
    names.addAll(AGGREGATES.keySet());
    names.removeIf(
        name -> name.startsWith(PREFIX) || name.startsWith("weir_") || name.contains("/"));
    names.sort(null);
    return names;
  }

  /** Returns whether a function returns a set of rows, in FROM and in a select list. */
  public static boolean returnsRows(String name) {
    return MACROS.getOrDefault(name, List.of()).stream().anyMatch(TABLE.asPredicate());
  }

  /** Returns whether a function computes one value from the values of its arguments. */
  public static boolean isScalar(String name) {
    return !definitions(name).isEmpty() && !returnsRows(name);
  }

  /** Returns the number of arguments of an aggregate of the library. */
  public static Optional<Integer> findAggregate(String name) {
    return Optional.ofNullable(AGGREGATES.get(name));
  }

  /** Returns the macro that a call needs in every dialect, if its name is not that of the call. */
  public static Optional<String> findAddedVariant(String name, int argumentCount) {
    return findVariant(ADDED, name, argumentCount);
  }

  /** Returns the macro that gives a call PostgreSQL's meaning, if DuckDB's meaning differs. */
  public static Optional<String> findPostgresVariant(String name, int argumentCount) {
    return findVariant(REDEFINED, name, argumentCount)
        .or(() -> findAddedVariant(name, argumentCount));
  }

  private static Optional<String> findVariant(Set<String> signatures, String name, int count) {
    if (signatures.contains(name)) {
      return Optional.of(PREFIX + name + "_" + count)
          .filter(macro -> !definitions(macro).isEmpty());
    }
    return signatures.contains(name + "/" + count) ? Optional.of(PREFIX + name) : Optional.empty();
  }

  /** Returns the CREATE MACRO statements of a name; none if it is not a macro of the library. */
  public static List<String> definitions(String name) {
    List<String> statements = MACROS.get(name);
    if (statements != null) {
      return statements;
    }
    if (!name.startsWith(PREFIX)) {
      return List.of();
    }
    Matcher instance = INSTANCE.matcher(name);
    List<String> template = instance.matches() ? MACROS.get(instance.group(1) + VARIADIC) : null;
    return template == null
        ? List.of()
        : instantiate(template.getFirst(), name, Integer.parseInt(instance.group(2)));
  }

  private static List<String> instantiate(String template, String name, int argumentCount) {
    int close = template.indexOf(')');
    List<String> parameters =
        new ArrayList<>(List.of(template.substring(template.indexOf('(') + 1, close).split(", ")));
    parameters.removeLast();
    int count = argumentCount - parameters.size();
    if (count < 0 || argumentCount > ARGUMENTS_MAX) {
      return List.of();
    }
    List<String> variadic = IntStream.range(0, count).mapToObj(i -> "a" + i).toList();
    parameters.addAll(variadic);
    String body =
        VARIADIC_CALL
            .matcher(template.substring(close).replace("#count", String.valueOf(count)))
            .replaceAll(
                call ->
                    variadic.stream()
                        .map(parameter -> call.group(1) + "(" + parameter + ")")
                        .collect(Collectors.joining(", ")));
    return List.of(CREATE + name + "(" + String.join(", ", parameters) + body);
  }

  private static Map<String, List<String>> load() {
    Map<String, List<String>> macros = new HashMap<>();
    for (String file : FILES) {
      String text =
          BundledResources.text(FunctionLibrary.class, file)
              .lines()
              .filter(line -> !line.stripLeading().startsWith("--"))
              .collect(Collectors.joining("\n"));
      for (int start = text.indexOf(CREATE), end; start >= 0; start = end) {
        end = text.indexOf(CREATE, start + 1);
        String statement = text.substring(start, end < 0 ? text.length() : end).strip();
        String name = statement.substring(CREATE.length(), statement.indexOf('('));
        boolean variadic =
            statement.startsWith(VARIADIC, statement.indexOf(')') - VARIADIC.length());
        macros
            .computeIfAbsent(variadic ? name + VARIADIC : name, _ -> new ArrayList<>())
            .add(statement);
      }
    }
    macros.replaceAll((_, statements) -> List.copyOf(statements));
    return macros;
  }

  private static Set<String> words(String text) {
    return Set.of(text.replace('\n', ' ').split(" "));
  }
}
