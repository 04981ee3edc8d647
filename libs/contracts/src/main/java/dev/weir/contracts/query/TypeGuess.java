package dev.weir.contracts.query;

/** The causes for which the guessed type of a parameter can change a value. */
public enum TypeGuess {
  FLOAT(
      "A parameter without a type is read as double precision, which rounds it and the other operand beyond 15 digits. Cast the parameter, as in $1::bigint."),
  TIMESTAMP(
      "A parameter without a type is read as a timestamp without time zone, which ignores its offset. Cast the parameter, as in $1::timestamptz."),
  UNCHECKED(
      "The statement is too complex to check whether the guessed types of its parameters change a value. Cast the parameters.");

  private final String warning;

  TypeGuess(String warning) {
    this.warning = warning;
  }

  public String warning() {
    return warning;
  }
}
