package dev.weir.engine.analyzer.parse;

import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import dev.weir.sql.TokenSpan;
import java.util.List;

/**
 * Lets users write {@code default.flights} as SHOW TABLES prints it, although {@code default} is a
 * keyword in DuckDB. This class quotes the word wherever a dot and a name follow it, since it
 * cannot be the keyword there.
 */
final class DefaultNamespace {
  private static final String WORD = "DEFAULT";

  private DefaultNamespace() {}

  static void quote(TokenSpan tokens, List<EditedText.Edit> edits) {
    for (int i = 0; i + 2 < tokens.size(); i++) {
      if (tokens.is(i, WORD, ".") && continuesName(tokens.get(i + 2)) && !mayBeAlias(tokens, i)) {
        ReservedWords.quote(tokens.get(i), edits);
      }
    }
  }

  private static boolean continuesName(Token token) {
    return token.isName() || token.isSymbol('*');
  }

  /**
   * Returns whether the token may be the table alias after AS OF TIMESTAMP '…'. Such a token must
   * not be quoted, because the time travel rewrite already moves that text.
   */
  private static boolean mayBeAlias(TokenSpan tokens, int at) {
    return tokens.at(at - 1).kind() == Kind.STRING || tokens.is(at - 1, "AS");
  }
}
