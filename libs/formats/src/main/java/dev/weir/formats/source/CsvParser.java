package dev.weir.formats.source;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.Reader;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Splits delimited text into rows. Unlike DuckDB's reader, it accepts all line endings, even mixed,
 * tracks the line number of each row, and continues after a malformed row.
 */
public final class CsvParser implements RowCursor {

  private static final int BUFFER_LENGTH = 1 << 16;
  private static final int END = -1;

  private final Reader in;
  private final CsvSyntax syntax;
  private final char delimiterStart;
  private final char[] buffer = new char[BUFFER_LENGTH];
  private int position;
  private int limit;
  private long nextLine = 1;

  private char[] text = new char[1024];
  private int length;
  private int[] ends = new int[16];
  private boolean[] quoted = new boolean[16];
  private int size;
  private long line;
  private @Nullable String fault;

  public CsvParser(Reader in, CsvSyntax syntax) {
    this.in = in;
    this.syntax = syntax;
    this.delimiterStart = syntax.delimiter().charAt(0);
  }

  @Override
  public boolean next() throws IOException {
    int c = begin();
    while (syntax.comment() != 0 && c == syntax.comment()) {
      skipLine(c);
      c = begin();
    }
    if (c == END) {
      return false;
    }
    while (true) {
      c = field(c);
      if (c != delimiterStart) {
        endLine(c);
        return true;
      }
      position += syntax.delimiter().length() - 1;
      c = read();
    }
  }

  private int begin() throws IOException {
    size = 0;
    length = 0;
    fault = null;
    line = nextLine;
    return read();
  }

  /** Skips lines at the start of the input without parsing them. */
  void skipLines(long count) throws IOException {
    for (long i = 0; i < count && peek() != END; i++) {
      skipLine(read());
    }
  }

  /** Reads a value that starts with {@code first} and returns the character after it. */
  private int field(int first) throws IOException {
    int c = first;
    int start = length;
    while (syntax.padded() && (c == ' ' || c == '\t' && delimiterStart != '\t')) {
      c = read();
    }
    boolean inQuotes = c == syntax.quote();
    if (inQuotes) {
      c = quotedValue();
      while (c == ' ' && syntax.padded()) {
        c = read();
      }
      if (!isEndOfValue(c)) {
        fault = fault == null ? "unexpected text after a closing quote" : fault;
      }
    }
    while (!isEndOfValue(c)) {
      append((char) c);
      appendPlain();
      c = read();
    }
    while (!inQuotes && syntax.padded() && length > start && text[length - 1] == ' ') {
      length--;
    }
    endValue(inQuotes);
    return c;
  }

  /** Bulk-copies buffered characters up to the next possible delimiter or line break. */
  private void appendPlain() {
    int from = position;
    while (position < limit) {
      char c = buffer[position];
      if (c == delimiterStart || c == '\n' || c == '\r') {
        break;
      }
      position++;
    }
    reserve(position - from);
    System.arraycopy(buffer, from, text, length, position - from);
    length += position - from;
  }

  private int quotedValue() throws IOException {
    while (true) {
      int c = read();
      if (c == END) {
        fault = "a quote is opened and never closed";
        return END;
      }
      if (c == syntax.escape() && isEscaped()) {
        append((char) read());
        continue;
      }
      if (c == syntax.quote()) {
        return read();
      }
      if (c == '\n' || c == '\r' && peek() != '\n') {
        nextLine++;
      }
      append((char) c);
    }
  }

  private boolean isEscaped() throws IOException {
    int next = peek();
    return next == syntax.quote() || syntax.escape() != syntax.quote() && next == syntax.escape();
  }

  private boolean isEndOfValue(int c) throws IOException {
    return c == END || c == '\n' || c == '\r' || c == delimiterStart && isDelimiter();
  }

  /** Returns whether the rest of the delimiter follows the character just read. */
  private boolean isDelimiter() throws IOException {
    String delimiter = syntax.delimiter();
    if (delimiter.length() == 1) {
      return true;
    }
    if (limit - position < delimiter.length()) {
      fill();
    }
    for (int i = 1; i < delimiter.length(); i++) {
      if (position + i > limit || buffer[position + i - 1] != delimiter.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private void endLine(int c) throws IOException {
    if (c == '\r' && peek() == '\n') {
      position++;
    }
    nextLine++;
  }

  private void skipLine(int first) throws IOException {
    int c = first;
    while (c != END && c != '\n' && c != '\r') {
      c = read();
    }
    endLine(c);
  }

  private void endValue(boolean inQuotes) {
    if (size == VALUES_MAX) {
      fault = "there are more than " + VALUES_MAX + " values";
      return;
    }
    if (size == ends.length) {
      ends = Arrays.copyOf(ends, size * 2);
      quoted = Arrays.copyOf(quoted, size * 2);
    }
    ends[size] = length;
    quoted[size] = inQuotes;
    size++;
  }

  private void append(char c) {
    reserve(1);
    text[length++] = c;
  }

  private void reserve(int more) {
    if (length + more > text.length) {
      if (length + more > ROW_LENGTH_MAX) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "the row that begins in line "
                + line
                + " has more than "
                + ROW_LENGTH_MAX
                + " characters",
            "Nothing was loaded. Check the row for an unclosed quote, and check that "
                + "the file is a text file.");
      }
      text = Arrays.copyOf(text, Math.clamp(text.length * 2L, length + more, ROW_LENGTH_MAX));
    }
  }

  private int read() throws IOException {
    return position < limit || fill() ? buffer[position++] : END;
  }

  private int peek() throws IOException {
    return position < limit || fill() ? buffer[position] : END;
  }

  /** Refills the buffer, keeping its unread characters. Returns false at the end of the input. */
  private boolean fill() throws IOException {
    int left = limit - position;
    System.arraycopy(buffer, position, buffer, 0, left);
    position = 0;
    limit = left;
    int count = in.read(buffer, left, buffer.length - left);
    if (count > 0) {
      limit += count;
    }
    return limit > 0;
  }

  @Override
  public long line() {
    return line;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public @Nullable String fault() {
    return fault;
  }

  @Override
  public boolean isQuoted(int index) {
    return quoted[index];
  }

  @Override
  public String value(int index) {
    int start = index == 0 ? 0 : ends[index - 1];
    return new String(text, start, ends[index] - start);
  }

  @Override
  public boolean isMissing(int index) {
    return !quoted[index] && ends[index] == (index == 0 ? 0 : ends[index - 1]);
  }

  @Override
  public boolean isBlank() {
    for (int i = 0; i < length; i++) {
      if (text[i] > ' ' && text[i] != '\u00a0' && text[i] != '\ufeff') {
        return false;
      }
    }
    for (int i = 0; i < size; i++) {
      if (quoted[i]) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String row(int lengthMax) {
    String quote = String.valueOf(syntax.quote());
    StringBuilder row = new StringBuilder();
    for (int i = 0; i < size && row.length() <= lengthMax; i++) {
      String value = value(i);
      row.append(i == 0 ? "" : syntax.delimiter());
      row.append(quoted[i] ? quote + value.replace(quote, quote + quote) + quote : value);
    }
    return row.length() <= lengthMax ? row.toString() : row.substring(0, lengthMax) + "…";
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
