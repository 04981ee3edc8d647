package dev.weir.engine.write;

import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads {@code VALUES (a, b)}, the query of most INSERTs. Stateless. */
public final class SingleRow {

  private SingleRow() {}

  /** What is between the brackets; null when the query is another one, or has more rows. */
  public static @Nullable SqlSlice of(SqlSlice query) {
    String sql = query.text();
    List<Token> tokens = SqlLexer.tokenize(sql);
    if (tokens.size() < 4 || !tokens.getFirst().isWord("VALUES")) {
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
