package dev.weir.engine.analyzer.parse;

import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.List;

/**
 * Lets people write {@code default.flights} as SHOW TABLES prints it, though the engine's parser
 * takes {@code default} for a key word: it is quoted where it stands in front of a dot and a name.
 * The key word itself never does.
 */
final class DefaultNamespace {
  private static final String WORD = "DEFAULT";

  private DefaultNamespace() {}

  static void quote(List<Token> tokens, List<EditedText.Edit> edits) {
    for (int i = 0; i + 2 < tokens.size(); i++) {
      Token word = tokens.get(i);
      if (word.isWord(WORD)
          && tokens.get(i + 1).isSymbol('.')
          && continuesName(tokens.get(i + 2))
          && !mayBeAlias(tokens, i)) {
        ReservedWords.quote(word, edits);
      }
    }
  }

  private static boolean continuesName(Token token) {
    return token.isName() || token.isSymbol('*');
  }

  /** Behind AS OF TIMESTAMP '…' stands an alias, which is moved as it is. */
  private static boolean mayBeAlias(List<Token> tokens, int at) {
    return at > 0 && (tokens.get(at - 1).kind() == Kind.STRING || tokens.get(at - 1).isWord("AS"));
  }
}
