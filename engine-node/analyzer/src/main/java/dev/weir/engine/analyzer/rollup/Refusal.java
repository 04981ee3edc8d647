package dev.weir.engine.analyzer.rollup;

/**
 * Ends the analysis of an aggregate that no rollup can serve. The message is a clause for users,
 * without literals. It has no stack trace, because most statements cause one.
 */
final class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Refusal(String reason) {
    super(reason, null, false, false);
  }

  static void unless(boolean condition, String reason) {
    if (!condition) {
      throw new Refusal(reason);
    }
  }

  String reason() {
    return String.valueOf(getMessage());
  }
}
