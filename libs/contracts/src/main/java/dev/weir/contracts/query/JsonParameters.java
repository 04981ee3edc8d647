package dev.weir.contracts.query;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The parameter values in the body of a REST request. Stateless. */
public final class JsonParameters {
  private JsonParameters() {}

  /**
   * Converts JSON parameter values to the types that the gateway expects: Long, Double or
   * BigDecimal for numbers.
   */
  public static List<@Nullable Object> convert(@Nullable List<@Nullable Object> values) {
    List<@Nullable Object> converted = new ArrayList<>();
    for (Object value : values == null ? List.of() : values) {
      converted.add(
          switch (value) {
            case null -> null;
            case Integer number -> number.longValue();
            case BigInteger number -> new BigDecimal(number);
            case List<?> ignored -> throw notScalar();
            case Map<?, ?> ignored -> throw notScalar();
            default -> value;
          });
    }
    return converted;
  }

  private static WeirException notScalar() {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "A parameter value cannot be a list or an object.",
        "Use strings, numbers, booleans or null. Expand a list into IN (?, ?).");
  }
}
