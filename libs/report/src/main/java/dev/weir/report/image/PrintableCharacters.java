package dev.weir.report.image;

import java.util.regex.Pattern;

/** Visible substitutes for characters that cannot be rendered. Pure functions. */
final class PrintableCharacters {
  /**
   * Matches control characters other than whitespace, and all other characters that XML 1.0
   * forbids.
   */
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\uFFFE\\uFFFF&&[^\\t\\n\\r]]");

  private PrintableCharacters() {}

  /**
   * Replaces each control character with its code. Removes unpaired surrogates, which result from
   * truncating a label.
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

  /** Formats a code point as, for example, {@code [U+0007]}. */
  static String code(int codePoint) {
    return "[U+%04X]".formatted(codePoint);
  }
}
