package dev.weir.engine.trino;

import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** Converts Trino's positions, which count code points, to indexes into a string. Immutable. */
final class CodePoints {
  private final String text;

  /** The index of each code point and of the end; null if they equal the positions. */
  private final int @Nullable [] indexes;

  CodePoints(String text) {
    this.text = text;
    int count = text.codePointCount(0, text.length());
    if (count == text.length()) {
      this.indexes = null;
      return;
    }
    this.indexes = new int[count + 1];
    for (int i = 0; i < count; i++) {
      indexes[i + 1] = text.offsetByCodePoints(indexes[i], 1);
    }
  }

  int start(Token token) {
    return index(token.getStartIndex());
  }

  int end(Token token) {
    return index(token.getStopIndex() + 1);
  }

  private int index(int position) {
    return indexes == null ? position : indexes[position];
  }

  /** Returns the index of a one-based line and column, at most the length of the text. */
  int index(int line, int column) {
    int index = 0;
    for (int i = 1; i < line; i++) {
      index = text.indexOf('\n', index) + 1;
      if (index == 0) {
        return text.length();
      }
    }
    for (int i = 1; i < column && index < text.length(); i++) {
      index = text.offsetByCodePoints(index, 1);
    }
    return index;
  }
}
