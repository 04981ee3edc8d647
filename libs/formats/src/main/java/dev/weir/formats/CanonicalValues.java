package dev.weir.formats;

/**
 * Fast checks, without regular expressions, for the most common values: plain integers and ISO 8601
 * dates and timestamps.
 */
final class CanonicalValues {
  private static final int INTEGER_DIGITS_MAX = 18;
  private static final String DATE = "0000-00-00";
  private static final String TIMESTAMP = "0000-00-00 00:00:00";

  /** Days up to this number are valid in every month. */
  private static final int DAYS_MIN = 28;

  private CanonicalValues() {}

  /**
   * Returns whether the string is an integer of at most 18 digits without leading zeros or
   * separators.
   */
  static boolean isInteger(String text) {
    int length = text.length();
    int start = length > 1 && text.charAt(0) == '-' ? 1 : 0;
    if (length - start > INTEGER_DIGITS_MAX || text.charAt(start) == '0' && length > 1) {
      return false;
    }
    for (int i = start; i < length; i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the string is {@code YYYY-MM-DD}. Days after the 28th return false and are left
   * to the full parser.
   */
  static boolean isDate(String text) {
    return matchesShape(text, DATE) && isDay(text);
  }

  /**
   * Returns whether the string is {@code YYYY-MM-DD HH:MM:SS}. Days after the 28th return false and
   * are left to the full parser.
   */
  static boolean isTimestamp(String text) {
    return matchesShape(text, TIMESTAMP)
        && isDay(text)
        && twoDigits(text, 11) < 24
        && twoDigits(text, 14) < 60
        && twoDigits(text, 17) < 60;
  }

  private static boolean matchesShape(String text, String shape) {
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
    int month = twoDigits(text, 5);
    int day = twoDigits(text, 8);
    return month >= 1 && month <= 12 && day >= 1 && day <= DAYS_MIN && text.charAt(0) != '0';
  }

  private static int twoDigits(String text, int at) {
    return (text.charAt(at) - '0') * 10 + text.charAt(at + 1) - '0';
  }
}
