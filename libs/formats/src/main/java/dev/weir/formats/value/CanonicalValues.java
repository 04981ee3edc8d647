package dev.weir.formats.value;

import dev.weir.types.TemporalText;
import java.time.DateTimeException;

/**
 * Fast checks, without regular expressions, for the most common values: plain integers and ISO 8601
 * dates and timestamps.
 */
public final class CanonicalValues {
  public static final int INTEGER_DIGITS_MAX = 18;

  private CanonicalValues() {}

  /**
   * Returns whether the string is an integer of at most 18 digits without leading zeros or
   * separators.
   */
  public static boolean isInteger(String text) {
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

  /** Returns whether the string is {@code YYYY-MM-DD}. */
  public static boolean isDate(String text) {
    return text.length() == 10 && isLocal(text);
  }

  /** Returns whether the string is {@code YYYY-MM-DD HH:MM:SS}. */
  public static boolean isTimestamp(String text) {
    return text.length() == 19 && text.charAt(10) == ' ' && text.charAt(16) == ':' && isLocal(text);
  }

  private static boolean isLocal(String text) {
    try {
      return text.charAt(0) > '0'
          && text.charAt(4) == '-'
          && text.charAt(7) == '-'
          && TemporalText.find(text).filter(parsed -> parsed.offset() == null).isPresent();
    } catch (DateTimeException noSuchDay) {
      return false;
    }
  }
}
