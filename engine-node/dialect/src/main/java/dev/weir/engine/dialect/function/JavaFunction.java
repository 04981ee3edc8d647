package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.LIMIT_EXCEEDED;

import dev.weir.engine.analyzer.function.FunctionException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic scalar function that the macros of the function library call. Its result is NULL
 * if an argument is NULL. Its only side effect may be a report to a {@link RoundingWatch}.
 *
 * @param body returns null or a value of the result type, and reports bad input with a {@link
 *     dev.weir.engine.analyzer.function.FunctionException}; called by several threads
 */
public record JavaFunction(
    String name, List<Type> parameters, Type result, Function<Arguments, @Nullable Object> body) {

  /** The maximum length of a string argument, which bounds the heap that a call needs. */
  public static final int ARGUMENT_LENGTH_MAX = 1_000_000;

  private static final int RESULT_LENGTH_MAX = 4 * ARGUMENT_LENGTH_MAX;

  /** The supported DuckDB types. */
  public enum Type {
    VARCHAR,
    BIGINT,
    DOUBLE
  }

  /** The arguments of one call, by index from 0. */
  @FunctionalInterface
  public interface Arguments {
    Object get(int index);

    default String text(int index) {
      return (String) get(index);
    }

    default long integer(int index) {
      return (Long) get(index);
    }

    default double real(int index) {
      return (Double) get(index);
    }
  }

  /** Checks the length of a result that can be many times longer than the arguments. */
  static void requireResultLength(long length) {
    if (length > RESULT_LENGTH_MAX) {
      throw new FunctionException(
          LIMIT_EXCEEDED, "a result is longer than " + RESULT_LENGTH_MAX + " characters");
    }
  }
}
