package dev.weir.contracts.query;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Reads a parameter or filter value of a REST request without rounding it. A fraction is a
 * BigDecimal, except for a negative zero, which only a Double can represent. Stateless.
 */
public final class ParameterDeserializer extends JsonDeserializer<Object> {
  /** Only a decimal is written with further zeros, as in {@code -0.00}, and it retains its type. */
  private static final Pattern NEGATIVE_ZERO = Pattern.compile("-0\\.0|-0(\\.0+)?[eE].+");

  @Override
  public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    if (!parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
      return context.readValue(parser, Object.class);
    }
    if (NEGATIVE_ZERO.matcher(parser.getText()).matches()) {
      return -0.0;
    }
    return parser.getDecimalValue();
  }
}
