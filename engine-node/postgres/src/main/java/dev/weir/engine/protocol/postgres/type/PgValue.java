package dev.weir.engine.protocol.postgres.type;

import dev.weir.types.PgType;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A value from a client, in the form in which the gateway accepts it.
 *
 * @param value of a Java type that {@code QueryRequest} accepts as a parameter
 * @param cast the DuckDB type to cast the value to; null if its Java type suffices
 */
public record PgValue(@Nullable Object value, @Nullable String cast) {

  /** Returns the NULL of a type. */
  public static PgValue nullOf(PgType type) {
    // A string parameter stays untyped, so that DuckDB converts it like a literal.
    return new PgValue(null, type.isString() ? null : type.engineType());
  }

  /** Returns a string that DuckDB casts to this value; null for NULL. */
  public @Nullable String text() {
    return switch (value) {
      case null -> null;
      case BigDecimal number -> number.toPlainString();
      case byte[] bytes -> HexFormat.of().withPrefix("\\x").formatHex(bytes);
      case Double real when PgType.FLOAT4.engineType().equals(cast) ->
          Float.toString(real.floatValue());
      case LocalDateTime time -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
      default -> value.toString();
    };
  }
}
