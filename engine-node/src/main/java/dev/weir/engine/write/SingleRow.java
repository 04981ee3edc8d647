package dev.weir.engine.write;

import dev.weir.engine.command.SqlSlice;
import dev.weir.engine.sql.SqlTokens;
import dev.weir.engine.sql.SqlTokens.Kind;
import dev.weir.engine.sql.SqlTokens.Token;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads {@code VALUES (a, b)}, the query of most INSERTs. Stateless. */
final class SingleRow {

  private SingleRow() {}

  /** What is between the brackets; null when the query is another one, or has more rows. */
  static @Nullable SqlSlice of(SqlSlice query) {
    String sql = query.text();
    List<Token> tokens = SqlTokens.of(sql, 0, Integer.MAX_VALUE);
    if (tokens.size() < 4 || !SqlTokens.isWord(sql, tokens.getFirst(), "VALUES")) {
      return null;
    }
    int depth = 0;
    for (Token token : tokens.subList(1, tokens.size())) {
      char symbol = token.kind() == Kind.SYMBOL ? sql.charAt(token.start()) : ' ';
      depth += symbol == '(' ? 1 : symbol == ')' ? -1 : 0;
      if (depth == 0 && token != tokens.getLast()) {
        return null;
      }
    }
    return query.part(tokens.get(1).end(), tokens.getLast().start());
  }
}
