package dev.weir.formats;

import dev.weir.formats.source.ByteSearch;
import dev.weir.formats.source.CsvParser;
import dev.weir.formats.source.CsvSyntax;
import java.util.List;

/**
 * Clean delimited text: RFC 4180 with any single ASCII delimiter, LF or CRLF, and empty lines.
 * Every row has one value for each name.
 */
record CsvBlockSyntax(char delimiter, List<String> names, long firstLine) implements BlockSyntax {
  static boolean supports(CsvSyntax syntax) {
    char delimiter = syntax.delimiter().charAt(0);
    return syntax.equals(new CsvSyntax(String.valueOf(delimiter), '"', '"', (char) 0, false))
        && delimiter <= Byte.MAX_VALUE
        && "\0\r\n\"".indexOf(delimiter) < 0;
  }

  @Override
  public int findStart(byte[] bytes, int from, int to) throws NotCleanException {
    int at = from;
    for (long line = 1; line < firstLine && at < to; at++) {
      line += bytes[at] == '\n' || (bytes[at] == '\r' && bytes[at + 1] != '\n') ? 1 : 0;
    }
    NotCleanException.require(at < to, "the header is larger than a block");
    return at;
  }

  @Override
  public int findBoundary(byte[] bytes, int from, int to) {
    boolean quoted = ByteSearch.hasOddQuotes(bytes, from, to);
    int at = to;
    while (at > from && (quoted || bytes[at - 1] != '\n')) {
      quoted ^= bytes[--at] == '"';
    }
    return at;
  }

  @Override
  public RowBlock parse(TextBlock text) throws NotCleanException {
    byte[] bytes = text.bytes();
    RowBlock block = new RowBlock(text);
    block.setCsvLines(delimiter == ',');
    ValueVector[] columns = block.columns(names);
    int at = text.start();
    while (at < text.end()) {
      if (bytes[at] != '\n' && bytes[at] != '\r') {
        at = parseRow(block, columns, at);
      }
      at += bytes[at] == '\r' ? 1 : 0;
      NotCleanException.require(bytes[at++] == '\n', "a line break is expected");
      block.addLineBreak();
    }
    return block;
  }

  private int parseRow(RowBlock block, ValueVector[] columns, int from) throws NotCleanException {
    byte[] bytes = block.bytes();
    requireVisible(bytes, from);
    int row = block.addRow();
    int at = from;
    for (int i = 0; i < columns.length; i++) {
      NotCleanException.require(i == 0 || bytes[at++] == delimiter, "a delimiter is expected");
      if (bytes[at] == '"') {
        at = parseQuoted(block, columns[i], row, at + 1);
      } else {
        int end = ByteSearch.findSpecial(bytes, at, delimiter);
        while (bytes[end] == '\t' && delimiter != '\t') {
          end = ByteSearch.findSpecial(bytes, end + 1, delimiter);
        }
        columns[i].set(row, end == at ? ValueVector.MISSING : ValueVector.BARE, at, end);
        at = end;
      }
    }
    return at;
  }

  /** Rules out {@link CsvParser#isBlank}, for which U+00A0 (C2 …) and U+FEFF (EF …) are spaces. */
  private void requireVisible(byte[] bytes, int from) throws NotCleanException {
    for (int at = from; bytes[at] != '\n'; at++) {
      int next = Byte.toUnsignedInt(bytes[at]);
      if (next <= Byte.MAX_VALUE ? next > ' ' && next != delimiter : next > 0xc2 && next != 0xef) {
        return;
      }
    }
    throw new NotCleanException("a row may be blank");
  }

  private static int parseQuoted(RowBlock block, ValueVector column, int row, int start)
      throws NotCleanException {
    byte[] bytes = block.bytes();
    boolean escaped = false;
    int at = ByteSearch.findSpecial(bytes, start, '"');
    while (bytes[at] != '"' || bytes[at + 1] == '"') {
      NotCleanException.require(bytes[at] != 0, "a quote is not closed");
      if (bytes[at] == '"') {
        escaped = true;
        at++;
      } else if (bytes[at] == '\n' || (bytes[at] == '\r' && bytes[at + 1] != '\n')) {
        block.addLineBreak();
        block.setCsvLines(false);
      }
      at = ByteSearch.findSpecial(bytes, at + 1, '"');
    }
    column.set(row, ValueVector.QUOTED, start, escaped ? unescape(bytes, start, at) : at);
    return at + 1;
  }

  private static int unescape(byte[] bytes, int from, int to) {
    int end = from;
    int at = from;
    while (at < to) {
      bytes[end++] = bytes[at];
      at += bytes[at] == '"' ? 2 : 1;
    }
    return end;
  }
}
