package dev.weir.engine.analyzer.parse;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;

/** Replaces DuckDB's error for deep nesting, which advises a setting that users cannot change. */
public final class DepthErrors {
  private DepthErrors() {}

  /** Returns whether a message of DuckDB's parser or binder is that error. It has no subtype. */
  public static boolean matches(String message) {
    return message.startsWith("Max expression depth limit");
  }

  public static WeirException tooDeep() {
    return new WeirException(
        ErrorCode.SYNTAX_ERROR,
        "the statement is nested too deeply: the limit is 1,000 levels",
        "Remove redundant parentheses, or compute parts of the statement in separate columns or"
            + " tables.");
  }
}
