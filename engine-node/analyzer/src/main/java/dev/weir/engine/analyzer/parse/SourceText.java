package dev.weir.engine.analyzer.parse;

import dev.weir.contracts.error.SourcePosition;

/**
 * Statement text that converts DuckDB's UTF-8 byte offsets to character indexes, lines and columns.
 * Immutable.
 */
public final class SourceText {
  private final String text;
  private final boolean ascii;

  public SourceText(String text) {
    this.text = text;
    this.ascii = text.chars().allMatch(c -> c < 0x80);
  }

  public String text() {
    return text;
  }

  /**
   * Returns the index of the character that starts at or after a byte offset, at most the text's
   * length.
   */
  public int charAt(int byteOffset) {
    if (ascii) {
      return Math.clamp(byteOffset, 0, text.length());
    }
    int bytes = 0;
    int index = 0;
    while (index < text.length() && bytes < byteOffset) {
      int codePoint = text.codePointAt(index);
      bytes += codePoint < 0x80 ? 1 : codePoint < 0x800 ? 2 : codePoint < 0x10000 ? 3 : 4;
      index += Character.charCount(codePoint);
    }
    return index;
  }

  /** Returns the position of the range from {@code start} to {@code end}, which may be empty. */
  public SourcePosition position(int start, int end) {
    int from = Math.clamp(start, 0, text.length());
    int line = 1;
    int lineStart = 0;
    for (int i = 0; i < from; i++) {
      if (text.charAt(i) == '\n') {
        line++;
        lineStart = i + 1;
      }
    }
    int lineEnd = text.indexOf('\n', from);
    int last = Math.min(end, lineEnd < 0 ? text.length() : lineEnd);
    return new SourcePosition(line, from - lineStart + 1, Math.max(1, last - from));
  }
}
