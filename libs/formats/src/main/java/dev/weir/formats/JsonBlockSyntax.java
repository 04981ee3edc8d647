package dev.weir.formats;

import dev.weir.formats.source.ByteSearch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Clean JSON: a sequence of objects or one array of objects, in the strict syntax of RFC 8259.
 *
 * @param rowPrefix the text at which a new row is expected to start
 */
record JsonBlockSyntax(boolean array, String rowPrefix) implements BlockSyntax {
  private static final Pattern ARRAY = Pattern.compile("\\s*\\[\\s*(\\{\\s*\"[^\"]*\")");

  /** An array may have no line breaks, so its rows are recognized by their first key. */
  static JsonBlockSyntax of(String sample) {
    Matcher array = ARRAY.matcher(sample);
    return array.lookingAt()
        ? new JsonBlockSyntax(true, array.group(1))
        : new JsonBlockSyntax(false, "{");
  }

  @Override
  public long firstLine() {
    return 1;
  }

  @Override
  public int findStart(byte[] bytes, int from, int to) {
    return from;
  }

  @Override
  public int findBoundary(byte[] bytes, int from, int to) {
    byte[] prefix = rowPrefix.getBytes(StandardCharsets.UTF_8);
    for (int at = to - prefix.length; at > from; at--) {
      if (ByteSearch.startsWith(bytes, at, prefix)
          && (array ? followsComma(bytes, from, at) : bytes[at - 1] == '\n')) {
        return at;
      }
    }
    return from;
  }

  /** Rules out the value of a key, which often has the same first key as the rows. */
  private static boolean followsComma(byte[] bytes, int from, int position) {
    int at = position - 1;
    while (at > from && Character.isWhitespace(bytes[at])) {
      at--;
    }
    return bytes[at] == ',';
  }

  @Override
  public RowBlock parse(TextBlock text) throws IOException {
    JsonBlockParser parser = new JsonBlockParser(text);
    return array ? parser.parseArray() : parser.parseSequence();
  }
}
