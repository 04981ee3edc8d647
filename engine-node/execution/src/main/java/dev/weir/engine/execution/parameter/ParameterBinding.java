package dev.weir.engine.execution.parameter;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.math.BigDecimal;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Binds parameter values to a prepared statement. Stateless. */
public final class ParameterBinding {
  private static final int DECIMAL_DIGITS_MAX = 38;

  private ParameterBinding() {}

  /**
   * Binds the values by position.
   *
   * @param values in parameter order, with the Java types documented on {@link
   *     dev.weir.contracts.query.QueryRequest#parameters}
   */
  public static void bind(PreparedStatement statement, List<@Nullable Object> values)
      throws SQLException {
    for (int i = 0; i < values.size(); i++) {
      Object value = values.get(i);
      switch (value) {
        case null -> statement.setObject(i + 1, null);
        case byte[] bytes -> statement.setBytes(i + 1, bytes);
        case Instant instant -> statement.setObject(i + 1, instant.atOffset(ZoneOffset.UTC));
        case LocalDate date -> statement.setObject(i + 1, proleptic(date));
        case BigDecimal number -> statement.setObject(i + 1, representable(number, i + 1));
        default -> statement.setObject(i + 1, value);
      }
    }
  }

  /** The driver binds NULL for a number that is too wide, and fails on a negative scale. */
  private static Number representable(BigDecimal number, int position) {
    for (BigDecimal form : List.of(number, number.stripTrailingZeros())) {
      int scale = Math.max(0, form.scale());
      if (Math.max(0, (long) form.precision() - form.scale()) + scale <= DECIMAL_DIGITS_MAX) {
        return form.setScale(scale);
      }
    }
    double nearest = number.doubleValue();
    if (Double.isFinite(nearest) && BigDecimal.valueOf(nearest).compareTo(number) == 0) {
      return nearest;
    }
    throw new WeirException(
        ErrorCode.VALUE_ERROR,
        "parameter " + position + " fits neither a DECIMAL of 38 digits nor a DOUBLE",
        "Round the number, or send it as a string and cast it.");
  }

  /** The driver passes a LocalDate through the Julian calendar, which changes early dates. */
  private static Date proleptic(LocalDate date) {
    return new Date(0) {
      @Override
      public LocalDate toLocalDate() {
        return date;
      }
    };
  }
}
