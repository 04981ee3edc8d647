package dev.weir.formats;

import com.fasterxml.jackson.core.JsonParser;
import dev.weir.formats.source.ByteSearch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses one block of {@link JsonBlockSyntax}. Jackson, which would decode every value to
 * characters, handles only nested values and strings with escape sequences. Not thread-safe.
 */
final class JsonBlockParser {
  /** Limits rows times keys, and thereby the memory for objects that have few keys in common. */
  private static final int CELLS_MAX = 1 << 18;

  /** Limits the length of keys and numbers and the nesting depth, to less than Jackson accepts. */
  private static final int SIZE_MAX = 500;

  private static final byte[] NULL = "null".getBytes(StandardCharsets.UTF_8);
  private static final byte[] TRUE = "true".getBytes(StandardCharsets.UTF_8);
  private static final byte[] FALSE = "false".getBytes(StandardCharsets.UTF_8);

  private final TextBlock text;
  private final byte[] bytes;
  private final RowBlock block;
  private final Map<String, Key> keys = new HashMap<>();
  private final Key beforeFirst = new Key(new ValueVector(0));
  private int at;

  /** A key, and the key that followed it last time, which usually follows it again. */
  private static final class Key {
    private final ValueVector column;
    private @Nullable Key next;

    /** The text from the end of this key's value through the colon of {@link #next}. */
    private byte[] separator = new byte[0];

    Key(ValueVector column) {
      this.column = column;
    }
  }

  JsonBlockParser(TextBlock text) {
    this.text = text;
    this.bytes = text.bytes();
    this.block = new RowBlock(text);
    this.at = text.start();
  }

  RowBlock parseSequence() throws IOException {
    while (!isAtEnd()) {
      parseObject();
    }
    return block;
  }

  RowBlock parseArray() throws IOException {
    if (text.index() == 0) {
      expect('[');
    }
    do {
      if (!text.last() && isAtEnd()) {
        return block;
      }
      parseObject();
    } while (accept(','));
    expect(']');
    NotCleanException.require(text.last() && isAtEnd(), "text follows the array");
    return block;
  }

  private void parseObject() throws IOException {
    expect('{');
    int row = block.addRow();

    for (Key key = nextKey(beforeFirst); key != null; key = nextKey(key)) {
      NotCleanException.require(key.column.size() <= row, "a key is repeated");
      NotCleanException.require(keys.size() * (long) row <= CELLS_MAX, "the keys are sparse");
      parseValue(key.column, row);
    }
  }

  /** Advances past the next key and its colon. Returns null after the end of the object. */
  private @Nullable Key nextKey(Key previous) throws IOException {
    if (previous.next != null && ByteSearch.startsWith(bytes, at, previous.separator)) {
      at += previous.separator.length;
      return previous.next;
    }
    int start = at;
    int line = block.lineCount();
    if (accept('}')) {
      return null;
    }
    if (previous != beforeFirst) {
      expect(',');
    }
    Key key = parseKey();
    expect(':');
    if (line == block.lineCount()) {
      previous.next = key;
      previous.separator = Arrays.copyOfRange(bytes, start, at);
    }
    return key;
  }

  private Key parseKey() throws IOException {
    skipWhitespace();
    int start = at;
    NotCleanException.require(bytes[at] == '"', "a key is expected");
    String name = skipString() ? decode(start) : string(start + 1, at - 1);
    NotCleanException.require(name.length() <= SIZE_MAX, "a key is long");
    return keys.computeIfAbsent(name, _ -> new Key(block.column(name)));
  }

  private void parseValue(ValueVector column, int row) throws IOException {
    skipWhitespace();
    int start = at;
    switch (bytes[at]) {
      case '"' -> {
        int end = skipString() ? overwrite(start + 1, decode(start)) : at - 1;
        column.set(row, ValueVector.QUOTED, start + 1, end);
      }
      case '{', '[' -> {
        skipNested();
        column.set(row, ValueVector.NESTED, start, overwrite(start, decode(start)));
      }
      case 'n' -> column.set(row, ValueVector.MISSING, start, skipLiteral(NULL));
      case 't' -> column.set(row, ValueVector.BARE, start, skipLiteral(TRUE));
      case 'f' -> column.set(row, ValueVector.BARE, start, skipLiteral(FALSE));
      default -> column.set(row, ValueVector.NUMBER, start, skipNumber());
    }
  }

  /** Advances past a string and returns whether it has escape sequences. */
  private boolean skipString() throws NotCleanException {
    boolean escaped = false;
    int end = ByteSearch.findSpecial(bytes, at + 1, '\\');
    while (bytes[end] == '\\' && bytes[end + 1] >= ' ') {
      escaped = true;
      end = ByteSearch.findSpecial(bytes, end + 2, '\\');
    }
    NotCleanException.require(bytes[end] == '"', "a string is not closed");
    at = end + 1;
    return escaped;
  }

  private void skipNested() throws NotCleanException {
    int depth = 0;
    do {
      skipWhitespace();
      byte next = bytes[at];
      NotCleanException.require(
          next > ' ' && next != '/' && depth < SIZE_MAX, "a nested value is irregular");
      if (next == '"') {
        skipString();
      } else {
        depth += next == '{' || next == '[' ? 1 : 0;
        depth -= next == '}' || next == ']' ? 1 : 0;
        at++;
      }
    } while (depth > 0);
  }

  private int skipLiteral(byte[] literal) throws NotCleanException {
    NotCleanException.require(ByteSearch.startsWith(bytes, at, literal), "a word is unknown");
    at += literal.length;
    return at;
  }

  private int skipNumber() throws NotCleanException {
    int start = at;
    at += bytes[at] == '-' ? 1 : 0;
    at = bytes[at] == '0' ? at + 1 : skipDigits(at);
    if (bytes[at] == '.') {
      at = skipDigits(at + 1);
    }
    if (bytes[at] == 'e' || bytes[at] == 'E') {
      at = skipDigits(at + (bytes[at + 1] == '-' || bytes[at + 1] == '+' ? 2 : 1));
    }
    NotCleanException.require(at - start <= SIZE_MAX, "a number is long");
    return at;
  }

  private int skipDigits(int from) throws NotCleanException {
    int end = ByteSearch.skipDigits(bytes, from, text.end());
    NotCleanException.require(end > from, "a digit is expected");
    return end;
  }

  /** Returns the value that ends at the current position, as {@link JsonRowCursor} does. */
  private String decode(int start) throws IOException {
    try (JsonParser parser = JsonObjects.JSON.createParser(string(start, at))) {
      return parser.nextToken().isStructStart() ? JsonRowCursor.nested(parser) : parser.getText();
    }
  }

  /** Replaces the text before the current position with its value, and returns the value's end. */
  private int overwrite(int start, String value) throws NotCleanException {
    byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
    int end = start + encoded.length;
    NotCleanException.require(end <= at, "a value is longer than its text");
    System.arraycopy(encoded, 0, bytes, start, encoded.length);
    NotCleanException.require(string(start, end).equals(value), "a surrogate is unpaired");
    return end;
  }

  private String string(int from, int to) {
    return new String(bytes, from, to - from, StandardCharsets.UTF_8);
  }

  private boolean isAtEnd() {
    skipWhitespace();
    return at == text.end();
  }

  private void expect(char wanted) throws NotCleanException {
    NotCleanException.require(accept(wanted), "the syntax is not strict JSON");
  }

  private boolean accept(char wanted) {
    skipWhitespace();
    if (bytes[at] != wanted) {
      return false;
    }
    at++;
    return true;
  }

  private void skipWhitespace() {
    for (byte next = bytes[at]; next <= ' '; next = bytes[++at]) {
      if (next == '\n') {
        block.addLineBreak();
      } else if (next != ' ' && next != '\t' && (next != '\r' || bytes[at + 1] != '\n')) {
        return;
      }
    }
  }
}
