package dev.weir.contracts.query;

/** The causes for which the guessed type of a parameter can change a value. */
public enum TypeGuess {
  FLOAT(
      "is read as double precision, which rounds it and the other operand beyond 15 digits. Cast it to bigint or numeric(p, s) for an exact result."),
  TIMESTAMP(
      "is read as a timestamp without time zone, which ignores its offset. Cast it to timestamptz."),
  UNCHECKED(
      "the statement is too complex to check whether the guessed type changes a value. Cast the parameter.");

  private final String effect;

  TypeGuess(String effect) {
    this.effect = effect;
  }

  /** Returns the warning for the parameter with a one-based number. */
  public String warning(int parameter) {
    return "The parameter $" + parameter + " has no type, and " + effect;
  }
}
