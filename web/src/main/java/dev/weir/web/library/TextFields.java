package dev.weir.web.library;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import org.jspecify.annotations.Nullable;

/** Validates the free text in a request. */
final class TextFields {
  private TextFields() {}

  /**
   * Returns the stripped text; an empty string for null.
   *
   * @throws WeirException BAD_REQUEST if it is too long
   */
  static String limited(String field, @Nullable String value, int lengthMax) {
    String text = value == null ? "" : value.strip();
    if (text.length() > lengthMax) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The %s has %s characters, but the limit is %s."
              .formatted(field, text.length(), lengthMax),
          "Shorten the " + field + ".");
    }
    return text;
  }
}
