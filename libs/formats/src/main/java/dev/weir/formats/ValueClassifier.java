package dev.weir.formats;

import dev.weir.formats.source.ByteSearch;
import dev.weir.formats.value.CanonicalValues;
import dev.weir.types.NumberValues;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Computes the {@link ValueSummary} of one column of a block from its bytes. Not thread-safe. */
final class ValueClassifier {
  /** With an exponent of two digits, no number of this length overflows a DOUBLE. */
  private static final int NUMBER_LENGTH_MAX = 38;

  /** The digits that a DOUBLE always retains. */
  private static final int DOUBLE_DIGITS = 15;

  private static final int YEAR_DIGITS = 4;

  private final byte[] bytes;
  private final byte[][] declaredNulls;
  private final boolean findsTotals;
  private final byte[][] words = new byte[ColumnProfile.WORDS_MAX][];
  private int wordCount;
  private boolean hasManyWords;
  private int traits;
  private int count;
  private int integerDigits;
  private int fractionDigits;

  /**
   * @param missing the strings that represent NULL
   * @param findsTotals whether the column can hold the label of a totals row
   */
  ValueClassifier(byte[] bytes, Set<String> missing, boolean findsTotals) {
    this.bytes = bytes;
    this.declaredNulls =
        missing.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new);
    this.findsTotals = findsTotals;
  }

  ValueSummary summarize(ValueVector column) {
    for (int row = 0; row < column.size(); row++) {
      byte kind = column.kind(row);
      if (kind == ValueVector.MISSING) {
        continue;
      }
      int from = column.start(row);
      int to = column.end(row);
      if (from < to && bytes[from] > ' ' && bytes[to - 1] > ' ') {
        add(kind, from, to);
      } else {
        stripAndAdd(kind, from, to);
      }
    }
    List<String> distinct =
        Arrays.stream(words, 0, wordCount)
            .map(word -> new String(word, StandardCharsets.UTF_8))
            .toList();
    return new ValueSummary(
        traits, count, integerDigits, fractionDigits, hasManyWords ? null : distinct);
  }

  private void stripAndAdd(byte kind, int start, int end) {
    int from = start;
    while (from < end && isWhitespace(from)) {
      from += bytes[from] < 0 ? 3 : 1;
    }
    int to = end;
    while (from < to) {
      int last = to - (bytes[to - 1] < 0 ? 3 : 1);
      if (last < from || (bytes[last] < 0) != (bytes[to - 1] < 0) || !isWhitespace(last)) {
        break;
      }
      to = last;
    }
    traits |= from == to || to - from < end - start ? ValueTraits.PADDED : 0;
    add(kind, from, to);
  }

  /** Every character that {@link String#strip} removes has one or three bytes. */
  private boolean isWhitespace(int at) {
    if (bytes[at] >= 0) {
      return Character.isWhitespace(bytes[at]);
    }
    return (bytes[at] & 0xf0) == 0xe0
        && Character.isWhitespace(
            (bytes[at] & 0x0f) << 12 | (bytes[at + 1] & 0x3f) << 6 | (bytes[at + 2] & 0x3f));
  }

  private void add(byte kind, int from, int to) {
    if (isAmong(declaredNulls, declaredNulls.length, from, to)) {
      traits |= ValueTraits.DECLARED_NULL;
      return;
    }
    if (from == to) {
      return;
    }
    count++;
    int shape = bytes[from] <= '9' ? numericShape(from, to) : wordShape(from, to);
    traits |= shape | storageTrait(kind, shape);
    if (shape == ValueTraits.TEXT && (hasManyWords || !isAmong(words, wordCount, from, to))) {
      addText(from, to);
    }
    if ((traits & ValueTraits.NOT_BASE64) == 0 && !ColumnFormat.isBase64(string(from, to))) {
      traits |= ValueTraits.NOT_BASE64;
    }
  }

  private static int storageTrait(byte kind, int shape) {
    return switch (kind) {
      case ValueVector.NUMBER -> ValueTraits.JSON_NUMBER;
      case ValueVector.NESTED -> ValueTraits.JSON_NESTED;
      case ValueVector.QUOTED ->
          (shape & (ValueTraits.NUMBERS | ValueTraits.BOOLEAN)) == 0
              ? 0
              : ValueTraits.QUOTED_NUMBER_OR_BOOLEAN;
      default -> 0;
    };
  }

  private void addText(int from, int to) {
    hasManyWords = wordCount == words.length;
    if (!hasManyWords) {
      words[wordCount++] = Arrays.copyOfRange(bytes, from, to);
    }
    if (to - from <= NullText.LENGTH_MAX && NullText.isSpelling(string(from, to))) {
      traits |= ValueTraits.NULL_TEXT;
    }
    if (findsTotals && TotalsLabel.isCandidate(string(from, to))) {
      traits |= ValueTraits.TOTALS_LABEL;
    }
  }

  private int wordShape(int from, int to) {
    return isWord("true", from, to) || isWord("false", from, to)
        ? ValueTraits.BOOLEAN
        : ValueTraits.TEXT;
  }

  private boolean isWord(String lowerCase, int from, int to) {
    boolean equal = to - from == lowerCase.length();
    for (int at = from; equal && at < to; at++) {
      equal = (bytes[at] | ('a' - 'A')) == lowerCase.charAt(at - from);
    }
    return equal;
  }

  private int numericShape(int from, int to) {
    int first = bytes[from] == '-' ? from + 1 : from;
    int at = ByteSearch.skipDigits(bytes, first, to);
    int digits = at - first;
    if (digits == 0 || (bytes[first] == '0' && digits > 1) || to - from > NUMBER_LENGTH_MAX) {
      return ValueTraits.TEXT;
    }
    if (at < to && bytes[at] == '-') {
      return digits == YEAR_DIGITS && first == from
          ? TemporalShapes.of(bytes, from, to)
          : ValueTraits.TEXT;
    }
    integerDigits = Math.max(integerDigits, digits);
    int shape = at == to ? integerShape(from, first, digits) : fractionShape(at, to);
    if (to - from > DOUBLE_DIGITS && shape != ValueTraits.TEXT) {
      checkRounding(from, to);
    }
    return shape;
  }

  private int integerShape(int from, int first, int digits) {
    boolean negativeZero = first > from && bytes[first] == '0';
    return negativeZero || digits > CanonicalValues.INTEGER_DIGITS_MAX
        ? ValueTraits.TEXT
        : ValueTraits.INTEGER;
  }

  /** Returns the shape of a value from the text after its integer digits. */
  private int fractionShape(int from, int to) {
    int at = from;
    if (bytes[at] == '.') {
      at = ByteSearch.skipDigits(bytes, from + 1, to);
      if (at == from + 1) {
        return ValueTraits.TEXT;
      }
      fractionDigits = Math.max(fractionDigits, at - from - 1);
    }
    if (at == to) {
      return ValueTraits.FRACTION;
    }
    int exponent = at + (bytes[at + 1] == '-' || bytes[at + 1] == '+' ? 2 : 1);
    boolean scientific =
        (bytes[at] == 'e' || bytes[at] == 'E')
            && exponent < to
            && to - exponent <= 2
            && ByteSearch.skipDigits(bytes, exponent, to) == to;
    return scientific ? ValueTraits.SCIENTIFIC : ValueTraits.TEXT;
  }

  private void checkRounding(int from, int to) {
    if ((traits & ValueTraits.ROUNDED_AS_DOUBLE) == 0
        && NumberValues.isRounded(string(from, to), false)) {
      traits |= ValueTraits.ROUNDED_AS_DOUBLE;
    }
  }

  private boolean isAmong(byte[][] values, int size, int from, int to) {
    for (int i = 0; i < size; i++) {
      byte[] value = values[i];
      if (value.length == to - from && ByteSearch.startsWith(bytes, from, value)) {
        return true;
      }
    }
    return false;
  }

  private String string(int from, int to) {
    return new String(bytes, from, to - from, StandardCharsets.UTF_8);
  }
}
