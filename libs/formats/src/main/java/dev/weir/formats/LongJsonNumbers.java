package dev.weir.formats;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * Preserves the precision of long numbers in JSON by quoting them. DuckDB parses a JSON number with
 * a fraction or an exponent as a double, which can lose digits, but casts a string directly to the
 * column's type. Stateless.
 */
public final class LongJsonNumbers {
  /**
   * Matches numbers that a double may not represent exactly: those with more than 15 digits or with
   * a three-digit exponent.
   */
  private static final Pattern CANDIDATE = Pattern.compile("\\d[\\d.]{15}|\\d[eE][-+]?\\d{3}");

  private LongJsonNumbers() {}

  /**
   * Returns the JSON text with quotes around each number that would lose precision as a double.
   * Everything else is unchanged.
   */
  public static String quote(String json) {
    if (!CANDIDATE.matcher(json).find()) {
      return json;
    }
    StringWriter text = new StringWriter();
    boolean changed = false;
    try (JsonParser parser = JsonObjects.JSON.createParser(json);
        JsonGenerator out = JsonObjects.JSON.createGenerator(text)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (!token.isNumeric()) {
          out.copyCurrentEvent(parser);
        } else if (token == JsonToken.VALUE_NUMBER_INT || survivesDouble(parser.getText())) {
          out.writeNumber(parser.getText());
        } else {
          out.writeString(parser.getText());
          changed = true;
        }
      }
    } catch (IOException notJson) {
      return json;
    }
    return changed ? text.toString() : json;
  }

  private static boolean survivesDouble(String number) {
    try {
      return ColumnFormat.isSpecialNumber(number)
          || new BigDecimal(number).compareTo(BigDecimal.valueOf(Double.parseDouble(number))) == 0;
    } catch (NumberFormatException outOfRange) {
      return false;
    }
  }
}
