package dev.weir.engine.session;

import java.util.List;

/** The sequences as one statement uses them, with the privileges of its caller. Thread-safe. */
@FunctionalInterface
public interface Sequences extends AutoCloseable {
  /** The maximum number of rows of a call, which is the size of DuckDB's vectors. */
  int ROWS_MAX = 2_048;

  /** A call of a sequence function. Only {@code setval} has a {@code value} and {@code called}. */
  record Call(String function, String sequence, long value, boolean called) {}

  /** Evaluates a call for each of several rows. */
  List<Long> evaluate(Call call, int rows);

  /** Releases the values that were reserved but not used. */
  @Override
  default void close() {}
}
