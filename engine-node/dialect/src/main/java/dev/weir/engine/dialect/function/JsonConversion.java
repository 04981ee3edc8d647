package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.LIMIT_EXCEEDED;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.sql.TypeName;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the result of DuckDB's {@code to_json} to that of PostgreSQL's. They differ in the text
 * of numbers, timestamps, intervals and binary strings, and for unnamed fields. Stateless.
 */
final class JsonConversion {
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .build();
  private static final PatternCache<TypeName> TYPES = new PatternCache<>(TypeName::parseLenient);
  private static final TypeName ANY = TypeName.parseLenient("VARCHAR");
  private static final Pattern INTERVAL_PART =
      Pattern.compile("(-?\\d+) (year|mon|day)\\w*|-?\\d+:[\\d:.]+");
  private static final List<Integer> UNCONSTRAINED = List.of(38, 18);
  private static final Pattern WHOLE_HOURS = Pattern.compile("[+-]\\d\\d$");

  private JsonConversion() {}

  /**
   * @param json has nested JSON values as strings, because DuckDB would round their numbers
   * @param type DuckDB's name of the type of the value
   */
  static String convert(String json, String type) {
    try (JsonParser parser = JSON.createParser(json)) {
      StringBuilder out = new StringBuilder();
      parser.nextToken();
      convert(parser, TYPES.get(type), out);
      return out.toString();
    } catch (IOException e) {
      throw new FunctionException(LIMIT_EXCEEDED, "the value is nested too deeply for JSON");
    }
  }

  private static void convert(JsonParser parser, TypeName type, StringBuilder out)
      throws IOException {
    switch (parser.currentToken()) {
      case START_ARRAY, START_OBJECT -> container(parser, type, out);
      case VALUE_STRING -> {
        if (type.kind().equals("JSON")) {
          out.append(parser.getText());
        } else {
          JsonText.appendString(out, string(parser.getText(), type.kind()));
        }
      }
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> out.append(number(parser.getText(), type));
      default -> out.append(parser.getText());
    }
  }

  private static void container(JsonParser parser, TypeName type, StringBuilder out)
      throws IOException {
    boolean tuple = type.kind().equals("TUPLE");
    boolean object = tuple || parser.currentToken() == JsonToken.START_OBJECT;
    out.append(object ? '{' : '[');
    for (int i = 0; !parser.nextToken().isStructEnd(); i++) {
      out.append(i > 0 ? "," : "");
      if (object) {
        JsonText.appendString(out, tuple ? "f" + (i + 1) : parser.currentName());
        out.append(':');
      }
      if (parser.currentToken() == JsonToken.FIELD_NAME) {
        parser.nextToken();
      }
      TypeName member =
          switch (type.members().isEmpty() ? "" : type.kind()) {
            case "STRUCT", "TUPLE" -> type.member(i);
            case "LIST", "ARRAY", "MAP" -> type.members().getLast().type();
            default -> ANY;
          };
      convert(parser, member, out);
    }
    out.append(object ? '}' : ']');
  }

  private static String number(String text, TypeName type) {
    if (text.endsWith("NaN") || text.endsWith("Infinity")) {
      return '"' + text + '"';
    }
    return switch (type.kind()) {
      case "DECIMAL" -> decimal(new BigDecimal(text), type.numbers()).toPlainString();
      case "DOUBLE" -> floatingPoint(text, 15);
      case "FLOAT" -> floatingPoint(Float.toString((float) Double.parseDouble(text)), 6);
      default -> text;
    };
  }

  /** A numeric without a precision drops its trailing zeros, as in a cast to text. */
  private static BigDecimal decimal(BigDecimal number, List<Integer> size) {
    return size.equals(UNCONSTRAINED)
        ? number.stripTrailingZeros()
        : number.setScale(size.get(1), RoundingMode.HALF_UP);
  }

  /** PostgreSQL uses an exponent below 0.0001, and above the digits that the type guarantees. */
  private static String floatingPoint(String shortest, int digits) {
    BigDecimal number = new BigDecimal(shortest).stripTrailingZeros();
    if (number.signum() == 0) {
      return shortest.startsWith("-") ? "-0" : "0";
    }
    int exponent = number.precision() - number.scale() - 1;
    return exponent >= -4 && exponent < digits
        ? number.toPlainString()
        : number.scaleByPowerOfTen(-exponent).toPlainString()
            + String.format(Locale.ROOT, "e%+03d", exponent);
  }

  private static String string(String text, String kind) {
    if (kind.equals("DATE") || kind.startsWith("TIMESTAMP")) {
      String iso = text.replace(" (BC)", "").replace(' ', 'T');
      boolean shortOffset = kind.endsWith("ZONE") && WHOLE_HOURS.matcher(iso).find();
      return iso + (shortOffset ? ":00" : "") + (text.contains("(BC)") ? " BC" : "");
    }
    return kind.equals("INTERVAL") ? interval(text) : kind.equals("BLOB") ? binary(text) : text;
  }

  private static String interval(String text) {
    StringBuilder out = new StringBuilder();
    boolean afterNegative = false;
    for (Matcher part = INTERVAL_PART.matcher(text); part.find(); ) {
      boolean negative = part.group().startsWith("-");
      out.append(out.isEmpty() ? "" : " ").append(afterNegative && !negative ? "+" : "");
      out.append(
          part.group(1) == null
              ? part.group()
              : part.group(1) + " " + part.group(2) + (part.group(1).equals("1") ? "" : "s"));
      afterNegative = negative;
    }
    return out.toString();
  }

  /** DuckDB writes printable bytes as they are, and any other as {@code \xAB}. */
  private static String binary(String text) {
    StringBuilder hex = new StringBuilder("\\x");
    for (int i = 0; i < text.length(); i += text.charAt(i) == '\\' ? 4 : 1) {
      hex.append(
          text.charAt(i) == '\\'
              ? text.substring(i + 2, i + 4).toLowerCase(Locale.ROOT)
              : HexFormat.of().toHexDigits((byte) text.charAt(i)));
    }
    return hex.toString();
  }
}
