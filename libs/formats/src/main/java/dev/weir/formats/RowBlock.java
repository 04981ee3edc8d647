package dev.weir.formats;

import dev.weir.formats.source.RowCursor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parsed rows of a {@link TextBlock}, stored by column. Not thread-safe. */
final class RowBlock {
  private final byte[] bytes;
  private final int end;
  private final Map<String, ValueVector> columns = new LinkedHashMap<>();
  private int[] lines = new int[64];
  private int rowCount;
  private int lineCount;
  private boolean csvLines;

  RowBlock(TextBlock text) {
    this.bytes = text.bytes();
    this.end = text.end();
  }

  byte[] bytes() {
    return bytes;
  }

  /** Returns the column names in order of appearance. */
  Set<String> names() {
    return columns.keySet();
  }

  /** Returns a column, which is added without values if the block lacks it. */
  ValueVector column(String name) {
    return columns.computeIfAbsent(name, _ -> new ValueVector(end));
  }

  ValueVector[] columns(List<String> names) {
    return names.stream().map(this::column).toArray(ValueVector[]::new);
  }

  /** Starts a row in the current line and returns its index. */
  int addRow() {
    if (rowCount == lines.length) {
      lines = Arrays.copyOf(lines, rowCount * 2);
    }
    lines[rowCount] = lineCount;
    return rowCount++;
  }

  void addLineBreak() {
    lineCount++;
  }

  int rowCount() {
    return rowCount;
  }

  int lineCount() {
    return lineCount;
  }

  /** Returns whether each row is one line in the dialect that {@link RowFile#copy} writes. */
  boolean hasCsvLines() {
    return csvLines;
  }

  void setCsvLines(boolean csvLines) {
    this.csvLines = csvLines;
  }

  /** Returns a cursor over the given columns, for the rules that examine one row at a time. */
  RowCursor cursor(List<String> names, long firstLine) {
    return new Cursor(columns(names), firstLine);
  }

  private final class Cursor implements RowCursor {
    private final ValueVector[] vectors;
    private final long firstLine;
    private int row = -1;

    Cursor(ValueVector[] vectors, long firstLine) {
      this.vectors = vectors;
      this.firstLine = firstLine;
    }

    @Override
    public boolean next() {
      return ++row < rowCount;
    }

    @Override
    public long line() {
      return firstLine + lines[row];
    }

    @Override
    public int size() {
      return vectors.length;
    }

    @Override
    public @Nullable String fault() {
      return null;
    }

    @Override
    public String value(int index) {
      if (isMissing(index)) {
        return "";
      }
      int start = vectors[index].start(row);
      return new String(bytes, start, vectors[index].end(row) - start, StandardCharsets.UTF_8);
    }

    @Override
    public boolean isQuoted(int index) {
      return vectors[index].kind(row) == ValueVector.QUOTED;
    }

    @Override
    public boolean isNumber(int index) {
      return vectors[index].kind(row) == ValueVector.NUMBER;
    }

    @Override
    public boolean isMissing(int index) {
      return vectors[index].kind(row) == ValueVector.MISSING;
    }

    @Override
    public boolean isBlank() {
      return false;
    }

    @Override
    public String row(int lengthMax) {
      throw new UnsupportedOperationException("only the sequential reader reports rows");
    }

    @Override
    public void close() {}
  }
}
