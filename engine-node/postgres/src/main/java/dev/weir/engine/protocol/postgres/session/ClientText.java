package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.error.SourcePosition;

/**
 * The text from which a statement comes, as the client has sent it.
 *
 * @param offset the start of the statement in the text
 * @param end the end of the statement, exclusive
 */
record ClientText(String text, int offset, int end) {
  static final ClientText NONE = new ClientText("");

  /** Creates the text of a single statement. */
  ClientText(String text) {
    this(text, 0, text.length());
  }

  String statement() {
    return text.substring(offset, end);
  }

  /**
   * Returns the 1-based index of the character at a position; 0 if the statement was rewritten.
   *
   * @param sql the statement, or the query inside it, to which the position refers
   */
  int indexOf(SourcePosition position, String sql) {
    int start = sql.isEmpty() ? -1 : text.indexOf(sql, offset);
    if (start < 0) {
      return 0;
    }
    int lineStart = 0;
    for (int line = 1; line < position.line(); line++) {
      lineStart = sql.indexOf('\n', lineStart) + 1;
    }
    int index = start + Math.min(sql.length(), lineStart + position.column() - 1);
    return text.codePointCount(0, index) + 1;
  }
}
