package dev.weir.engine.write.dml;

import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Recognizes a single-row {@code VALUES (a, b)} query, the most common form of INSERT. */
public final class SingleRow {

  private SingleRow() {}

  /**
   * Returns the text between the parentheses, or null if the query is not a single-row VALUES list.
   */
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
    return query.subSlice(tokens.get(1).end(), tokens.getLast().start());
  }
}
