package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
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

  /** Functions that DuckDB also has, and that therefore do not make a query a catalog query. */
  private static final Set<String> SHARED =
      Set.of("array_length", "array_lower", "array_upper", "format");

  /** Functions that the engine also has. Only the engine rewrites PostgreSQL's dialect in full. */
  private static final Set<String> IN_LIBRARY =
      Set.of("array_remove", "quote_ident", "quote_literal");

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

  static boolean marksCatalogQuery(String name) {
    return exists(name) && !SHARED.contains(name);
  }

  static boolean marksCatalogQuery(String name, SqlDialect dialect) {
    return marksCatalogQuery(name)
        && !(dialect == SqlDialect.POSTGRESQL && IN_LIBRARY.contains(name));
  }

  static boolean returnsTable(String name) {
    return FUNCTIONS.getOrDefault(name, false);
  }

  /** Returns the name of a system function in a translated query. */
  static String nameOf(String name) {
    return PREFIX + name;
  }

  /** Returns the SQL that calls a system function. */
  static String call(String name, String arguments) {
    return PREFIX + name + "(" + arguments + ")";
  }

  /** Returns whether a translated query calls a function that marks a catalog query. */
  static boolean isCalledIn(String sql) {
    return SqlLexer.stream(sql)
        .filter(token -> token.kind() == Token.Kind.WORD && token.text().startsWith(PREFIX))
        .anyMatch(token -> marksCatalogQuery(withoutPrefix(token.text())));
  }

  /** Restores the names of the system functions in a message of DuckDB. */
  static String withoutPrefix(String message) {
    return message.replace(PREFIX, "");
  }
}
