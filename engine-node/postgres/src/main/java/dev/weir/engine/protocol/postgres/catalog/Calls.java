package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Translates calls of PostgreSQL's functions. Stateless. */
final class Calls {
  static final Set<String> WITHOUT_PARENTHESES =
      QueryTranslator.words(
          "current_catalog current_role current_schema current_user session_user user");

  private static final Map<String, String> RENAMED =
      Map.of(
          "btrim", "trim",
          "cardinality", "len",
          "json_agg", "json_group_array",
          "json_build_array", "json_array",
          "json_build_object", "json_object",
          "jsonb_build_object", "json_object");

  private static final Set<String> QUANTIFIERS = Set.of("any", "all", "some");

  /** The functions that convert their arguments to text. */
  private static final Set<String> PRINTING =
      Set.of("array_to_string", "concat", "concat_ws", "format");

  /** PostgreSQL needs a cast here, but Weir's released versions stored functions as strings. */
  private static final Set<String> STRING_FUNCTIONS =
      Set.of(
          "left",
          "length",
          "lower",
          "regexp_replace",
          "replace",
          "right",
          "split_part",
          "starts_with",
          "string_agg",
          "substr",
          "substring",
          "upper");

  /** The functions whose result has the type of their arguments, or of those arrays' elements. */
  private static final Set<String> TYPE_PRESERVING = Set.of("coalesce", "unnest");

  private Calls() {}

  /**
   * Translates a call. Anything else that looks like a call, such as an alias with a column list,
   * is left as it is.
   *
   * @param table whether the call is an item of FROM
   */
  static Term translate(String name, List<Term> arguments, boolean table) {
    Term first = arguments.isEmpty() ? Term.string("") : arguments.getFirst();
    if (QUANTIFIERS.contains(name) && arguments.size() == 1) {
      if (first.value() != null || first.kind() == Term.Kind.PARAMETER) {
        String array =
            first.value() != null
                ? Casts.arrayOf(first.value())
                : "CAST(" + first.sql() + " AS VARCHAR[])";
        return Term.of(Term.Kind.UNTYPED_ARRAY, name + "(" + array + ")");
      }
    }
    boolean prints = PRINTING.contains(name) || STRING_FUNCTIONS.contains(name);
    String list = Term.join(prints ? arguments.stream().map(Term::asPrinted).toList() : arguments);
    String function = SqlText.readable(RENAMED.getOrDefault(name, name));
    String call =
        SystemFunctions.exists(name)
            ? SystemFunctions.call(name, list)
            : function + "(" + list + ")";
    if (table) {
      // PostgreSQL allows any function in FROM, where a scalar is a table of one row.
      boolean returnsRows =
          SystemFunctions.returnsTable(name) || FunctionPolicy.standard().allowsTable(name);
      return Term.expression(returnsRows ? call : "unnest([" + call + "])", name);
    }
    if (name.startsWith("to_") && Casts.OBJECT_TYPES.contains(name.substring("to_".length()))) {
      return Casts.object(name.substring("to_".length()), call, name);
    }
    if (TYPE_PRESERVING.contains(name)
        && arguments.stream().allMatch(term -> term.isObject() || term.is(","))) {
      String printed = Term.join(arguments.stream().map(Term::asPrinted).toList());
      return new Term(Term.Kind.EXPRESSION, call, name, function + "(" + printed + ")", null);
    }
    return Term.expression(
        switch (name) {
          case "generate_series" -> "unnest(" + call + ")";
          case "generate_subscripts", "array_lower", "array_upper" ->
              first.isVector() ? "(" + call + " - 1)" : call;
          default -> call;
        },
        name);
  }
}
