package dev.weir.engine.load.reader;

/**
 * Recognises the values that most files have, without the cost of a pattern: plain whole numbers,
 * and dates and times as ISO 8601 writes them. Stateless.
 */
final class IsoText {
  private static final int WHOLE_LENGTH_MAX = 18;
  private static final String DATE = "0000-00-00";
  private static final String TIMESTAMP = "0000-00-00 00:00:00";

  /** Every month has as many days. */
  private static final int DAYS_MIN = 28;

  private IsoText() {}

  /** Whether it is a whole number of at most 18 digits, as a program prints it. */
  static boolean isWhole(String text) {
    int length = text.length();
    int start = length > 1 && text.charAt(0) == '-' ? 1 : 0;
    if (length - start > WHOLE_LENGTH_MAX || text.charAt(start) == '0' && length > 1) {
      return false;
    }
    for (int i = start; i < length; i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }

  /** Whether it is {@code YYYY-MM-DD}; false also for the last days of a month. */
  static boolean isDate(String text) {
    return has(text, DATE) && isDay(text);
  }

  /** Whether it is {@code YYYY-MM-DD HH:MM:SS}; false also for the last days of a month. */
  static boolean isTimestamp(String text) {
    return has(text, TIMESTAMP)
        && isDay(text)
        && number(text, 11) < 24
        && number(text, 14) < 60
        && number(text, 17) < 60;
  }

  private static boolean has(String text, String shape) {
    if (text.length() != shape.length()) {
      return false;
    }
    for (int i = 0; i < shape.length(); i++) {
      char c = text.charAt(i);
      if (shape.charAt(i) == '0' ? c < '0' || c > '9' : c != shape.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isDay(String text) {
    int month = number(text, 5);
    int day = number(text, 8);
    return month >= 1 && month <= 12 && day >= 1 && day <= DAYS_MIN && text.charAt(0) != '0';
  }

  private static int number(String text, int at) {
    return (text.charAt(at) - '0') * 10 + text.charAt(at + 1) - '0';
  }
}
