package dev.weir.engine.dialect.literal;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.function.FunctionException;

/** The errors for literals that cannot be read, in PostgreSQL's wording. */
final class LiteralErrors {
  private LiteralErrors() {}

  static WeirException invalid(String sqlState, String type, String literal, String hint) {
    String message =
        "invalid input syntax for type " + type + ": " + FunctionException.quote(literal);
    return new WeirException(
        ErrorCode.VALUE_ERROR,
        new FunctionException(sqlState, message).withSqlState(message),
        hint);
  }
}
