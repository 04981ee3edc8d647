package dev.weir.contracts.script;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * The original text of a statement, with conversion between offsets and line/column positions.
 * Immutable.
 *
 * @param sql the complete statement text
 */
public record StatementSource(String sql) {

  /** Returns the line and column of an offset. */
  public SourcePosition position(int offset, int length) {
    int line = 1;
    int lineStart = 0;
    for (int i = sql.indexOf('\n'); i >= 0 && i < offset; i = sql.indexOf('\n', i + 1)) {
      line++;
      lineStart = i + 1;
    }
    return new SourcePosition(line, offset - lineStart + 1, Math.max(1, length));
  }

  /** Returns the offset of a position, clamped to the end of the text. */
  public int offset(SourcePosition position) {
    int lineStart = 0;
    for (int line = 1; line < position.line(); line++) {
      int end = sql.indexOf('\n', lineStart);
      if (end < 0) {
        return sql.length();
      }
      lineStart = end + 1;
    }
    return Math.min(sql.length(), lineStart + position.column() - 1);
  }

  /** Creates a SYNTAX_ERROR at the given offset. */
  public WeirException syntaxError(int offset, int length, String message, @Nullable String hint) {
    return error(ErrorCode.SYNTAX_ERROR, offset, length, message, hint);
  }

  /** Converts an error that a token cursor found in this statement to a SYNTAX_ERROR. */
  public WeirException syntaxError(SqlSyntaxException error) {
    return syntaxError(
        error.offset(), error.length(), String.valueOf(error.getMessage()), error.hint());
  }

  /** Creates an error at the given offset. */
  public WeirException error(
      ErrorCode code, int offset, int length, String message, @Nullable String hint) {
    return new WeirException(code, message, hint, position(offset, length), null);
  }
}
