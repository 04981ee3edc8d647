package dev.weir.engine.protocol.postgres.session;

import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Translates the calls with which Superset writes the bounds of a time range, and which DuckDB
 * lacks: {@code TO_DATE} and {@code TO_TIMESTAMP} of an ISO literal.
 */
final class DateLiterals {
  /** The name, the value, the format, and the three symbols around them. */
  private static final int CALL_TOKENS = 6;

  private DateLiterals() {}

  static String translate(String sql) {
    StringBuilder text = new StringBuilder();
    int copied = 0;
    SqlLexer lexer = new SqlLexer(sql);
    for (Token token = lexer.next(); token.kind() != Token.Kind.END; token = lexer.next()) {
      if (token.isWord("TO_DATE") || token.isWord("TO_TIMESTAMP")) {
        List<Token> call = SqlLexer.tokenize(sql, token.start(), CALL_TOKENS);
        String type = findType(call);
        if (type != null) {
          text.append(sql, copied, token.start())
              .append("CAST(" + call.get(2).text() + " AS " + type + ")");
          copied = call.getLast().end();
        }
      }
    }
    return text.append(sql, copied, sql.length()).toString();
  }

  private static @Nullable String findType(List<Token> call) {
    if (call.size() < CALL_TOKENS
        || !call.get(1).isSymbol('(')
        || !call.get(3).isSymbol(',')
        || !call.get(5).isSymbol(')')) {
      return null;
    }
    String value = call.get(2).text();
    String format = call.get(4).text();
    if (call.getFirst().isWord("TO_DATE")) {
      return format.equals("'YYYY-MM-DD'") && value.matches("'\\d{4}-\\d\\d-\\d\\d'")
          ? "DATE"
          : null;
    }
    return format.equals("'YYYY-MM-DD HH24:MI:SS.US'")
            && value.matches("'\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{6}'")
        ? "TIMESTAMPTZ"
        : null;
  }
}
