package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_TEXT;
import static dev.weir.engine.analyzer.function.FunctionException.NOT_SUPPORTED;
import static dev.weir.engine.analyzer.function.FunctionException.OUT_OF_RANGE;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's {@code to_number}, in the C locale. Not thread-safe. */
final class NumberReader {
  private final NumberTemplate template;
  private final String input;
  private final StringBuilder integer = new StringBuilder();
  private final StringBuilder fraction = new StringBuilder();
  private boolean afterPoint;
  private char sign;
  private int position;

  private NumberReader(NumberTemplate template, String input) {
    this.template = template;
    this.input = input;
  }

  static @Nullable String read(String input, String pattern) {
    NumberTemplate template = NumberTemplate.of(pattern);
    if (template.has("RN") || template.has("EEEE")) {
      throw new FunctionException(
          NOT_SUPPORTED,
          "\"RN\" and \"EEEE\" are not supported for input",
          "Cast a number in scientific notation instead.");
    }
    return pattern.isEmpty() ? null : new NumberReader(template, input).read();
  }

  private String read() {
    for (NumberTemplate.Part part : template.parts) {
      if (position >= input.length()) {
        break;
      }
      switch (part.pattern()) {
        case "9", "0", "." -> readPosition(!part.pattern().equals("."));
        case "," -> position += peek(0) == ',' && !template.has("FM") ? 1 : 0;
        case "L" -> skipText(1);
        case "TH" -> skipText(template.has(".") ? 0 : 2);
        case "MI" -> readPlacedSign("-");
        case "PL" -> readPlacedSign("+");
        case "SG" -> readPlacedSign("+-");
        case "" -> part.text().codePoints().forEach(_ -> advance());
        default -> {}
      }
    }
    if (!hasDigits()) {
      throw new FunctionException(
          INVALID_TEXT,
          "invalid input syntax for type numeric: " + quote(input),
          "Check that the template matches the string.");
    }
    BigDecimal number = new BigDecimal((sign == '-' ? "-0" : "0") + integer + "." + fraction);
    if (number.signum() != 0
        && number.precision() - number.scale() > template.integerDigits + template.shiftDigits) {
      throw new FunctionException(
          OUT_OF_RANGE, "numeric field overflow in " + quote(input), "Add digits to the template.");
    }
    return number.movePointLeft(template.shiftDigits).toPlainString();
  }

  /** Consumes one character, whether or not it is a digit, and a space or sign next to it. */
  private void readPosition(boolean digitPattern) {
    position += peek(0) == ' ' ? 1 : 0;
    if (sign == 0 && digitPattern && !hasDigits()) {
      boolean bracket = template.has("PR") && peek(0) == '<';
      if (bracket || isSign(peek(0))) {
        sign = bracket ? '-' : peek(0);
        position++;
      }
    }
    boolean digit = TemplateText.isDigit(peek(0));
    boolean point = peek(0) == '.' && template.has(".") && !afterPoint;
    if (digit && afterPoint && fraction.length() == template.fractionDigits) {
      advance();
      return;
    }
    if (digit) {
      (afterPoint ? fraction : integer).append(peek(0));
    }
    afterPoint |= point;
    if (sign == 0 && hasDigits()) {
      if (template.has("S") && (digit || point) && isSign(peek(1))) {
        sign = input.charAt(++position);
      } else if (isSign(peek(0))
          && (template.has("MI") || template.has("PL") || template.has("SG"))) {
        sign = peek(0);
      }
    }
    advance();
  }

  private void readPlacedSign(String signs) {
    if (signs.indexOf(peek(0)) < 0) {
      skipText(1);
    } else {
      sign = input.charAt(position++);
    }
  }

  private void skipText(int characters) {
    for (int i = 0; i < characters && "0123456789.,+-".indexOf(peek(0)) < 0; i++) {
      advance();
    }
  }

  private boolean hasDigits() {
    return !integer.isEmpty() || !fraction.isEmpty();
  }

  private static boolean isSign(char c) {
    return c == '+' || c == '-';
  }

  private void advance() {
    position = position < input.length() ? input.offsetByCodePoints(position, 1) : position;
  }

  private char peek(int ahead) {
    return position + ahead < input.length() ? input.charAt(position + ahead) : 0;
  }
}
