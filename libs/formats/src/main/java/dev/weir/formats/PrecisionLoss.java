package dev.weir.formats;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Detects values that lose precision in their column's type. */
final class PrecisionLoss {
  /** Number of significant decimal digits that a FLOAT always preserves. */
  private static final int FLOAT_DIGITS = 6;

  private static final int DOUBLE_DIGITS = 15;

  /**
   * Length of the shortest time string that has more than microsecond precision, {@code
   * 0:00:00.0000001}.
   */
  private static final int NANOS_LENGTH_MIN = 15;

  private static final Pattern NANOS = Pattern.compile(":\\d\\d[.,]\\d{6}0*[1-9]");

  private PrecisionLoss() {}

  /**
   * Describes how the value loses precision, as a phrase that follows the value in a warning ("is
   * rounded: …"). Returns null if nothing is lost.
   *
   * @param read the result of {@link ColumnFormat#read} for {@code text}
   */
  static @Nullable String of(ColumnFormat format, String text, String read) {
    return switch (format.family()) {
      case "DECIMAL" -> isRoundedDecimal(format, text, read) ? rounded(format, "") : null;
      case "FLOAT" -> isRoundedBinary(read, FLOAT_DIGITS) ? rounded(format, "DOUBLE") : null;
      case "DOUBLE" -> isRoundedBinary(read, DOUBLE_DIGITS) ? rounded(format, "DECIMAL") : null;
      case "TIME", "TIMESTAMP", "TIMESTAMP WITH TIME ZONE" -> ofTime(format, text);
      default -> null;
    };
  }

  private static String rounded(ColumnFormat format, String exactType) {
    return "is rounded: the column is "
        + format.type()
        + ". To keep all digits, load the value into a "
        + (exactType.isEmpty() ? "column with a larger scale." : exactType + " column.");
  }

  private static boolean isRoundedDecimal(ColumnFormat format, String text, String read) {
    if (text.equals(read)) {
      return false;
    }
    String plain = NumberParser.normalize(text, format.decimal());
    return plain != null && new BigDecimal(plain).compareTo(new BigDecimal(read)) != 0;
  }

  /**
   * Returns whether the nearest floating-point number differs from the input in any digit that the
   * input specifies.
   */
  private static boolean isRoundedBinary(String plain, int safeDigits) {
    if (plain.length() <= safeDigits || ColumnFormat.isSpecialNumber(plain)) {
      return false;
    }
    boolean single = safeDigits == FLOAT_DIGITS;
    double stored = single ? Float.parseFloat(plain) : Double.parseDouble(plain);
    String shortest = single ? Float.toString((float) stored) : Double.toString(stored);
    if (Double.isInfinite(stored) || shortest.equals(plain)) {
      return false;
    }
    BigDecimal written = new BigDecimal(plain).stripTrailingZeros();
    if (written.compareTo(new BigDecimal(shortest)) == 0) {
      return false;
    }
    // Some writers print more digits than the shortest representation has, such as
    // 0.10000000000000001.
    MathContext digits = new MathContext(written.precision(), RoundingMode.HALF_EVEN);
    return new BigDecimal(stored).round(digits).compareTo(written) != 0;
  }

  private static @Nullable String ofTime(ColumnFormat format, String text) {
    if (text.length() >= NANOS_LENGTH_MIN && hasFraction(text) && NANOS.matcher(text).find()) {
      return "is truncated to microseconds, the precision of " + format.type() + ".";
    }
    boolean time = format.type().equals("TIME");
    boolean zoned = format.zone() != null && !time && !format.type().equals("TIMESTAMP");
    ParsedDateTime dateTime = time || zoned ? format.parseDateTime(text) : null;
    if (dateTime == null || dateTime.time() == null) {
      return null;
    }
    if (time) {
      return dateTime.zone() == null ? null : "loses its UTC offset: the column is TIME.";
    }
    if (dateTime.zone() != null || dateTime.date() == null || format.zone() == null) {
      return null;
    }
    LocalDateTime local = dateTime.date().atTime(LocalTime.parse(dateTime.time()));
    if (format.zone().getRules().getValidOffsets(local).size() == 1) {
      return null;
    }
    return ("falls into a clock change of the time zone %s and is read with the offset before"
                + " the change.")
            .formatted(format.zone())
        + " Include the UTC offset in the timestamp, such as +01:00.";
  }

  private static boolean hasFraction(String text) {
    return text.indexOf('.') >= 0 || text.indexOf(',') >= 0;
  }
}
