package dev.weir.engine.execution.duckdb;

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
        default -> statement.setObject(i + 1, value);
      }
    }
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
