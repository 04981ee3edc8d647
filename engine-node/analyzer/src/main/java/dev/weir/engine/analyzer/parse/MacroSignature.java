package dev.weir.engine.analyzer.parse;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The parameters and the kind of a macro. Its body is a query: {@code SELECT expression} for a
 * scalar macro. Immutable.
 *
 * @param names the parameters' names
 * @param parameters the parameter list in parentheses, with types and defaults
 * @param table whether the macro is called in FROM
 */
public record MacroSignature(List<String> names, String parameters, boolean table) {
  private static final String PARAMETERS = "weir.macro.parameters";
  private static final String KIND = "weir.macro.kind";
  private static final int PARAMETERS_MAX = 100;

  /** Consumes {@code (name [type] [:= literal], …) AS [TABLE]}, with {@code AS} optional. */
  public static MacroSignature read(TokenCursor reader) {
    List<String> names = new ArrayList<>();
    List<String> parameters = new ArrayList<>();
    reader.expect('(');
    while (!reader.accept(')')) {
      if (!names.isEmpty()) {
        reader.expect(',');
      }
      if (names.size() == PARAMETERS_MAX) {
        throw reader.unexpected("at most " + PARAMETERS_MAX + " parameters");
      }
      names.add(reader.name("the name of a parameter"));
      parameters.add(SqlText.name(names.getLast()) + type(reader) + defaultValue(reader));
    }
    boolean table = reader.accept("AS") && reader.accept("TABLE");
    return new MacroSignature(List.copyOf(names), "(" + String.join(", ", parameters) + ")", table);
  }

  private static String type(TokenCursor reader) {
    if (!reader.peek().isName()) {
      return "";
    }
    int start = reader.peek().start();
    reader.type();
    return " " + reader.textFrom(start);
  }

  private static String defaultValue(TokenCursor reader) {
    if (!reader.accept(':')) {
      return "";
    }
    reader.expect('=');
    if (reader.peek().isWordIn(List.of("NULL", "TRUE", "FALSE"))) {
      return " := " + reader.next().text();
    }
    boolean typed = reader.peek().isWordIn(List.of("DATE", "INTERVAL", "TIME", "TIMESTAMP"));
    String prefix = typed ? reader.next().text() + " " : reader.accept('-') ? "-" : "";
    Token value = reader.peek();
    if (value.kind() != Token.Kind.NUMBER && value.kind() != Token.Kind.STRING) {
      throw reader.unexpected("a literal as the default");
    }
    return " := " + prefix + reader.next().text();
  }

  /**
   * Reads a signature from the properties of a view. Any Iceberg client can write the view, so the
   * signature and the body are validated here, before they become part of a DuckDB statement.
   */
  public static MacroSignature load(Map<String, String> properties, ParsedStatement body) {
    String kind = "table".equals(properties.get(KIND)) ? " AS TABLE" : "";
    try {
      TokenCursor reader = new TokenCursor(properties.getOrDefault(PARAMETERS, "") + kind);
      MacroSignature signature = read(reader);
      reader.expectEnd();
      signature.requireFits(body);
      return signature;
    } catch (SqlSyntaxException e) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the property " + PARAMETERS + " is not a parameter list",
          "Recreate the macro with CREATE OR REPLACE MACRO.",
          e);
    }
  }

  /** Throws STATEMENT_NOT_SUPPORTED if the query cannot be the body of such a macro. */
  public void requireFits(ParsedStatement body) {
    TokenSpan tokens = TokenSpan.of(body.text().text());
    boolean expression = tokens.is(0, "SELECT") && body.root().loneExpression() != null;
    if (!(table || expression)
        || body.mode() != Dialect.Mode.RUN
        || tokens.stream().anyMatch(t -> t.isSymbol(';') || t.kind() == Token.Kind.PARAMETER)
        || body.hasUnknownPivots()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the body of a macro must be one expression, or one query after TABLE",
          "Remove overloads and placeholders, and list the values of each PIVOT.");
    }
  }

  /** Returns the view properties that {@link #load} reads. */
  public Map<String, String> properties() {
    return Map.of(PARAMETERS, parameters, KIND, table ? "table" : "scalar");
  }

  /**
   * Returns a body that evaluates some parameters, and then calls a macro with this signature.
   *
   * @param alias the quoted name of the evaluated row, which no other FROM item may have
   */
  public String delegation(String macro, List<String> evaluated, String alias) {
    String row =
        evaluated.stream()
            .map(name -> SqlText.name(name) + " AS " + SqlText.name(name))
            .collect(Collectors.joining(", ", "(SELECT ", ") AS " + alias));
    String call =
        names.stream()
            .map(
                name ->
                    SqlText.name(name)
                        + " := "
                        + (evaluated.contains(name)
                            ? alias + "." + SqlText.name(name)
                            : SqlText.name(name)))
            .collect(Collectors.joining(", ", macro + "(", ")"));
    return table
        ? "SELECT \"@rows\".* FROM " + row + ", " + call + " AS \"@rows\""
        : "SELECT (SELECT " + call + " FROM " + row + ")";
  }

  /** Returns the part of CREATE MACRO after the name, for a body that {@link #requireFits}. */
  public String definition(String body) {
    return table
        ? parameters + " AS TABLE (" + body + "\n)"
        : parameters + " AS (" + body.substring(TokenSpan.of(body, 0, 1).getFirst().end()) + "\n)";
  }
}
