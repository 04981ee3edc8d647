package dev.weir.report.image;

import java.util.regex.Pattern;

/** Visible substitutes for characters that cannot be rendered. Pure functions. */
final class Characters {
  /** Control characters but white space, and all else that XML 1.0 does not allow. */
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\uFFFE\\uFFFF&&[^\\t\\n\\r]]");

  private Characters() {}

  /**
   * The text with the code of each control character in its place. Half of a surrogate pair, which
   * is left where a label was shortened, is removed.
   */
  static String printable(String text) {
    return UNPRINTABLE
        .matcher(text)
        .replaceAll(
            found -> {
              char character = found.group().charAt(0);
              return Character.isSurrogate(character) ? "" : code(character);
            });
  }

  /** {@code [U+0007]}. */
  static String code(int codePoint) {
    return "[U+%04X]".formatted(codePoint);
  }
}
