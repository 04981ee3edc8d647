package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.query.TypeGuess;
import dev.weir.engine.protocol.flight.PreparedStatementRegistry.PreparedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * The parameters whose advertised DOUBLE is a guess that rounds the other operand, as in {@code id
 * + ?}. The JDBC driver sends even a long as that type, so whole numbers are read as longs.
 * Immutable.
 *
 * @param indexes the zero-based indexes of the parameters
 */
record GuessedDoubles(List<Integer> indexes) {
  static final GuessedDoubles NONE = new GuessedDoubles(List.of());

  /** From this magnitude on, several integers round to the same double. */
  private static final double EXACT_INTEGERS_END = 0x1p53;

  static final String HINT = "Cast the parameter, as in ?::BIGINT or ?::DOUBLE PRECISION.";

  /**
   * Finds the guessed parameters that a client has bound with the advertised field. A client with
   * its own fields, such as ADBC for Python, has chosen the type of each value.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED for such a parameter in PostgreSQL's dialect,
   *     where the unknown type decides whether a division truncates
   */
  static GuessedDoubles of(PreparedStatement statement, VectorSchemaRoot bound) {
    if (statement.description().warnings().isEmpty()) {
      return NONE;
    }
    Set<String> warnings = Set.copyOf(statement.description().warnings());
    List<Integer> indexes =
        IntStream.range(0, bound.getFieldVectors().size())
            .filter(index -> warnings.contains(TypeGuess.FLOAT.warning(index + 1)))
            .filter(
                index ->
                    bound.getVector(index) instanceof Float8Vector vector
                        && vector.getName().equals(FlightParameters.nameOf(index)))
            .boxed()
            .toList();
    if (!indexes.isEmpty() && statement.session().dialect() == SqlDialect.POSTGRESQL) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "Parameter %d has no type and was sent as a DOUBLE, so the result may differ from PostgreSQL's."
              .formatted(indexes.getFirst() + 1),
          HINT);
    }
    return new GuessedDoubles(indexes);
  }

  /**
   * Returns the parameters that are whole numbers or NULL in a range of rows.
   *
   * @param end exclusive
   * @throws WeirException VALUE_ERROR for a double to which the driver may have rounded a long
   */
  GuessedDoubles wholeIn(VectorSchemaRoot rows, int start, int end) {
    List<Integer> whole = new ArrayList<>();
    for (int index : indexes) {
      Float8Vector column = (Float8Vector) rows.getVector(index);
      boolean allWhole = true;
      for (int row = start; row < end; row++) {
        allWhole &= column.isNull(row) || isWhole(column.get(row), index);
      }
      if (allWhole) {
        whole.add(index);
      }
    }
    return new GuessedDoubles(List.copyOf(whole));
  }

  private static boolean isWhole(double number, int index) {
    if (Math.abs(number) < EXACT_INTEGERS_END) {
      return Double.compare(number, (double) (long) number) == 0;
    }
    if (Math.abs(number) <= Long.MAX_VALUE) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "Parameter %d has no type and was sent as a DOUBLE, so its value may be rounded."
              .formatted(index + 1),
          HINT);
    }
    return false;
  }

  /**
   * Returns the parameters that pass a test together. Halving the candidates keeps the number of
   * tests low if only a few of many fail.
   */
  GuessedDoubles retain(Predicate<GuessedDoubles> test) {
    return NONE.extend(indexes, test);
  }

  private GuessedDoubles extend(List<Integer> candidates, Predicate<GuessedDoubles> test) {
    GuessedDoubles all =
        new GuessedDoubles(Stream.concat(indexes.stream(), candidates.stream()).toList());
    if (candidates.isEmpty() || test.test(all)) {
      return all;
    }
    int half = candidates.size() / 2;
    return half == 0
        ? this
        : extend(candidates.subList(0, half), test)
            .extend(candidates.subList(half, candidates.size()), test);
  }

  /** Returns the values of a row, with a double for each of these parameters that is NULL. */
  List<@Nullable Object> withoutNulls(List<@Nullable Object> row) {
    List<@Nullable Object> values = new ArrayList<>(row);
    indexes.stream().filter(index -> row.get(index) == null).forEach(i -> values.set(i, 1.0));
    return values;
  }

  /** Returns the values of a row, with these parameters as longs. They must be whole numbers. */
  List<@Nullable Object> toLongs(List<@Nullable Object> row) {
    List<@Nullable Object> values = new ArrayList<>(row);
    for (int index : indexes) {
      if (values.get(index) instanceof Double number) {
        values.set(index, number.longValue());
      }
    }
    return values;
  }
}
