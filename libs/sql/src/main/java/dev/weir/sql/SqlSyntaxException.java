package dev.weir.sql;

import org.jspecify.annotations.Nullable;

/** Malformed SQL text. Callers report it to users as SYNTAX_ERROR with a line and a column. */
public final class SqlSyntaxException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final @Nullable String hint;
  private final int offset;
  private final int length;

  SqlSyntaxException(String message, @Nullable String hint, int offset, int length) {
    super(message);
    this.hint = hint;
    this.offset = offset;
    this.length = length;
  }

  /** Returns a hint on how to fix the error, or null if there is none. */
  public @Nullable String hint() {
    return hint;
  }

  /** The start of the malformed text, in UTF-16 units. */
  public int offset() {
    return offset;
  }

  /** Returns the length of the malformed text, in UTF-16 units. */
  public int length() {
    return length;
  }
}
