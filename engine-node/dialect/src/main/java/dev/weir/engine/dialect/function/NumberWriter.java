package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.NOT_SUPPORTED;
import static dev.weir.engine.analyzer.function.FunctionException.OUT_OF_RANGE;
import static dev.weir.engine.analyzer.function.FunctionException.UNDEFINED_FUNCTION;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** PostgreSQL's {@code to_char} of a number, in the C locale. Not thread-safe. */
final class NumberWriter {
  private static final int DOUBLE_DIGITS = 15;
  private static final int FLOAT_DIGITS = 6;
  private static final int ROMAN_WIDTH = 15;
  private static final String ROMAN_LETTERS = "IVXLCDM";

  private final NumberTemplate template;
  private final boolean fill;
  private final boolean negative;

  /** The digits and the decimal point; {@code #} for each digit if the number does not fit. */
  private final String digits;

  /** The number of integer positions that the number leaves empty. */
  private final int padding;

  /** The position after which a trailing sign is written. */
  private final int lastPosition;

  /** The index of the last character of {@link #digits} that FM retains; -1 for all. */
  private final int lastRetained;

  private final boolean trailingSign;
  private final boolean brackets;
  private final boolean hidesLeadingZero;
  private final StringBuilder out = new StringBuilder();
  private boolean signPending;
  private boolean afterDigit;
  private int position;
  private int next;

  /** The length of the output when the digits ran out; PostgreSQL writes nothing after that. */
  private int length = -1;

  private NumberWriter(
      NumberTemplate template, String magnitude, boolean negative, int fractionDigits) {
    this.template = template;
    this.fill = template.has("FM");
    this.negative = negative;
    int width = template.integerDigits + template.shiftDigits;
    int point = magnitude.indexOf('.');
    int used = point < 0 ? magnitude.length() : point;
    digits = used > width ? "#".repeat(width) + "." + "#".repeat(fractionDigits) : magnitude;
    padding = Math.max(0, width - used);
    boolean placedSign = template.has("MI") || template.has("SG");
    signPending = !placedSign && (template.has("PL") || negative || !fill || template.has("S"));
    brackets = template.has("PR") && (negative || !fill || placedSign || template.has("PL"));
    trailingSign =
        template.has("S") && (template.digitsBeforeSign < 0 || template.digitsBeforeSign == width);
    hidesLeadingZero = template.firstZero < 0 && digits.startsWith("0") && fractionDigits > 0;
    lastPosition =
        width + fractionDigits - (signPending || padding > 0 ? 1 : 2) + (template.has(".") ? 1 : 0);
    lastRetained = fill && template.has(".") ? lastRetained() : -1;
  }

  /**
   * @param type DuckDB's name of the type of the value
   */
  static String write(String value, String type, String pattern) {
    int significant =
        type.equals("DOUBLE") ? DOUBLE_DIGITS : type.equals("FLOAT") ? FLOAT_DIGITS : 0;
    if (significant == 0 && !type.matches("DECIMAL[^\\[]*|\\w*INT(EGER)?")) {
      throw new FunctionException(
          UNDEFINED_FUNCTION,
          "function to_char does not take a value of type " + type,
          "Cast the value to a number, date, timestamp or interval.");
    }
    NumberTemplate template = NumberTemplate.of(pattern);
    if (value.endsWith("nan") || value.endsWith("inf")) {
      return writeSpecial(template, value);
    }
    BigDecimal number =
        significant == 0
            ? new BigDecimal(value)
            : binary(
                value,
                significant,
                template.has("RN") || template.has("EEEE") ? 0 : template.shiftDigits);
    RoundingMode rounding = significant == 0 ? RoundingMode.HALF_UP : RoundingMode.HALF_EVEN;
    if (template.has("EEEE")) {
      return scientific(number, template.fractionDigits, rounding);
    }
    if (template.has("RN")) {
      return roman(template, number.setScale(0, rounding));
    }
    int scale = template.fractionDigits;
    if (significant == 0) {
      number = number.movePointRight(template.shiftDigits);
    } else {
      scale = Math.clamp(significant - (long) number.setScale(0, rounding).precision(), 0, scale);
    }
    BigDecimal rounded = number.setScale(scale, rounding);
    boolean negative = significant == 0 ? rounded.signum() < 0 : value.startsWith("-");
    return new NumberWriter(template, rounded.abs().toPlainString(), negative, scale).write();
  }

  /** Returns the exact value of a floating-point number, after a shift in its own precision. */
  private static BigDecimal binary(String value, int significant, int shift) {
    double factor = Math.pow(10, shift);
    double shifted =
        significant == FLOAT_DIGITS
            ? Float.parseFloat(value) * (float) factor
            : Double.parseDouble(value) * factor;
    if (!Double.isFinite(shifted)) {
      throw new FunctionException(OUT_OF_RANGE, "value out of range: overflow");
    }
    return new BigDecimal(shifted);
  }

  private static String writeSpecial(NumberTemplate template, String value) {
    if (template.has("EEEE")) {
      return " "
          + "#".repeat(template.integerDigits)
          + "."
          + "#".repeat(template.fractionDigits + 4);
    }
    if (template.has("RN")) {
      return roman(template, BigDecimal.ZERO);
    }
    String name = value.endsWith("nan") ? "NaN" : "Infinity";
    return new NumberWriter(
            template,
            name,
            value.equals("-inf"),
            Math.min(template.fractionDigits, DOUBLE_DIGITS - name.length()))
        .write();
  }

  private static String scientific(BigDecimal number, int scale, RoundingMode rounding) {
    // For a decimal, PostgreSQL chooses the exponent before it rounds, so 9.99 becomes 10.0e+00.
    BigDecimal sized =
        rounding == RoundingMode.HALF_UP
            ? number
            : number.round(new MathContext(scale + 1, rounding));
    int exponent = number.signum() == 0 ? 0 : sized.precision() - sized.scale() - 1;
    String mantissa = number.movePointLeft(exponent).setScale(scale, rounding).toPlainString();
    return (number.signum() < 0 ? "" : " ")
        + mantissa
        + String.format(Locale.ROOT, "e%+03d", exponent);
  }

  private static String roman(NumberTemplate template, BigDecimal number) {
    String numeral =
        number.signum() > 0 && number.doubleValue() < 4000
            ? romanNumeral(number.intValue())
            : "#".repeat(ROMAN_WIDTH);
    StringBuilder text = new StringBuilder();
    for (NumberTemplate.Part part : template.parts) {
      switch (part.pattern()) {
        case "RN" ->
            text.repeat(' ', template.has("FM") ? 0 : ROMAN_WIDTH - numeral.length())
                .append(part.text().equals("rn") ? numeral.toLowerCase(Locale.ROOT) : numeral);
        case "" -> text.append(part.text());
        case "FM", "9", "0", ".", "TH" -> {}
        default ->
            throw new FunctionException(
                NOT_SUPPORTED, "the pattern " + quote(part.text()) + " cannot be used with RN");
      }
    }
    return text.toString();
  }

  private static String romanNumeral(int number) {
    StringBuilder numeral = new StringBuilder();
    for (int place = 3; place >= 0; place--) {
      int digit = number / Math.powExact(10, place) % 10;
      char one = ROMAN_LETTERS.charAt(2 * place);
      if (digit % 5 == 4) {
        numeral.append(one).append(ROMAN_LETTERS.charAt(2 * place + (digit + 1) / 5));
      } else {
        numeral.append(digit < 5 ? "" : ROMAN_LETTERS.charAt(2 * place + 1)).repeat(one, digit % 5);
      }
    }
    return numeral.toString();
  }

  private int lastRetained() {
    int last = digits.indexOf('.') < 0 ? -1 : digits.length() - 1;
    while (last >= 0 && digits.charAt(last) == '0') {
      last--;
    }
    return last < 0
        ? -1
        : Math.max(last, Math.min(digits.length() - 1, template.zeroDigits - padding));
  }

  private String write() {
    String blank = fill ? "" : " ";
    for (NumberTemplate.Part part : template.parts) {
      switch (part.pattern()) {
        case "9", "0", "." -> writePosition(part.pattern().equals("0"));
        case "," -> out.append(afterDigit ? "," : blank);
        case "L" -> out.append(' ');
        case "MI" -> out.append(negative ? "-" : blank);
        case "PL" -> out.append(negative ? blank : "+");
        case "SG" -> out.append(sign());
        case "TH" -> {
          if (!negative && !template.has(".") && !digits.startsWith("#")) {
            if (!TemplateText.isDigit(digits.charAt(0))) {
              throw new FunctionException(
                  FunctionException.INVALID_TEXT, "the pattern TH needs a number");
            }
            out.append(TemplateText.ordinal(digits, part.text()));
          }
        }
        case "" -> out.append(part.text());
        default -> {}
      }
    }
    return length < 0 ? out.toString() : out.substring(0, length);
  }

  private void writePosition(boolean forced) {
    boolean zeroPadded = template.firstZero >= 0 && position >= template.firstZero;
    boolean endsAtPoint = lastRetained >= 0 && digits.charAt(lastRetained) == '.';
    boolean hidden = hidesLeadingZero && next == 0;
    if (signPending && (position >= padding || zeroPadded) && (!hidden || endsAtPoint)) {
      writeLeadingSign();
    }
    afterDigit = false;
    if (position < padding) {
      afterDigit = zeroPadded;
      out.append(zeroPadded ? "0" : fill ? "" : " ");
    } else {
      boolean retained = lastRetained < 0 || next <= lastRetained || forced;
      if (hidden) {
        out.append(!fill ? " " : endsAtPoint ? "0" : "");
      } else if (retained && next < digits.length()) {
        afterDigit = digits.charAt(next) != '.';
        out.append(digits.charAt(next));
      } else if (retained && length < 0) {
        length = out.length();
      }
      next++;
    }
    if (position == lastPosition && lastRetained != next) {
      writeTrailingSign();
    }
    position++;
  }

  private void writeLeadingSign() {
    if (trailingSign) {
      return;
    }
    signPending = false;
    if (template.has("S")) {
      out.append(sign());
    } else if (negative) {
      out.append(brackets ? '<' : '-');
    } else if (brackets || !fill) {
      out.append(' ');
    }
  }

  private void writeTrailingSign() {
    if (brackets && !signPending) {
      out.append(negative ? '>' : ' ');
    } else if (trailingSign) {
      out.append(sign());
    }
  }

  private char sign() {
    return negative ? '-' : '+';
  }
}
