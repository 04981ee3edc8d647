package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.TypeGuess;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Handles the parameters whose advertised DOUBLE is a guess that rounds the other operand, as in
 * {@code id + ?}. The JDBC driver sends even a long as that type. Stateless.
 */
final class GuessedDoubles {
  /** From this magnitude on, several integers round to the same double. */
  private static final double EXACT_INTEGERS_END = 0x1p53;

  private GuessedDoubles() {}

  /**
   * Converts the whole numbers in guessed parameters to longs, for a statement whose rows the
   * client does not read. The columns of a new table retain their types.
   *
   * @param kind the kind of the statement
   * @throws WeirException as {@link #requireUnrounded} does
   */
  static List<@Nullable Object> toLongs(
      List<@Nullable Object> values, StatementDescription statement, String kind) {
    requireUnrounded(values, statement);
    if (kind.startsWith("CREATE ")) {
      return values;
    }
    List<@Nullable Object> converted = new ArrayList<>(values);
    for (int index : listGuessed(values, statement)) {
      if (values.get(index) instanceof Double number
          && Math.abs(number) < EXACT_INTEGERS_END
          && number.equals((double) number.longValue())) {
        converted.set(index, number.longValue());
      }
    }
    return converted;
  }

  /** Refuses a double to which the driver may have rounded a long. */
  static void requireUnrounded(List<@Nullable Object> values, StatementDescription statement) {
    for (int index : listGuessed(values, statement)) {
      if (values.get(index) instanceof Double number
          && Math.abs(number) >= EXACT_INTEGERS_END
          && Math.abs(number) <= Long.MAX_VALUE) {
        throw new WeirException(
            ErrorCode.VALUE_ERROR,
            "Parameter %d has no type and was sent as a DOUBLE, so its value may be rounded."
                .formatted(index + 1),
            "Cast the parameter, as in ?::BIGINT or ?::DOUBLE.");
      }
    }
  }

  private static int[] listGuessed(List<@Nullable Object> values, StatementDescription statement) {
    Set<String> warnings = Set.copyOf(statement.warnings());
    return IntStream.range(0, warnings.isEmpty() ? 0 : values.size())
        .filter(index -> warnings.contains(TypeGuess.FLOAT.warning(index + 1)))
        .toArray();
  }
}
