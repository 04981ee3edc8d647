package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.parse.SourceText;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The named parameters of a statement, such as {@code $state}. As in DuckDB, names ignore case and
 * are numbered in the order of their first occurrence. The rest of the engine sees only numbers.
 *
 * @param sql the statement with {@code $1} in place of the first name, padded with spaces so that
 *     errors retain their positions
 * @param names the first occurrence of each name, in order
 */
record NamedParameters(String sql, List<Token> names) {

  /**
   * Numbers the named parameters of a statement.
   *
   * @throws WeirException BAD_REQUEST if it also has positional parameters
   */
  static NamedParameters of(String sql) {
    if (sql.indexOf('$') < 0) {
      return new NamedParameters(sql, List.of());
    }
    Map<String, Integer> numbers = new LinkedHashMap<>();
    List<Token> names = new ArrayList<>();
    List<Token> parameters =
        SqlLexer.stream(sql).filter(token -> token.kind() == Token.Kind.PARAMETER).toList();
    List<EditedText.Edit> edits = new ArrayList<>();
    for (Token token : parameters) {
      if (isNamed(token)) {
        if (numbers.putIfAbsent(key(token), numbers.size() + 1) == null) {
          names.add(token);
        }
        String number = "$" + numbers.get(key(token));
        String padding = " ".repeat(Math.max(0, token.length() - number.length()));
        edits.add(new EditedText.Edit(token, number + padding));
      }
    }
    if (names.isEmpty()) {
      return new NamedParameters(sql, List.of());
    }
    if (edits.size() < parameters.size()) {
      throw noValue(
          names.getFirst(), "A statement can have named or positional parameters, but not both.");
    }
    return new NamedParameters(EditedText.of(sql, edits).text(), names);
  }

  /** Returns the request with the numbered statement. */
  QueryRequest applyTo(QueryRequest request) {
    return names.isEmpty() ? request : request.withSql(sql);
  }

  /**
   * Checks that a request has a value for each name.
   *
   * @throws WeirException BAD_REQUEST
   */
  void requireValues(QueryRequest request) {
    int values = request.parameters().size();
    if (values < names.size() && request.parameterRows() == null) {
      throw noValue(
          names.get(values),
          "Enter a value in the SQL console, or send one value for each name in 'parameters', in"
              + " the order of their first occurrence.");
    }
  }

  private static boolean isNamed(Token token) {
    return token.text().matches("\\$\\D.*");
  }

  private static String key(Token token) {
    return token.text().toLowerCase(Locale.ROOT);
  }

  private static WeirException noValue(Token name, String hint) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "the parameter " + name.text() + " has no value",
        hint,
        new SourceText(name.source()).position(name.start(), name.end()),
        null);
  }
}
