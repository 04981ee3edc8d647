package dev.weir.types;

/** A JSON number as it was written. It is parsed only when the column's type is known. */
record NumberLiteral(String text) {
  @Override
  public String toString() {
    return text;
  }
}
