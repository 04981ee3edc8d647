package dev.weir.engine.analyzer.function;

/** The causes for which a numeric without a precision loses digits that PostgreSQL retains. */
public enum Rounding {
  PRODUCT("product", "Round the factors, or cast one to double precision."),
  CONVERSION(
      "value that is converted to numeric",
      "Use a type with more decimal places, or write round(x::numeric, 18) to accept the rounding."),
  /** A result of which fewer than six significant digits remain. */
  SMALL_RESULT(
      "very small quotient, average, power or variance", "Cast an operand to double precision.");

  private final String subject;
  private final String hint;

  Rounding(String subject, String hint) {
    this.subject = subject;
    this.hint = hint;
  }

  public String warning() {
    return "A %s was rounded to 18 decimal places, whereas PostgreSQL retains more digits. %s"
        .formatted(subject, hint);
  }

  /** Returns the start of an error message for a client that cannot receive the warning. */
  public String refusal() {
    return "a " + subject + " needs more than 18 decimal places";
  }

  public String hint() {
    return hint;
  }
}
