package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The system functions, which {@code functions.sql} defines as DuckDB macros. Their names have a
 * prefix there, so that allowing one never allows DuckDB's own function of the same name.
 */
final class SystemFunctions {
  static final String DEFINITIONS = SystemRelations.resource("functions.sql");

  private static final String PREFIX = "pg$";

  static final Set<String> WITHOUT_PARENTHESES =
      Set.of(
          "current_catalog",
          "current_role",
          "current_schema",
          "current_user",
          "session_user",
          "user");

  /** For each function, whether it is a table function. */
  private static final Map<String, Boolean> FUNCTIONS =
      Pattern.compile("CREATE MACRO pg\\$(\\w+)\\([^)]*\\) AS( TABLE)?")
          .matcher(DEFINITIONS)
          .results()
          .collect(Collectors.toMap(macro -> macro.group(1), macro -> macro.group(2) != null));

  /** Allows the functions of any other query, and the system functions. */
  static final FunctionPolicy POLICY =
      FunctionPolicy.standard()
          .allowing(FUNCTIONS.keySet().stream().map(name -> PREFIX + name).toList());

  private SystemFunctions() {}

  static boolean exists(String name) {
    return FUNCTIONS.containsKey(name);
  }

  /** DuckDB has its own {@code format}, so a query without system relations retains that one. */
  static boolean marksCatalogQuery(String name) {
    return exists(name) && !name.equals("format");
  }

  /** In PostgreSQL's dialect, the engine's {@code quote_ident} knows the right keywords. */
  static boolean marksCatalogQuery(String name, SqlDialect dialect) {
    return marksCatalogQuery(name)
        && !(dialect == SqlDialect.POSTGRESQL && name.equals("quote_ident"));
  }

  /** Returns whether a system function, or any other allowed function, is a table function. */
  static boolean returnsTable(String name) {
    return FUNCTIONS.getOrDefault(name, FunctionPolicy.standard().allowsTable(name));
  }

  /** Returns the name of a system function in a translated query. */
  static String nameOf(String name) {
    return PREFIX + name;
  }

  /** Returns whether a translated query calls a function that marks a catalog query. */
  static boolean isCalledIn(Query query) {
    return query.findAll(Expr.Call.class).stream()
        .map(Expr.Call::name)
        .anyMatch(name -> name.startsWith(PREFIX) && marksCatalogQuery(withoutPrefix(name)));
  }

  /** Restores the names of the system functions in a message of DuckDB. */
  static String withoutPrefix(String message) {
    return message.replace(PREFIX, "");
  }
}
