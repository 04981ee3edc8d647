package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the text edits that replace a table name in a query and remove its AT clause. Stateless.
 */
final class ReferenceEdits {
  /**
   * The most tokens to scan for a dotted table name and its AT clause; longer references are
   * rejected.
   */
  private static final int TOKENS_MAX = 200;

  private ReferenceEdits() {}

  /**
   * Returns the edits for one table reference.
   *
   * @param text the query that the reference's offsets refer to
   * @param replacement the fully qualified name to substitute
   */
  static List<Edit> of(String text, TableReference reference, String replacement) {
    if (reference.start() < 0) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "this statement form cannot refer to " + String.join(".", reference.path()),
          "Replace the name with a subquery: (SELECT * FROM name).");
    }
    List<Token> tokens = SqlLexer.tokenize(text, reference.start(), TOKENS_MAX);
    int last = 2 * reference.path().size() - 2;
    if (tokens.size() <= last) {
      throw new IllegalStateException("no table name at offset " + reference.start());
    }
    List<Edit> edits = new ArrayList<>();
    boolean pinned = reference.atUnit() != null;
    String alias =
        pinned && reference.alias().isEmpty()
            ? " AS " + SqlText.name(reference.path().getLast())
            : "";
    edits.add(new Edit(reference.start(), tokens.get(last).end(), replacement));
    if (pinned) {
      int at = indexOfAt(text, tokens, last + 1, reference.start() + reference.length());
      edits.add(new Edit(tokens.get(at).start(), closing(text, tokens, at + 1).end(), alias));
    }
    return edits;
  }

  /** Finds the reference's last AT keyword outside parentheses. The alias, if any, precedes it. */
  private static int indexOfAt(String text, List<Token> tokens, int from, int end) {
    int found = -1;
    int depth = 0;
    for (int i = from; i + 1 < tokens.size() && tokens.get(i).start() < end; i++) {
      Token token = tokens.get(i);
      char first = text.charAt(token.start());
      depth += token.kind() != Kind.SYMBOL ? 0 : first == '(' ? 1 : first == ')' ? -1 : 0;
      if (depth == 0 && token.isWord("AT") && text.charAt(tokens.get(i + 1).start()) == '(') {
        found = i;
      }
    }
    if (found < 0) {
      throw tooLong();
    }
    return found;
  }

  private static Token closing(String text, List<Token> tokens, int open) {
    int depth = 0;
    for (int i = open; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      if (token.kind() == Kind.SYMBOL) {
        char symbol = text.charAt(token.start());
        depth += symbol == '(' ? 1 : symbol == ')' ? -1 : 0;
        if (depth == 0) {
          return token;
        }
      }
    }
    throw tooLong();
  }

  private static WeirException tooLong() {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "the AT clause is too long",
        "Write AT (VERSION => snapshot id) or AT (TIMESTAMP => '…') after the table name.");
  }
}
