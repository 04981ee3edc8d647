package dev.weir.engine.trino.access;

/** Signals a construct of a policy that is not known to mean the same in DuckDB and in Trino. */
final class UntranslatableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param construct a noun phrase, such as "the function upper"
   */
  UntranslatableException(String construct) {
    super(construct);
  }
}
